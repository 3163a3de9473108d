package io.quorate.core.table;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/// The regions of a table's copies, and the distances between them.
///
/// @param roundTrips for each region, the nanoseconds to those others that it has measured
/// @param systemVoters the region of each voter of `system`
/// @param parts the different ways in which the table's partitions lie
public record Geography(
        SortedMap<String, SortedMap<String, Long>> roundTrips, List<String> systemVoters, List<Part> parts) {
    /// The region of each copy of a partition.
    ///
    /// @param leader empty without leaders
    public record Part(Optional<String> leader, List<String> voters, List<String> followers) {}

    /// Stands for a round trip that nobody has measured; sums of it stay above all real ones.
    static final long UNKNOWN = 1L << 50;

    /// The round trip between two regions; 0 within one.
    long nanos(String from, String to) {
        return from.equals(to) ? 0 : Math.min(measured(from, to), measured(to, from));
    }

    private long measured(String from, String to) {
        return roundTrips.getOrDefault(from, Collections.emptySortedMap()).getOrDefault(to, UNKNOWN);
    }

    /// The time until so many of some copies have answered a region.
    long nanos(String from, List<String> copies, int count) {
        return copies.stream().mapToLong(to -> nanos(from, to)).sorted().toArray()[Math.min(count, copies.size()) - 1];
    }
}
