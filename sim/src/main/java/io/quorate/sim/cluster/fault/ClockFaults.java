package io.quorate.sim.cluster.fault;

import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.machine.SimClocks;
import io.quorate.sim.run.Chance;

/// Lets one clock after the other go wrong, beside the faults of the [Nemesis]. Fits any scenario whose bound on the
/// drift of monotonic clocks is at least 200 ppm.
public final class ClockFaults implements ClusterWorkload {
    public static final String AHEAD = "a clock is 10 minutes ahead";
    public static final String BACK = "a clock is 10 minutes back";
    public static final String DRIFTS = "a clock drifts by 17 s a day";
    public static final String REPEATS = "a clock repeats a second";

    private static final long SECOND_NANOS = 1_000_000_000;
    private static final long TEN_MINUTES_NANOS = 600 * SECOND_NANOS;

    /// 17 s a day.
    private static final int DRIFT_PPM = 197;

    private static final long PAUSE_NANOS_MAX = 6 * SECOND_NANOS;

    private final ClusterRun<?> run;
    private final Chance chance;
    private int turn;

    public ClockFaults(ClusterRun<?> run) {
        this.run = run;
        chance = run.chance().split();
        turn = chance.below(4);
    }

    /// Begins the faults. The four kinds take turns, so that each run has all of them.
    @Override
    public void begin() {
        run.repeat(() -> chance.between(SECOND_NANOS, PAUSE_NANOS_MAX), () -> {
            SimClocks clocks = chance.oneOf(run.fleet().nodes()).clocks();
            switch (turn++ % 4) {
                case 0 -> jump(clocks, true);
                case 1 -> {
                    run.count(DRIFTS);
                    clocks.setSpeed(chance.oneIn(2) ? DRIFT_PPM : -DRIFT_PPM);
                }
                case 2 -> jump(clocks, false);
                default -> {
                    run.count(REPEATS);
                    clocks.jump(-SECOND_NANOS);
                }
            }
        });
    }

    /// Sets a clock 10 minutes ahead or back. Half of the jumps are taken back some seconds later.
    public void jump(SimClocks clocks, boolean isAhead) {
        long nanos = isAhead ? TEN_MINUTES_NANOS : -TEN_MINUTES_NANOS;
        run.count(isAhead ? AHEAD : BACK);
        clocks.jump(nanos);
        if (chance.oneIn(2)) run.after(chance.between(1, PAUSE_NANOS_MAX), () -> clocks.jump(-nanos));
    }
}
