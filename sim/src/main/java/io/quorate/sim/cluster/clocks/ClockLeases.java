package io.quorate.sim.cluster.clocks;

import io.quorate.core.command.Reply;
import io.quorate.sim.cluster.fault.ClockFaults;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.Callers;
import io.quorate.sim.cluster.node.NodeClient;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import org.jspecify.annotations.Nullable;

/// A client that takes a lock, and asks for it again until the lease has ended. Clocks jump in between.
///
/// While one leader reigns, a lease has its true length. After a change of leaders it may end early.
final class ClockLeases {
    static final String JUMPED = "a lease has its length although the clocks jump";

    private static final long LEASE_MILLIS = 800;
    private static final long LEASE_NANOS = LEASE_MILLIS * 1_000_000;

    /// More than the drift of a monotonic clock during a lease.
    private static final long DRIFT_NANOS = 1_000_000;

    /// @param reignCount number of reigns that had begun when the request was sent
    private record Grant(long sentNanos, long answeredNanos, long reignCount) {}

    private final ClusterRun<NodeProcess> run;
    private final Callers calls;
    private final ClockFaults faults;
    private final Chance chance;
    private long lockNumber;
    private long reignCount;
    private @Nullable Grant last;
    private long jumpedNanos;

    ClockLeases(ClusterRun<NodeProcess> run, Callers calls, ClockFaults faults) {
        this.run = run;
        this.calls = calls;
        this.faults = faults;
        chance = run.chance().split();
    }

    void begin() {
        calls.repeat(150_000_000, this::lock);
    }

    /// Some partition has a new leader, or the same one in a new epoch.
    void reignBegan() {
        reignCount++;
    }

    private void lock(NodeClient client) {
        long sentNanos = run.nowNanos();
        long reigns = reignCount;
        calls.ask(client, "LOCK lease" + lockNumber + " " + LEASE_MILLIS, reply -> take(reply, sentNanos, reigns));
    }

    private void take(Reply reply, long sentNanos, long reigns) {
        if (Callers.isError(reply, "UNCERTAIN")) { // the request may take this lock at any time
            lockNumber++;
            last = null;
        }
        if (reply instanceof Reply.Error) return;
        boolean isGranted = reply instanceof Reply.Int;
        if (last != null && last.reignCount() == reignCount) check(last, isGranted, sentNanos);
        if (!isGranted) return;
        last = new Grant(sentNanos, run.nowNanos(), reigns);
        if (chance.oneIn(4)) run.after(LEASE_NANOS / 2, this::jump);
    }

    private void check(Grant grant, boolean isGranted, long sentNanos) {
        long atMostNanos = run.nowNanos() - grant.sentNanos();
        long atLeastNanos = sentNanos - grant.answeredNanos();
        if (isGranted && atMostNanos < LEASE_NANOS - DRIFT_NANOS) {
            run.violate("a lease of " + LEASE_MILLIS + " ms has ended after " + atMostNanos / 1_000_000 + " ms");
        } else if (!isGranted && atLeastNanos > LEASE_NANOS + DRIFT_NANOS) {
            run.violate("a lease of " + LEASE_MILLIS + " ms still lasts after " + atLeastNanos / 1_000_000 + " ms");
        } else if (isGranted && jumpedNanos > grant.answeredNanos()) {
            run.count(JUMPED);
        }
    }

    /// Moves each clock, so that the leader's is among them.
    private void jump() {
        jumpedNanos = run.nowNanos();
        run.fleet().nodes().forEach(node -> faults.jump(node.clocks(), chance.oneIn(2)));
    }
}
