package io.quorate.core.table;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// The lines of `TABLE EXPLAIN` about regions: the time that requests from each spend between regions, and the cost of
/// its loss.
public record RegionExplanation(Table table, Geography geography) {
    private static final double NANOS_PER_MILLI = 1e6;

    /// Beyond this a lease ends before its renewal arrives.
    private static final long LEASE_ROUND_TRIP_NANOS_MAX = 195_000_000;

    private static final String NO_SYSTEM =
            " The other regions have no majority for the metadata, and so cannot fail over.";

    /// Two lines for each region.
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (geography.parts().isEmpty()) return lines;
        for (String region : geography.roundTrips().keySet()) {
            String name = region.isEmpty() ? "(none)" : region;
            lines.add("Region " + name + ": "
                    + table.quorum().map(options -> leaderless(region, options)).orElseGet(() -> led(region)));
            lines.add("Losing " + name + ": " + loss(region));
        }
        return lines;
    }

    // ---- Latency ----

    private String led(String region) {
        String copy = time(part -> geography.nanos(
                region,
                Stream.concat(part.voters().stream(), part.followers().stream()).toList(),
                1));
        String write = time(part -> throughLeader(region, part, holders(part)));
        if (table.ack() == Ack.LEADER)
            return "a write takes " + write + ", and a causal or eventual read " + copy + ".";
        String read = time(part -> throughLeader(region, part, isLeased(part) ? 1 : majority(part.voters())));
        return "a write takes " + write + ", a linearizable read " + read + ", and a causal or eventual read " + copy
                + ".";
    }

    private boolean isLeased(Geography.Part part) {
        return table.reads() == LeaderProof.LEASE
                && geography.nanos(
                                part.leader().orElse(part.voters().getFirst()), part.voters(), majority(part.voters()))
                        < LEASE_ROUND_TRIP_NANOS_MAX;
    }

    private long throughLeader(String region, Geography.Part part, int count) {
        String leader = part.leader().orElse(part.voters().getFirst());
        return geography.nanos(region, leader) + geography.nanos(leader, part.voters(), count);
    }

    private String leaderless(String region, Replication.Quorum options) {
        boolean isHere =
                geography.parts().stream().allMatch(part -> part.voters().contains(region));
        return "a write takes " + time(part -> throughNearest(region, part, table.replicas(options.w())))
                + ", and a read " + time(part -> throughNearest(region, part, table.replicas(options.r())))
                + (isHere
                        ? ". AT local_quorum takes no distant round trip."
                        : ". AT local_quorum is refused for keys without a replica here.");
    }

    private long throughNearest(String region, Geography.Part part, int count) {
        String nearest = Collections.min(part.voters(), Comparator.comparingLong(to -> geography.nanos(region, to)));
        return geography.nanos(region, nearest) + geography.nanos(nearest, part.voters(), count);
    }

    /// The range of a time over all partitions.
    private String time(ToLongFunction<Geography.Part> nanos) {
        LongSummaryStatistics all = geography.parts().stream().mapToLong(nanos).summaryStatistics();
        if (all.getMax() == 0) return "no distant round trip";
        if (all.getMax() >= Geography.UNKNOWN) return "an unknown time (a region is silent)";
        long least = Math.round(all.getMin() / NANOS_PER_MILLI);
        long most = Math.round(all.getMax() / NANOS_PER_MILLI);
        return (10 * least >= 9 * most ? "" : least + " to ") + most + " ms";
    }

    // ---- Losses ----

    private String loss(String region) {
        if (!any(part -> part.voters().contains(region))) {
            return "no voter is lost, and all requests of other regions go on."
                    + (isSystemLost(region) ? NO_SYSTEM : "");
        }
        String data = any(part -> Collections.frequency(part.voters(), region)
                        >= Math.min(holders(part), part.voters().size()))
                ? lostData(region)
                : "nothing acknowledged is lost"
                        + (table.quorum().isPresent() ? ", but for its writes AT local_quorum" : "");
        return data + "; " + service(region) + "." + (isSystemLost(region) ? NO_SYSTEM : "");
    }

    private String lostData(String region) {
        boolean isAll = any(part ->
                Stream.concat(part.voters().stream(), part.followers().stream()).allMatch(region::equals));
        return isAll
                ? "if it is for good, keys are lost with all their replicas"
                : "if it is for good, the newest acknowledged writes may be lost";
    }

    private String service(String region) {
        if (table.quorum().isPresent()) {
            Replication.Quorum options = table.quorum().get();
            int needed = Math.max(table.replicas(options.r()), table.replicas(options.w()));
            return any(part -> left(part.voters(), region)
                            < Math.min(needed, part.voters().size()))
                    ? "too few replicas are left for r and w"
                    : "reads and writes go on";
        }
        if (any(part -> left(part.voters(), region) < majority(part.voters())))
            return "writes and linearizable reads stop until it is back";
        if (table.ack() == Ack.ALL) return "writes wait until it is back or repaired";
        if (!any(part -> part.leader().equals(Optional.of(region)))) return "writes go on";
        return isSystemLost(region) ? "the partitions that it led stop" : "writes go on after a failover";
    }

    private boolean isSystemLost(String region) {
        return left(geography.systemVoters(), region) < majority(geography.systemVoters());
    }

    /// Number of replicas that have an acknowledged write at least.
    private int holders(Geography.Part part) {
        if (table.quorum().isPresent())
            return table.replicas(table.quorum().get().w());
        return switch (table.ack()) {
            case LEADER -> 1;
            case MAJORITY -> majority(part.voters());
            case ALL -> part.voters().size();
        };
    }

    private boolean any(Predicate<Geography.Part> isSo) {
        return geography.parts().stream().anyMatch(isSo);
    }

    private static int left(List<String> voters, String lost) {
        return voters.size() - Collections.frequency(voters, lost);
    }

    private static int majority(List<String> voters) {
        return voters.size() / 2 + 1;
    }
}
