package io.quorate.core.runtime;

import io.quorate.core.clocks.ClockSurvey;
import io.quorate.core.clocks.ClockTable;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Seating;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.Node;
import io.quorate.core.table.Geography;
import io.quorate.core.table.Table;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Finds the [Geography] of a table. The round trips come with the nodes' measurements of each other's clocks.
record RegionSurvey(Node node, ClockSurvey clocks) {
    /// The error of a clock's reading is half of its round trip.
    private static final long NANOS_PER_MICRO_OF_ERROR = 2_000;

    /// See [io.quorate.core.table.TableCatalog#locate].
    void locate(Table table, Consumer<Optional<Geography>> then) {
        if (!node.distances().hasRegions()) {
            then.accept(Optional.empty());
            return;
        }
        clocks.ask(readings ->
                then.accept(Optional.of(new Geography(roundTrips(readings), regionsOf(node.voters()), parts(table)))));
    }

    /// The shortest round trip between any two nodes of two regions.
    private SortedMap<String, SortedMap<String, Long>> roundTrips(ClockTable readings) {
        SortedMap<String, SortedMap<String, Long>> all = new TreeMap<>();
        for (NodeId from : readings.nodes()) {
            SortedMap<String, Long> its = all.computeIfAbsent(node.distances().regionOf(from), _ -> new TreeMap<>());
            for (NodeId to : readings.nodes()) {
                readings.reading(from, to)
                        .ifPresent(reading -> its.merge(
                                node.distances().regionOf(to),
                                reading.errorMicros() * NANOS_PER_MICRO_OF_ERROR,
                                Math::min));
            }
        }
        return all;
    }

    private List<Geography.Part> parts(Table table) {
        Metadata metadata = node.metadata();
        Stream<Geography.Part> parts = table.quorum().isPresent()
                ? metadata.leaderless().of(table.name()).stream()
                        .flatMap(placement -> placement.partitions().stream())
                        .map(seating -> new Geography.Part(
                                Optional.empty(), regionsOf(Seating.nodes(seating.current())), List.of()))
                : metadata.placements().of(table.placement()).stream()
                        .flatMap(placement -> placement.partitions().stream())
                        .map(state -> new Geography.Part(
                                state.leader().map(leader -> node.distances().regionOf(leader.node())),
                                regionsOf(state.current().nodes()),
                                regionsOf(state.followers())));
        return parts.distinct().toList();
    }

    private List<String> regionsOf(List<NodeId> nodes) {
        return nodes.stream().map(node.distances()::regionOf).sorted().toList();
    }
}
