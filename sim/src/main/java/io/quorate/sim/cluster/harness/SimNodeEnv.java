package io.quorate.sim.cluster.harness;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.node.transport.NodeEnv;
import io.quorate.sim.machine.Life;
import io.quorate.sim.machine.SimClocks;

/// The environment of a node's real code: its simulated machine and the run around it.
public record SimNodeEnv(ProcessId self, Life life, SimClocks clocks, ClusterRun<?> around, Worker worker)
        implements NodeEnv {
    /// Time for which a turn gathers messages.
    private static final long TURN_NANOS = 20_000;

    /// The thread of a shard, which may take time for its work.
    public interface Worker {
        /// A thread that is never busy.
        Worker FREE = new Worker() {};

        /// Runs the task of a timer that is due.
        default void timed(Runnable task) {
            task.run();
        }

        /// Learns that a frame was sent.
        default void sent(int bytes) {}
    }

    public SimNodeEnv(ProcessId self, Life life, SimClocks clocks, ClusterRun<?> around) {
        this(self, life, clocks, around, Worker.FREE);
    }

    /// The same environment for one shard.
    public SimNodeEnv on(Worker its) {
        return new SimNodeEnv(self, life, clocks, around, its);
    }

    @Override
    public long monotonicNanos() {
        return clocks.monotonicNanos();
    }

    @Override
    public long wallMicros() {
        return clocks.wallMicros();
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
        life.after(Math.max(TURN_NANOS, delayNanos), () -> worker.timed(task));
    }

    @Override
    public void send(NodeId to, byte[] frame, boolean isUrgent) {
        worker.sent(frame.length);
        around.send(self.node(), to, frame);
    }

    @Override
    public void changed(Metadata metadata) {
        around.changed(metadata);
    }

    @Override
    public int level(NodeId node) {
        return around.runningLevel(node);
    }

    @Override
    public void failed(String why) {
        around.failed(self);
    }
}
