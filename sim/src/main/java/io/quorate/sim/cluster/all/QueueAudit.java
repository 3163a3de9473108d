package io.quorate.sim.cluster.all;

import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.machine.Life;
import java.util.ArrayList;
import java.util.List;

/// Follows the turns of connections that have all sent one request to an empty queue at once. Checked:
///
/// - Input is refused only after a wait in which its process ran.
/// - No input in a crowd begins after it has waited far beyond the limit.
/// - A user with one request waits for a few turns of the others only.
/// - The queue moves on, also while the requests under way get no answer.
final class QueueAudit {
    static final String LIGHT_USER = "light";

    private static final long MILLI = 1_000_000;
    private static final long LOOK_NANOS = 10 * MILLI;

    /// A longer standstill counts as this much waiting.
    private static final long GAP_NANOS_MAX = 100 * MILLI;

    /// A queue that drains may wait so many times the limit.
    private static final int DRAINING_TIMES = 10;

    private static final int TURNS_AHEAD_MAX = 3;

    private final ClusterRun<NodeProcess> run;
    private final Life life;
    private final long waitNanosMax;

    /// Twice the time after which requests count as stalled.
    private final long stillNanosMax;

    /// The users of the connections that have had no turn yet.
    private final List<String> waiting = new ArrayList<>();

    /// The time since the input came, with each pause of the process as one gap.
    private long awakeNanos;

    /// The same, with each time between two turns as one gap at most.
    private long movingNanos;

    private long turnNanos;
    private long awakeAtTurnNanos;
    private int turnsAhead;

    QueueAudit(ClusterRun<NodeProcess> run, Life life, long waitNanosMax) {
        this.run = run;
        this.life = life;
        this.waitNanosMax = waitNanosMax;
        stillNanosMax = 8 * (GAP_NANOS_MAX + 2 * run.fleet().network().regionRoundTripNanos());
        turnNanos = run.nowNanos();
        lookLater();
    }

    void sent(String user) {
        waiting.add(user);
    }

    /// A connection has its turn.
    void turn(String user, boolean isRefused) {
        waiting.remove(user);
        awakeAtTurnNanos = awakeNanos;
        if (isRefused) {
            if (waitNanosMax > GAP_NANOS_MAX && awakeNanos < waitNanosMax)
                run.violate("input is refused after " + awakeNanos / MILLI + " of " + waitNanosMax / MILLI + " ms");
            return;
        }
        if (waiting.size() > FloodWorkload.LIMITS.crowd()
                && movingNanos > DRAINING_TIMES * waitNanosMax + 2 * GAP_NANOS_MAX)
            run.violate("input in a crowd has waited " + movingNanos / MILLI + " ms, with a limit of "
                    + waitNanosMax / MILLI);
        if (waiting.contains(LIGHT_USER) && ++turnsAhead > TURNS_AHEAD_MAX)
            run.violate("a user with one request waits for " + turnsAhead + " connections of another");
        movingNanos += Math.min(GAP_NANOS_MAX, run.nowNanos() - turnNanos);
        turnNanos = run.nowNanos();
    }

    private void lookLater() {
        long lookedNanos = run.nowNanos();
        life.after(LOOK_NANOS, () -> {
            awakeNanos += Math.min(GAP_NANOS_MAX + LOOK_NANOS, run.nowNanos() - lookedNanos);
            if (waiting.isEmpty()) return;
            if (awakeNanos - awakeAtTurnNanos > stillNanosMax)
                run.violate(waiting.size() + " connections wait behind requests that get no answer");
            lookLater();
        });
    }
}
