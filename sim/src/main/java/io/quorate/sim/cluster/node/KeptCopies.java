package io.quorate.sim.cluster.node;

import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.control.metadata.Seat;
import io.quorate.core.control.metadata.Seating;
import io.quorate.core.control.metadata.Spans;
import io.quorate.core.identity.Lineage;
import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Assignment;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Position;
import io.quorate.core.store.SpanRow;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Regions;
import io.quorate.core.table.Zones;
import io.quorate.sim.cluster.harness.ClusterRun;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/// Checks at each change of the metadata that keys have the copies, zones and regions that their table asks for. A new
/// table has them from the start, and neither a move nor another replica set takes any away. Only nodes that are dead
/// or leave, a rebuild and new options may do that.
///
/// Leaders must count by these sets. So with [io.quorate.sim.cluster.check.AcknowledgedWrites], each write meets its
/// table's `n` and `survive`.
final class KeptCopies {

    private static final long LOOK_NANOS = 1_000_000;

    /// The last piece of a move, committed by its target.
    ///
    /// @param suspected the nodes that the target's leader has suspected or found spent since then, whose
    ///     copies need not count
    private record LastPiece(long move, Position position, Set<NodeId> suspected) {}

    private final ClusterRun<NodeProcess> run;
    private final Map<PartitionId, LastPiece> lastPieces = new TreeMap<>();
    private Metadata now = Metadata.EMPTY;

    private KeptCopies(ClusterRun<NodeProcess> run) {
        this.run = run;
    }

    static void watch(ClusterRun<NodeProcess> run) {
        var check = new KeptCopies(run);
        run.onMetadata(check::changed);
        run.onServing(check::serving);
        run.onWrites(check::committed);
    }

    private void serving(PartitionId id, Assignment assignment) {
        now.placements()
                .find(id)
                .filter(state -> state.epoch() == assignment.epoch()
                        && !state.current().nodes().equals(assignment.replicas()))
                .ifPresent(state -> run.violate(
                        "the leader of " + id + " counts " + assignment.replicas() + ", not " + state.current()));
    }

    // ---- Replica sets ----

    private void changed(Metadata before, Metadata after) {
        now = after;
        if (before.index() == 0) return; // a cluster may be formed with the only copy of its data
        if (!before.members().equals(now.members()) || !before.tables().equals(now.tables())) requireAsked();
        now.placements().forEach((id, state) -> changed(id, state, before));
        now.leaderless().forEach((id, seating) -> changed(id, seating, before));
    }

    /// The other checks compare with the ring, so the ring itself must give each table its `n` replicas, or one on each
    /// member. It may only hold back a vote that would give half of the votes to a zone or region that the table
    /// must survive, or that lies outside the region of `survive=zone`.
    private void requireAsked() {
        Ring ring = Ring.of(now);
        now.tables().byName().forEach((name, entry) -> {
            PlacementClass of = entry.table().placement();
            List<NodeId> voters = ring.replicas(0, of);
            boolean isShort = voters.size() < of.n()
                    && now.members().takingPart().stream()
                            .filter(member -> !voters.contains(member.id()))
                            .anyMatch(member -> mayVote(member.description(), voters, of));
            if (isShort) run.violate("table " + name + " has n=" + of.n() + ", but is placed only on " + voters);
        });
    }

    private boolean mayVote(Description further, List<NodeId> voters, PlacementClass of) {
        boolean survivesRegion = of.regions().survive() == Regions.Survive.REGION;
        Function<Description, String> place = survivesRegion ? Description::region : Description::domain;
        String home = of.regions().leader();
        if (of.regions().survive() == Regions.Survive.ZONE
                && voters.size() >= 3
                && !further.region().equals(home))
            return !places(voters, Description::region).contains(home);
        return !survivesRegion && of.zones() == Zones.ANY
                || count(voters, place) < 3
                || 2 * Collections.frequency(places(voters, place), place.apply(further)) + 1 < voters.size();
    }

    private void changed(PartitionId id, PartitionState state, Metadata before) {
        PartitionState former = before.placements().find(id).orElse(null);
        Spans.Share share = now.placements().shareOf(id).orElseThrow();
        List<NodeId> has = state.current().nodes();
        if (former == null) {
            if (share.span().isPresent()) requireBorn(id, placement(id).of(), has, wanted(id));
        } else if (!former.current().equals(state.current())) {
            // A set that was only tried may be given up, or be tried again after the options have changed.
            if (former.contender().isEmpty() && !Lineage.endsBetween(former.epoch(), state.epoch()))
                requireSet(
                        "partition " + id,
                        placement(id).of(),
                        staying(former.established().nodes()),
                        has,
                        wanted(id));
        } else if (share.version() == now.index()) {
            LastPiece last = lastPieces.remove(id);
            if (last != null && last.move() == share.move()) moved(id, state, last);
        }
    }

    private void changed(PartitionId id, Seating seating, Metadata before) {
        Seating former = before.leaderless().find(id).orElse(null);
        if (former != null && former.last().equals(seating.last())) return;
        String name = Objects.requireNonNull(now.leaderless().byId().get(id.placement()))
                .table();
        var entry = now.tables().find(name).orElseThrow();
        PlacementClass of = (entry.table().quorum().isPresent()
                        ? entry.table()
                        : entry.former().orElseThrow())
                .placement();
        List<NodeId> wanted = Ring.of(now).replicas(id.number(), of);
        if (former == null) requireBorn(id, of, seating.last().nodes(), wanted);
        else
            requireSet(
                    "partition " + id,
                    of,
                    staying(former.current().stream().map(Seat::node).toList()),
                    seating.last().nodes(),
                    wanted);
    }

    // ---- Moves ----

    private void committed(PartitionId id, Entry entry, WriteSet writes) {
        for (WriteSet.Change change : writes.changes()) {
            if (!(change instanceof WriteSet.Change.Put put) || !put.key().equals(SpanRow.KEY)) continue;
            SpanRow row = SpanRow.decode(put.value());
            lastPieces.remove(id);
            if (row.move() == 0 || !row.hasStrays()) return;
            var last = new LastPiece(row.move(), entry.position(), new TreeSet<>());
            lastPieces.put(id, last);
            noteSuspected(id, last);
        }
    }

    private void noteSuspected(PartitionId id, LastPiece last) {
        if (!last.equals(lastPieces.get(id))) return;
        now.placements()
                .find(id)
                .flatMap(PartitionState::leader)
                .flatMap(leader -> run.fleet().process(leader.node()))
                .ifPresent(leader -> {
                    for (NodeId node : now.members().byId().keySet())
                        if (!leader.nodes().stream()
                                .allMatch(shard -> shard.isAlive(node)
                                        && !shard.replicas().disks().isSpent(node)))
                            last.suspected().add(node);
                    run.after(LOOK_NANOS, () -> noteSuspected(id, last));
                });
    }

    private void moved(PartitionId target, PartitionState state, LastPiece last) {
        now.placements().forEach((source, its) -> {
            if (source.equals(target) || now.placements().spanVersion(source) != now.index()) return;
            String what = "M9: the move from " + source + " to " + target;
            List<NodeId> had = staying(its.current().nodes());
            List<NodeId> wanted = wanted(target);
            requireSet(what, placement(target).of(), had, state.established().nodes(), wanted);
            requireSet(what, placement(target).of(), had, state.current().nodes(), wanted);
            requireNumbers(
                    what + ", by the copies that are up to date,",
                    had.stream()
                            .filter(node -> !last.suspected().contains(node))
                            .toList(),
                    run.oracle(target.code()).holdings().holders(state.current().nodes(), last.position(), true),
                    wanted);
        });
    }

    // ---- Comparisons ----

    /// Zones and regions that a table does not demand may come later.
    private void requireBorn(PartitionId id, PlacementClass of, List<NodeId> has, List<NodeId> wanted) {
        if (has.size() < wanted.size()
                || of.zones() == Zones.SPREAD
                || of.regions().survive() != Regions.Survive.ANY)
            requireSet("the new partition " + id, of, wanted, has, wanted);
    }

    private void requireSet(String what, PlacementClass of, List<NodeId> had, List<NodeId> has, List<NodeId> wanted) {
        requireNumbers(what, had, has, wanted);
        if (of.regions().survive() == Regions.Survive.REGION
                && 2 * mostInRegion(had) < had.size()
                && 2 * mostInRegion(wanted) < wanted.size()
                && 2 * mostInRegion(has) > has.size())
            run.violate(what + " puts a majority of " + has + " into one region");
    }

    private void requireNumbers(String what, List<NodeId> had, List<NodeId> has, List<NodeId> wanted) {
        boolean isLess = has.size() < Math.min(had.size(), wanted.size());
        for (Function<Description, String> place :
                List.<Function<Description, String>>of(Description::domain, Description::region))
            isLess |= count(has, place) < Math.min(count(had, place), count(wanted, place));
        if (isLess)
            run.violate(what + " has fewer copies, zones or regions on " + has + " than on " + had
                    + ", and should have " + wanted);
    }

    private int count(List<NodeId> nodes, Function<Description, String> place) {
        return new TreeSet<>(places(nodes, place)).size();
    }

    private int mostInRegion(List<NodeId> nodes) {
        List<String> regions = places(nodes, Description::region);
        return regions.stream()
                .mapToInt(region -> Collections.frequency(regions, region))
                .max()
                .orElse(0);
    }

    private List<String> places(List<NodeId> nodes, Function<Description, String> place) {
        return nodes.stream()
                .map(node -> place.apply(now.members().find(node).orElseThrow().description()))
                .toList();
    }

    private List<NodeId> staying(List<NodeId> nodes) {
        return nodes.stream()
                .filter(node -> now.members().takesPart(node)
                        && !now.members().conditionOf(node).isDead())
                .toList();
    }

    private List<NodeId> wanted(PartitionId id) {
        return Ring.of(now).replicas(placement(id), id.number());
    }

    private Placement placement(PartitionId id) {
        return Objects.requireNonNull(now.placements().byId().get(id.placement()));
    }
}
