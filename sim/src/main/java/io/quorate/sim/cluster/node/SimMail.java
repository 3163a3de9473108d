package io.quorate.sim.cluster.node;

import io.quorate.core.node.LocalShards;
import io.quorate.core.node.Node;
import io.quorate.sim.cluster.harness.SimNodeEnv;
import io.quorate.sim.run.Chance;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/// The tasks that the shards of a process post to each other. They arrive in order. In the storm a shard sometimes
/// takes them late, and so acts on older metadata than the others.
final class SimMail {
    private static final long DELAY_NANOS_MAX = 200_000;
    private static final long LATE_NANOS_MAX = 400_000_000;

    /// One task in so many is late.
    private static final int LATE_ONE_IN = 500;

    private final SimNodeEnv env;
    private final IntFunction<SimShard> shards;
    private final Chance chance;
    /// For each shard the time at which its newest task arrives.
    private final long[] arrivalNanos;

    SimMail(SimNodeEnv env, int shardCount, IntFunction<SimShard> shards) {
        this.env = env;
        this.shards = shards;
        chance = new Chance(env.around().nowNanos() ^ env.self().node().value());
        arrivalNanos = new long[shardCount];
    }

    /// Has a shard take no tasks for a while.
    void hold(int shard, long nanos) {
        arrivalNanos[shard] = Math.max(arrivalNanos[shard], env.around().nowNanos() + nanos);
    }

    LocalShards of(int number) {
        return new LocalShards() {
            @Override
            public int own() {
                return number;
            }

            @Override
            public int count() {
                return arrivalNanos.length;
            }

            @Override
            public void post(int shard, Consumer<Node> task) {
                boolean isLate = env.around().isOpen() && chance.oneIn(LATE_ONE_IN);
                hold(shard, chance.between(1, isLate ? LATE_NANOS_MAX : DELAY_NANOS_MAX));
                env.life().after(++arrivalNanos[shard] - env.around().nowNanos(), () -> {
                    SimShard to = shards.apply(shard);
                    to.thread().run(() -> task.accept(to.node()));
                });
            }
        };
    }
}
