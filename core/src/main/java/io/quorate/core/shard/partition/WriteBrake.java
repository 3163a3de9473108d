package io.quorate.core.shard.partition;

import io.quorate.core.shard.env.ShardEnv;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.Set;

/// Has the writes of clients to one partition wait while a copy of its keys falls behind them. Reads go on.
public final class WriteBrake {
    /// The copies that writes may wait for.
    public enum Cause {
        /// A replica that catches up by a snapshot.
        REPLICA,
        /// The target of a move.
        MOVE
    }

    private final ShardEnv env;
    private final Set<Cause> causes = EnumSet.noneOf(Cause.class);

    /// At most one request of each connection.
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();

    WriteBrake(ShardEnv env) {
        this.env = env;
    }

    public boolean isOn() {
        return !causes.isEmpty();
    }

    public void set(Cause cause, boolean isOn) {
        if (isOn) causes.add(cause);
        else if (causes.remove(cause) && !waiting.isEmpty()) env.schedule(0, this::wake);
    }

    /// Runs a task once the brake, which is on, is off. Tasks run in order of arrival.
    public void await(Runnable task) {
        waiting.add(task);
    }

    private void wake() {
        while (!isOn() && !waiting.isEmpty()) waiting.remove().run();
    }
}
