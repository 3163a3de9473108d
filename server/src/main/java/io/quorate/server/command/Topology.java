package io.quorate.server.command;

import io.quorate.core.command.Layout;
import io.quorate.core.control.metadata.Addresses;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.identity.NodeId;
import io.quorate.core.shard.slots.TableMap;
import io.quorate.server.peer.PeerLink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// The cluster as cluster clients see it: the leader of each slot of the table `default`, and the nodes' addresses.
///
/// @param self the reporting node
/// @param metadata the cluster's metadata, as known to that node
/// @param suspects whether that node suspects another one
/// @param links that node's connections to the others
public record Topology(NodeId self, Metadata metadata, Predicate<NodeId> suspects, List<PeerLink> links) {
    /// Number of digits in a node ID of Redis.
    private static final int ID_DIGITS = 40;

    /// Consecutive slots with the same leader.
    ///
    /// @param last the last slot, inclusive
    /// @param copies the other nodes with a replica, if requested
    public record Run(int first, int last, NodeId leader, List<NodeId> copies) {
        private boolean isLike(Run other) {
            return leader.equals(other.leader) && copies.equals(other.copies);
        }
    }

    /// A member with its addresses.
    public record Place(Member member, Addresses addresses) {
        /// The member's identity in the format of Redis.
        public String id() {
            String digits = Long.toHexString(member.id().value());
            return "0".repeat(ID_DIGITS - digits.length()) + digits;
        }

        public boolean is(NodeId node) {
            return member.id().equals(node);
        }
    }

    /// All slots that have a leader, in as few runs as possible.
    public List<Run> runs() {
        return runs(false);
    }

    /// The same, with the other nodes that have replicas.
    public List<Run> runsWithCopies() {
        return runs(true);
    }

    private List<Run> runs(boolean withCopies) {
        List<Run> runs = new ArrayList<>();
        for (Layout.Area area : new TableMap(() -> metadata).slotsOfDefault()) {
            PartitionState state =
                    metadata.placements().find(PartitionId.of(area.partition())).orElseThrow();
            if (state.leader().isEmpty()) continue;
            int first = area.firstSlot();
            NodeId leader = state.leader().get().node();
            List<NodeId> copies = withCopies ? others(state, leader) : List.of();
            var run = new Run(first, area.lastSlot(), leader, copies);
            boolean goesOn = !runs.isEmpty()
                    && runs.getLast().last() == first - 1
                    && runs.getLast().isLike(run);
            runs.add(goesOn ? new Run(runs.removeLast().first(), run.last(), leader, copies) : run);
        }
        return runs;
    }

    private static List<NodeId> others(PartitionState state, NodeId leader) {
        return state.current().nodes().stream()
                .filter(node -> !node.equals(leader))
                .toList();
    }

    /// True if the nodes with data lie in several zones.
    public boolean hasZones() {
        return Ring.settingOf(metadata.members().takingPart()).zoneCount() > 1;
    }

    /// The current members with known addresses.
    public List<Place> places() {
        List<Place> places = new ArrayList<>();
        for (Member member : metadata.members().byId().values()) {
            if (member.is(Member.State.REMOVED)) continue;
            Addresses.of(member.description()).ifPresent(addresses -> places.add(new Place(member, addresses)));
        }
        return places;
    }

    /// True if the reporting node suspects another one.
    public boolean suspects(Place place) {
        return !place.is(self) && suspects.test(place.member().id());
    }

    /// A member with its addresses; empty if it is unknown or has none.
    public Optional<Place> place(NodeId node) {
        return places().stream().filter(place -> place.is(node)).findFirst();
    }

    /// The highest epoch of the partitions that a node leads; 0 if it leads none.
    public long epochOf(NodeId node) {
        return metadata.placements().byId().values().stream()
                .flatMap(placement -> placement.partitions().stream())
                .filter(partition -> partition
                        .leader()
                        .filter(leader -> leader.node().equals(node))
                        .isPresent())
                .mapToLong(partition -> partition.epoch())
                .max()
                .orElse(0);
    }

    /// The highest epoch of all partitions, reported as the cluster-wide epoch of Redis.
    public long epoch() {
        return metadata.placements().byId().values().stream()
                .flatMap(placement -> placement.partitions().stream())
                .mapToLong(partition -> partition.epoch())
                .max()
                .orElse(0);
    }
}
