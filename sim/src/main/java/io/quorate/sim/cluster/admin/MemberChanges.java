package io.quorate.sim.cluster.admin;

import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.admin.MemberRequests;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Operators who add, replace and remove nodes without looking at their state, or at each other. Checked:
///
/// - Each change of a member's state has a request that was not refused.
/// - A node that is heard is not given up.
/// - A change that has begun is completed, unless a request for the opposite may have been granted.
final class MemberChanges implements ClusterWorkload {
    static final String REFUSED = "a change of members is refused";
    static final String GIVEN_UP = "a lost node is given up";

    /// The nodes 1 to 3 are never asked to leave, so that the loss of one more node costs no majority.
    private static final int STAYING_COUNT = 3;

    private static final int NODES_MAX = 6;
    private static final long THINK_NANOS_MAX = 1_500_000_000;
    private static final long LOOK_NANOS = 500_000_000;

    /// More requests than a node lets wait.
    private static final int FLOOD_COUNT = 70;

    /// The requests for one change of one node.
    private static final class Tally {
        int unrefusedCount;
        boolean hasBegun;
        String lastRefusal = "nobody has asked";
    }

    private final ClusterRun<NodeProcess> run;
    private final NodeCluster cluster;
    private final Console console;
    private final Chance chance;
    private final List<NodeId> founders;

    /// All nodes that ever ran, and one that never did.
    private final List<NodeId> named;

    private final Map<NodeId, Tally> additions = new TreeMap<>();
    private final Map<NodeId, Tally> removals = new TreeMap<>();
    private final Set<NodeId> gone = new TreeSet<>();
    private Optional<NodeId> lost = Optional.empty();

    MemberChanges(ClusterRun<NodeProcess> run, NodeCluster cluster, Console console) {
        this.run = run;
        this.cluster = cluster;
        this.console = console;
        chance = run.chance().split();
        founders = run.fleet().ids();
        named = new ArrayList<>(founders);
        named.add(new NodeId(Integer.MAX_VALUE));
        cluster.goneIf(node -> gone.contains(node.id()));
    }

    @Override
    public void begin() {
        console.repeat(THINK_NANOS_MAX, this::act);
        look();
    }

    private void act(NodeProcess process) {
        NodeId node = chance.oneOf(named.subList(STAYING_COUNT, named.size()));
        NodeId other = chance.oneIn(2) ? named.getLast() : chance.oneOf(named);
        switch (chance.below(12)) {
            case 0, 1 -> {
                if (run.fleet().nodes().size() < NODES_MAX) named.add(cluster.join());
            }
            case 2, 3, 4 -> {
                for (int left = chance.oneIn(8) ? FLOOD_COUNT : 1; left > 0; left--) add(process, other);
            }
            case 5, 6 -> {
                ask(process, new Rearrangement.Remove(node.toString()), List.of(tally(removals, node)));
                if (chance.oneIn(3)) console.any().ifPresent(rival -> add(rival, node));
            }
            case 7, 8 ->
                ask(
                        process,
                        new Rearrangement.Replace(node.toString(), other.toString()),
                        List.of(tally(removals, node), tally(additions, other)));
            // The asked node hears itself, so this request counts as refused.
            case 9 ->
                ask(process, new Rearrangement.GiveUp(process.self().node().toString(), Optional.empty()), List.of());
            case 10 -> lose(node);
            default -> lost.ifPresent(its -> giveUp(process, its, Optional.of(other)));
        }
    }

    private void add(NodeProcess process, NodeId node) {
        ask(process, new Rearrangement.Add(node.toString()), List.of(tally(additions, node)));
    }

    private void lose(NodeId node) {
        if (lost.isPresent() || !run.metadata().members().isPresent(node)) return;
        lost = Optional.of(node);
        gone.add(node);
        run.fleet().find(node).ifPresent(SimNode::kill);
    }

    private void giveUp(NodeProcess process, NodeId node, Optional<NodeId> by) {
        List<Tally> tallies = new ArrayList<>(List.of(tally(removals, node)));
        by.ifPresent(its -> tallies.add(tally(additions, its)));
        ask(process, new Rearrangement.GiveUp(node.toString(), by.map(NodeId::toString)), tallies);
    }

    private static Tally tally(Map<NodeId, Tally> tallies, NodeId node) {
        return tallies.computeIfAbsent(node, _ -> new Tally());
    }

    /// @param tallies the changes that the request asks for
    private void ask(NodeProcess process, Rearrangement wish, List<Tally> tallies) {
        tallies.forEach(tally -> tally.unrefusedCount++);
        console.<MemberRequests.Outcome>ask(
                process, (asked, then) -> asked.node().members().ask(wish, then), outcome -> {
                    run.trace().add(outcome.toString());
                    if (outcome instanceof MemberRequests.Outcome.Refused(String reason)) {
                        run.count(REFUSED);
                        for (Tally tally : tallies) {
                            tally.unrefusedCount--;
                            tally.lastRefusal = wish + " was refused: " + reason;
                        }
                    } else if (outcome instanceof MemberRequests.Outcome.Begun) {
                        tallies.forEach(tally -> tally.hasBegun = true);
                    }
                });
    }

    /// Checks the states, and stops removed nodes as production does. In the calm the lost node is given up.
    private void look() {
        for (Member member : run.metadata().members().byId().values()) {
            boolean isAdded = member.is(Member.State.MEMBER) && !founders.contains(member.id());
            boolean isRemoved = member.is(Member.State.LEAVING) || member.is(Member.State.REMOVED);
            Tally tally = tally(isAdded ? additions : removals, member.id());
            if ((isAdded || isRemoved) && tally.unrefusedCount == 0) {
                run.violate(member.id() + " is " + member.state() + ", but " + tally.lastRefusal);
            }
            if (member.is(Member.State.REMOVED)) run.fleet().find(member.id()).ifPresent(this::stop);
        }
        lost.filter(node -> !run.isOpen() && run.fleet().find(node).isPresent())
                .ifPresent(node -> console.any().ifPresent(process -> giveUp(process, node, Optional.empty())));
        run.after(LOOK_NANOS, this::look);
    }

    private void stop(SimNode<NodeProcess> node) {
        if (!gone.add(node.id())) run.count(GIVEN_UP);
        node.kill();
        run.fleet().remove(node);
    }

    @Override
    public void check() {
        for (Member member : run.metadata().members().byId().values()) {
            Tally addition = tally(additions, member.id());
            Tally removal = tally(removals, member.id());
            boolean isUndone = addition.hasBegun && removal.unrefusedCount == 0 && !member.is(Member.State.MEMBER)
                    || removal.hasBegun && addition.unrefusedCount == 0 && !member.is(Member.State.REMOVED);
            if (isUndone) run.violate("a change of " + member.id() + " has begun, but it is " + member.state());
        }
    }
}
