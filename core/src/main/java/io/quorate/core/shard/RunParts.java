package io.quorate.core.shard;

import io.quorate.core.command.Command;
import io.quorate.core.command.PartObserver;
import io.quorate.core.shard.env.ShardEnv;
import java.util.function.BiConsumer;

/// Reports the scripts and commands within a run.
record RunParts(ShardEnv env, CommandObserver observer, BiConsumer<Boolean, String> scripts) implements PartObserver {
    @Override
    public void scriptBegins(boolean isFunction, String name) {
        scripts.accept(isFunction, name);
    }

    @Override
    public long nowNanos() {
        return env.monotonicNanos();
    }

    @Override
    public void executed(Command command, long nanos, boolean hasFailed) {
        observer.executedWithin(command, nanos, hasFailed);
    }
}
