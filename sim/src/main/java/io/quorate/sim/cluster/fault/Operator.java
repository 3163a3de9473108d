package io.quorate.sim.cluster.fault;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.control.placement.Rearrangement;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.admin.MemberRequests;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.harness.ClusterWorkload;
import io.quorate.sim.cluster.harness.SimNode;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.run.Chance;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The person who runs the cluster: adds and removes nodes, replaces a node that runs or that lost its folder, and sets
/// clocks. All this happens at any time, but never takes a majority of the disks of a replica set. A
/// node that is removed stops, as in production.
public final class Operator implements ClusterWorkload {
    public static final String REMOVED = "a removed node stops";

    private static final long LOOK_NANOS = 500_000_000;
    private static final int NODES_MAX = 7;
    /// Fewer members could not hold three replicas.
    private static final int MEMBERS_MIN = 3;

    private final ClusterRun<NodeProcess> run;
    private final NodeCluster cluster;
    private final Rules rules;
    private final boolean losesFolders;
    private final Chance chance;
    /// Mean number of looks until the operator does something.
    private final int whim;

    private boolean changesWeights;
    private final Set<NodeId> gone = new TreeSet<>();
    private final Set<NodeId> leaving = new TreeSet<>();
    /// New nodes, by the node that each is to replace.
    private final Map<NodeId, NodeId> successors = new TreeMap<>();

    /// @param losesFolders false if tables with fewer than three copies may be created
    public Operator(ClusterRun<NodeProcess> run, NodeCluster cluster, Rules rules, boolean losesFolders) {
        this.run = run;
        this.cluster = cluster;
        this.rules = rules;
        this.losesFolders = losesFolders;
        chance = run.chance().split();
        whim = (int) chance.between(6, 60);
        cluster.goneIf(this::isGone);
    }

    @Override
    public void begin() {
        run.after(LOOK_NANOS, this::look);
        stopRemoved();
    }

    /// True if a node never starts again.
    private boolean isGone(SimNode<NodeProcess> node) {
        return gone.contains(node.id());
    }

    private void stopRemoved() {
        for (SimNode<NodeProcess> node : List.copyOf(run.fleet().nodes())) {
            if (!is(run.metadata(), node.id(), Member.State.REMOVED)) continue;
            run.count(REMOVED);
            gone.add(node.id());
            node.kill();
            run.fleet().remove(node);
        }
        run.after(LOOK_NANOS, this::stopRemoved);
    }

    private long nodeCount() {
        return run.fleet().nodes().stream().filter(node -> !isGone(node)).count();
    }

    private void propose(Change change) {
        run.fleet().anyProcess(run.chance()).ifPresent(process -> process.propose(change));
    }

    /// True if a node votes on the log of `system`, as far as any node knows.
    private boolean votes(NodeId node) {
        return run.fleet()
                .processes()
                .anyMatch(process -> process.node().voters().contains(node));
    }

    private void look() {
        Metadata metadata = run.metadata();
        // Proposals may get lost, so all are repeated, in the calm, too.
        for (NodeId node : gone) {
            boolean isForced =
                    !successors.containsKey(node) && metadata.members().isPresent(node);
            if (isForced) propose(new Change.Removed(node));
        }
        for (NodeId node : leaving) {
            if (is(metadata, node, Member.State.MEMBER)) propose(new Change.Leaving(node));
        }
        successors.forEach((node, by) -> {
            if (is(metadata, by, Member.State.SPARE)) propose(new Change.Replaced(node, by));
        });
        for (NodeId node : metadata.members().byId().keySet()) {
            boolean isFree = is(metadata, node, Member.State.SPARE) && !successors.containsValue(node);
            if (isFree) propose(new Change.Admitted(node));
        }
        if (run.isOpen() && chance.oneIn(whim)) act(metadata);
        if (run.isOpen() && changesWeights && chance.oneIn(4)) weigh();
        run.after(LOOK_NANOS, this::look);
    }

    /// Has the operator also change weights, and make nodes front ends.
    public void changeWeights() {
        changesWeights = true;
    }

    private void weigh() {
        NodeId node = run.fleet().any(chance);
        // A node that is to leave later would not be counted as gone.
        boolean mayBeZero = leaving.isEmpty() && gone.isEmpty() && successors.isEmpty();
        int weight = mayBeZero && chance.oneIn(2) ? 0 : 1 + chance.below(4);
        run.fleet()
                .process(node)
                .ifPresent(process -> process.node().members().ask(new Rearrangement.Weigh(node, weight), outcome -> {
                    if (outcome instanceof MemberRequests.Outcome.Begun)
                        run.count(weight == 0 ? "a node becomes a front end" : "a node gets another weight");
                }));
    }

    /// Makes replicas move: a node joins, replaces another one, or leaves.
    public void move() {
        Metadata metadata = run.metadata();
        List<NodeId> members =
                metadata.members().takingPart().stream().map(Member::id).toList();
        NodeId member = chance.oneOf(members);
        boolean hasRoom = nodeCount() < NODES_MAX;
        if (members.size() > MEMBERS_MIN && (!hasRoom || chance.oneIn(3))) {
            leaving.add(member);
            return;
        }
        NodeId added = cluster.join();
        if (!hasRoom || chance.oneIn(2)) successors.put(member, added);
    }

    private void act(Metadata metadata) {
        SimNode<NodeProcess> node = chance.oneOf(run.fleet().nodes());
        switch (chance.below(7)) {
            case 0 -> {
                if (nodeCount() >= NODES_MAX) return;
                run.count("a node with an empty folder joins");
                NodeId _ = cluster.join();
            }
            case 1 -> {
                if (!isSpare(metadata, node) || !leaving.isEmpty()) return;
                run.count("a node leaves");
                leaving.add(node.id());
            }
            case 2, 3 -> {
                if (!isSpare(metadata, node) || !isReplaceable(metadata, node.id()) || !node.isUp()) return;
                if (chance.oneIn(2) && !run.rots(node, rules, run.chance())) {
                    run.startLater(node);
                    return;
                }
                run.count("the folder of a node is lost");
                run.loseFolder(node);
                gone.add(node.id());
                NodeId added = cluster.join();
                if (chance.oneIn(2)) successors.put(node.id(), added);
            }
            case 4, 5 -> {
                boolean isFree = is(metadata, node.id(), Member.State.MEMBER) && !leaving.contains(node.id());
                if (!isFree || successors.containsKey(node.id())) return;
                if (nodeCount() >= NODES_MAX) return;
                run.count("a node that runs is replaced");
                successors.put(node.id(), cluster.join());
            }
            default -> {
                run.count("a wall clock jumps");
                node.clocks().setWall();
            }
        }
    }

    private static boolean is(Metadata metadata, NodeId node, Member.State state) {
        return metadata.members().find(node).filter(it -> it.is(state)).isPresent();
    }

    /// True if a node is a member, and enough others are.
    private boolean isSpare(Metadata metadata, SimNode<NodeProcess> node) {
        return is(metadata, node.id(), Member.State.MEMBER)
                && metadata.members().takingPart().size() > MEMBERS_MIN;
    }

    /// True if a node's folder may be lost: no other lost folder still counts, and all the node's replica sets are
    /// large enough.
    private boolean isReplaceable(Metadata metadata, NodeId node) {
        if (!losesFolders) return false;
        for (NodeId lost : gone) {
            boolean isCounted = metadata.members().isPresent(lost) || metadata.isInvolved(lost) || votes(lost);
            if (isCounted) return false;
        }
        boolean isOneOfTwoVoters = run.fleet()
                .processes()
                .map(process -> process.node().voters())
                .anyMatch(voters -> voters.contains(node) && voters.size() < 3);
        if (isOneOfTwoVoters) return false;
        return metadata.placements().byId().values().stream()
                .flatMap(placement -> placement.partitions().stream())
                .filter(state -> state.involves(node))
                .allMatch(Operator::isLargeEnough);
    }

    private static boolean isLargeEnough(PartitionState state) {
        Optional<ReplicaSet> contender = state.contender();
        return state.established().size() >= 3
                && contender.filter(set -> set.size() < 3).isEmpty();
    }
}
