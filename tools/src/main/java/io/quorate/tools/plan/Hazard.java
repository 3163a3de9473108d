package io.quorate.tools.plan;

import static io.quorate.tools.report.Figure.DAY;
import static io.quorate.tools.report.Figure.HOUR;
import static io.quorate.tools.report.Figure.MINUTE;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/// A kind of fault in a data centre. Sizes and lengths are uniform between their bounds.
///
/// @param count faults a year in a data centre of the reference size
/// @param machinesMin [#ALL] for the whole data centre
/// @param turns parts of these machines that are down one after the other
/// @param wipes whether the machines come back without their data
/// @see <a href="https://www.cs.cornell.edu/projects/ladis2009/talks/dean-keynote-ladis2009.pdf">Dean 2009, the first
///     year of a cluster</a>
record Hazard(
        String name,
        double count,
        int machinesMin,
        int machinesMax,
        double secondsMin,
        double secondsMax,
        int turns,
        boolean wipes) {
    static final double YEAR = 365.25 * DAY;
    static final int ALL = Integer.MAX_VALUE;

    /// The source names no lengths for machines and disks, and none that fits all faults of routers: these are ours.
    /// The rate of disks is from Backblaze's Drive Stats for 2024: 1.57 %, or 28 of 1,800 nodes with one disk each.
    /// The first source counts machines with many disks.
    static final List<Hazard> USUAL = List.of(
            new Hazard("machine", 1_000, 1, 1, 5 * MINUTE, 2 * HOUR, 1, false),
            new Hazard("disk", 28, 1, 1, HOUR, 12 * HOUR, 1, true),
            new Hazard("rack", 20, 40, 80, HOUR, 6 * HOUR, 1, false),
            new Hazard("power", 1, 500, 1_000, 6 * HOUR, 6 * HOUR, 1, false),
            new Hazard("rack-move", 1, 500, 1_000, 6 * HOUR, 6 * HOUR, 1, false),
            new Hazard("rewiring", 1, ALL, ALL, 2 * DAY, 2 * DAY, 20, false),
            new Hazard("router", 20, ALL, ALL, MINUTE, 30 * MINUTE, 1, false),
            new Hazard("overheating", 0.5, ALL, ALL, DAY, 2 * DAY, 1, false));

    /// The nodes from `first` up to, but not including, `end` are down for a while.
    record Fault(double at, double seconds, int first, int end, boolean wipes) {}

    Hazard withCount(double other) {
        return new Hazard(name, other, machinesMin, machinesMax, secondsMin, secondsMax, turns, wipes);
    }

    Hazard withMachines(int min, int max) {
        return new Hazard(name, count, min, max, secondsMin, secondsMax, turns, wipes);
    }

    Hazard withSeconds(double min, double max) {
        return new Hazard(name, count, machinesMin, machinesMax, min, max, turns, wipes);
    }

    /// The faults that strike one machine in a year, on average.
    double perMachine(int fleet) {
        return count * (Math.min(fleet, machinesMin) + Math.min(fleet, machinesMax)) / 2 / fleet;
    }

    /// Draws the faults of a year in a zone. Its nodes stand side by side, in as many data centres as they need.
    ///
    /// A fault strikes a random machine, and the whole block of the fault's size in which that machine stands.
    ///
    /// @param fleet machines in a data centre
    /// @param first the number of the zone's first node
    void draw(SplittableRandom random, int fleet, int first, int nodeCount, Consumer<Fault> faults) {
        int sizeMax = Math.min(fleet, machinesMax);
        int reach = Math.min(Math.ceilDiv(nodeCount, fleet) * fleet, nodeCount + sizeMax - 1);
        double gap = YEAR / (count * reach / fleet);
        for (double at = gap * random.nextExponential(); at < YEAR; at += gap * random.nextExponential()) {
            int size = random.nextInt(Math.min(fleet, machinesMin), sizeMax + 1);
            int struck = random.nextInt(reach);
            int centre = struck / fleet * fleet;
            int block = centre + (struck - centre) / size * size;
            int blockEnd = Math.min(nodeCount, Math.min(block + size, centre + fleet));
            double seconds = (secondsMin + random.nextDouble() * (secondsMax - secondsMin)) / turns;
            for (int turn = 0; turn < turns; turn++) {
                int from = block + size * turn / turns;
                int end = Math.min(blockEnd, block + size * (turn + 1) / turns);
                if (from < end)
                    faults.accept(new Fault(at + turn * seconds, seconds, first + from, first + end, wipes));
            }
        }
    }
}
