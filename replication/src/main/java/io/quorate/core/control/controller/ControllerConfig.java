package io.quorate.core.control.controller;

import java.time.Duration;

/// Times and limits of the controller.
///
/// @param failAfterNanos how long a node must be suspected without a break until it counts as failed
/// @param takeOverNanos how long a leader may take to serve after it was given its epoch, until it is replaced
/// @param steadyAfterNanos how long a node that fails repeatedly must run without trouble until it is trusted again;
///     after a single failure or a restart [#calmAfterNanos()] is enough
/// @param setChangesMax most partitions whose replica sets change at the same time, for every nine nodes; also the
///     most new voters that one node fills and becomes, or half of these for sets that are too small
/// @param handOversMax most leaders that are asked to hand over at the same time, for every nine nodes
public record ControllerConfig(
        long failAfterNanos, long takeOverNanos, long steadyAfterNanos, int setChangesMax, int handOversMax) {

    /// Defaults. 200 ms come on top of the failure detector's own time-out. Ten seconds are many times what a
    /// takeover needs if it only fetches the end of a log. Ten minutes bound the harm that a node does by failing
    /// and returning repeatedly. Eight streams fill a link, and still leave each partition a useful share of it.
    public static final ControllerConfig DEFAULT = new ControllerConfig(
            Duration.ofMillis(200).toNanos(),
            Duration.ofSeconds(10).toNanos(),
            Duration.ofMinutes(10).toNanos(),
            8,
            4);

    /// Gives 40 s for the default of ten minutes. So a minute after a restart of all nodes, leaders are where they
    /// should be, and a node that does not stay up for 40 s is given nothing.
    private static final int STEADY_PARTS = 15;

    /// With the default of eight changes, all other nodes of such a group can send a copy when one of them has died.
    private static final int GROUP_NODES = 9;

    /// Most replica sets that change at the same time in a whole cluster.
    public int setChangesAmong(int nodeCount) {
        return setChangesMax * Math.max(1, Math.ceilDiv(nodeCount, GROUP_NODES));
    }

    /// Most hand-overs at the same time in a whole cluster.
    int handOversAmong(int nodeCount) {
        return handOversMax * Math.max(1, Math.ceilDiv(nodeCount, GROUP_NODES));
    }

    /// How long a node must run without trouble before anything is moved to it that could stay where it is.
    public long calmAfterNanos() {
        return Math.max(failAfterNanos, steadyAfterNanos / STEADY_PARTS);
    }

    public ControllerConfig {
        if (failAfterNanos < 0 || takeOverNanos < 1 || steadyAfterNanos < failAfterNanos) {
            throw new IllegalArgumentException("fail after " + failAfterNanos + " ns, take over within " + takeOverNanos
                    + " ns, steady after " + steadyAfterNanos + " ns (must not be less than fail after)");
        }
        if (setChangesMax < 1 || handOversMax < 0) {
            throw new IllegalArgumentException(
                    setChangesMax + " set changes (must be at least 1), " + handOversMax + " hand-overs");
        }
    }
}
