package io.quorate.core.shard;

import io.quorate.core.command.CutShort;
import io.quorate.core.shard.env.ScriptExecutor;
import io.quorate.core.shard.env.ShardEnv;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Work beside the shard's thread, which runs when the test says so, and in one turn.
final class HandAside implements ScriptExecutor {
    private record Started(Runnable work, BooleanSupplier mayGoOn, Runnable then) {}

    private final ShardEnv env;
    private @Nullable Started started;
    private boolean isRunning;
    private boolean isCut;
    /// Number of runs so far.
    int runCount;

    HandAside(ShardEnv env) {
        this.env = env;
    }

    @Override
    public Work start(Runnable work, BooleanSupplier mayGoOn, Runnable then) {
        if (started != null) throw new IllegalStateException("two long scripts at a time");
        started = new Started(work, mayGoOn, then);
        isCut = false;
        return () -> {
            isCut = true;
            env.schedule(0, this::go);
        };
    }

    /// True if some work waits for [#go].
    boolean isStarted() {
        return started != null;
    }

    /// True for a caller within the work.
    boolean isRunning() {
        return isRunning;
    }

    /// Runs the work that was started.
    void go() {
        Started now = started;
        if (now == null) return;
        started = null;
        isCut |= !now.mayGoOn().getAsBoolean();
        isRunning = true;
        runCount++;
        now.work().run();
        isRunning = false;
        env.schedule(0, now.then());
    }

    /// Called by a command that takes longer than a turn.
    ///
    /// @throws CutShort unless it runs beside the shard's thread, and may go on
    void look() {
        if (!isRunning || isCut) throw new CutShort();
    }
}
