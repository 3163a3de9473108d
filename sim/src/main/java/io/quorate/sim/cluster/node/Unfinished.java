package io.quorate.sim.cluster.node;

import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Position;
import io.quorate.core.log.Replica;
import io.quorate.core.log.ReplicaLog;
import io.quorate.core.node.host.Hosted;
import io.quorate.core.node.host.HostedReplica;
import io.quorate.core.quorum.CellRow;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.Fleet;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.machine.SimStore;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds work that the real control plane has left undone.
///
/// Without faults, every change of a replica set ends, every partition gets its wanted number of replicas, each as
/// long as its leader's log, and no node keeps rows or entries of a partition that the metadata do not place
/// there.
public final class Unfinished {
    private static final int VOTERS_MAX = 5;
    private static final long LOOK_NANOS = 500_000_000;

    /// The store's entry for the unneeded part of the commit log, which is no partition.
    private static final int RECYCLING = -1;

    private final ClusterRun<NodeProcess> run;
    private final Fleet<NodeProcess> fleet;

    public Unfinished(ClusterRun<NodeProcess> run) {
        this.run = run;
        fleet = run.fleet();
    }

    /// Lets time pass until no work is left; a violation if that takes longer than `nanosMax`.
    public void await(long nanosMax) {
        if (!run.await(() -> any().isEmpty(), nanosMax, LOOK_NANOS)) {
            any().ifPresent(left -> run.violate(left + ", " + nanosMax / 1_000_000_000 + " s after the last fault"));
        }
    }

    /// The first piece of unfinished work; empty if there is none.
    public Optional<String> any() {
        Metadata newest = run.metadata();
        Stream<Optional<String>> ofPartitions =
                newest.placements().byId().values().stream().flatMap(placement -> ofPlacement(newest, placement));
        return Stream.concat(ofPartitions, Stream.of(ofMembers(newest), ofVoters(newest)))
                .flatMap(Optional::stream)
                .findFirst()
                .or(() -> fleet.nodes().stream()
                        .map(node -> leftover(newest, node))
                        .flatMap(Optional::stream)
                        .findFirst());
    }

    private static Optional<String> ofMembers(Metadata newest) {
        return newest.members().byId().values().stream()
                .filter(member -> member.is(Member.State.LEAVING))
                .findFirst()
                .map(member -> member.id() + " has not left")
                .or(() -> newest.members().takingPart().stream()
                        .filter(Member::isDead)
                        .findFirst()
                        .map(member -> member.id() + " is taken for dead"))
                .or(() -> newest.leaderless().byId().values().stream()
                        .flatMap(placement -> placement.partitions().stream())
                        .filter(seating -> !seating.absent().isEmpty())
                        .findFirst()
                        .map(seating -> "rows are not handed over in " + seating));
    }

    private Optional<String> ofVoters(Metadata newest) {
        int memberCount = newest.members().takingPart().size();
        Collection<Long> sizes = newest.members().takingPart().stream()
                .collect(Collectors.groupingBy(
                        member -> member.description().region(), TreeMap::new, Collectors.counting()))
                .values();
        long room = sizes.size() < 3
                ? memberCount
                : sizes.stream().mapToLong(size -> Math.min(2, size)).sum();
        int wanted = room >= VOTERS_MAX ? VOTERS_MAX : Math.min(memberCount, 3);
        return NodeCluster.controller(run)
                .flatMap(SimNode::process)
                .map(process -> process.node().voters())
                .filter(voters -> voters.size() != wanted)
                .map(voters -> "system has the voters " + voters + ", and should have " + wanted);
    }

    private Stream<Optional<String>> ofPlacement(Metadata newest, Placement placement) {
        List<Member> members = newest.members().takingPart();
        int wanted = Ring.settingOf(members).replicaCount(placement.of());
        int copyCount = Math.min(placement.of().n(), members.size());
        Stream.Builder<Optional<String>> found = Stream.builder();
        for (int number = 0; number < placement.partitions().size(); number++) {
            found.add(ofPartition(
                    new PartitionId(placement.id(), number),
                    placement.partitions().get(number),
                    wanted,
                    copyCount));
        }
        return found.build();
    }

    private Optional<String> ofPartition(PartitionId id, PartitionState state, int wanted, int copyCount) {
        ReplicaSet replicas = state.current();
        if (state.isChanging()) {
            Optional<NodeId> leader = state.leader().map(ProcessId::node);
            return Optional.of("the replica set of partition " + id + " is being changed: " + state + "; the leader: "
                    + leader.flatMap(node -> replica(node, id))
                            .map(Replica::toString)
                            .orElse("none"));
        }
        if (replicas.size() != wanted) {
            return Optional.of("partition " + id + " has the replicas " + replicas + ", and should have " + wanted);
        }
        if (state.copies().size() < copyCount) {
            return Optional.of(
                    "partition " + id + " has copies on " + state.copies() + ", and should have " + copyCount);
        }
        Optional<ReplicaLog> leading = state.leader()
                .map(ProcessId::node)
                .flatMap(leader -> replica(leader, id))
                .map(Replica::log);
        if (leading.isEmpty()) return Optional.of("partition " + id + " has no leader");
        ReplicaLog whole = leading.get();
        return state.copies().stream()
                .filter(node -> replica(node, id)
                        .map(Replica::log)
                        .filter(log -> log.committed() == whole.committed()
                                && log.end().equals(whole.end()))
                        .isEmpty())
                .findFirst()
                .map(node -> "the copy of partition " + id + " on " + node + " is incomplete: "
                        + replica(node, id).map(Replica::toString).orElse("none") + "; the leader: "
                        + state.leader()
                                .flatMap(leader -> replica(leader.node(), id))
                                .map(Replica::toString)
                                .orElse("none"));
    }

    private Optional<Replica> replica(NodeId node, PartitionId id) {
        return fleet.process(node)
                .map(process -> process.copyOf(id.code()) instanceof HostedReplica hosted ? hosted.replica() : null);
    }

    /// Partitions of which a member keeps something although the metadata do not place them there.
    private Optional<String> leftover(Metadata newest, SimNode<NodeProcess> node) {
        if (!newest.members().isPresent(node.id())) return Optional.empty();
        NavigableSet<Integer> left = node.machine().stores().stream()
                .flatMap(Unfinished::partitionsIn)
                .collect(Collectors.toCollection(TreeSet::new));
        node.process()
                .ifPresent(process -> process.nodes().stream()
                        .flatMap(each -> each.replicas().partitions().entrySet().stream())
                        .filter(each -> holdsAnything(each.getValue()))
                        .map(Map.Entry::getKey)
                        .forEach(left::add));
        left.remove(PartitionId.SYSTEM.code());
        newest.placements().forEach((id, state) -> {
            if (state.involves(node.id())) left.remove(id.code());
        });
        newest.leaderless().forEach((id, seating) -> {
            if (seating.of(node.id()).isPresent()) left.remove(id.code());
        });
        return left.isEmpty()
                ? Optional.empty()
                : Optional.of(node.id() + " keeps something of the partitions " + left
                        + ", which the metadata do not place there");
    }

    private static boolean holdsAnything(Hosted hosted) {
        return hosted instanceof HostedReplica copy
                && (!copy.replica().log().end().equals(Position.START) || copy.storedOffset() > 0);
    }

    /// A dismissed leaderless copy drops its cells, and keeps its mark.
    private static Stream<Integer> partitionsIn(SimStore store) {
        return store.partitions().stream()
                .filter(code -> code != RECYCLING)
                .filter(code -> code <= 0
                        || !PartitionId.of(code).isLeaderless()
                        || store.rows(code).keySet().stream().anyMatch(row -> row.kind() == CellRow.SPACE));
    }
}
