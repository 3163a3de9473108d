package io.quorate.core.node.metadata;

import io.quorate.core.control.controller.Controller;
import io.quorate.core.control.controller.Decisions;
import io.quorate.core.control.controller.Observations;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.membership.RecentDelays;
import io.quorate.core.node.host.Lull;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.rule.Rules;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// Turns observations into changes of the metadata, while this process leads `system`.
public final class ControlLoop {
    /// Sends messages about the cluster.
    public interface Messenger {
        void send(ShardId to, ControlMessage message);
    }

    /// Lulls that fit into the time limit of a takeover. With the default limit, a lull lasts a second.
    private static final int LULL_PARTS = 10;

    private final NodeConfig config;
    private final Rules rules;
    private final SystemPartition system;
    private final Messenger messenger;
    private final ToIntFunction<NodeId> levels;
    private final LongSupplier repairAfterNanos;

    /// The controller of the current reign over `system`; null while another process leads.
    private @Nullable Controller controller;

    private ReportBoard board = new ReportBoard();

    /// The newest delay that each node has reported to this controller.
    private final Map<NodeId, Long> delays = new TreeMap<>();

    private final Learners learners = new Learners();
    private long epoch;
    private Predicate<Change.LearnerAdded> hasRoom = _ -> true;
    /// A decision looks at every partition, so a cluster in which nothing changes gets fewer.
    private final Lull lull;

    /// @param levels the [FeatureLevel] of the process that runs on a node now; 0 if none is connected
    /// @param repairAfterNanos the silence after which a member is dead; 0 for never
    public ControlLoop(
            NodeConfig config,
            Rules rules,
            SystemPartition system,
            Messenger messenger,
            ToIntFunction<NodeId> levels,
            LongSupplier repairAfterNanos) {
        this.repairAfterNanos = repairAfterNanos;
        this.levels = levels;
        this.config = config;
        this.rules = rules;
        this.system = system;
        this.messenger = messenger;
        lull = new Lull(config.controller().takeOverNanos() / LULL_PARTS);
    }

    /// Sets the check that a new replica has to pass: false if the copy would fill the node's disk.
    public void checkLearners(Predicate<Change.LearnerAdded> check) {
        hasRoom = check;
    }

    /// Learns of newer metadata, whoever leads `system`.
    public void changed(Metadata before, Metadata after) {
        learners.changed(before, after);
        lull.end();
    }

    /// Takes a leader's report on its partitions, and acknowledges it even if it was known before.
    public void report(ShardId from, ControlMessage.Reported reported) {
        if (!system.isServing() || system.epoch() != reported.epoch()) return;
        takeOffice(system.epoch());
        board.take(from, reported);
        lull.end();
        messenger.send(from, new ControlMessage.Noted(reported.epoch(), reported.number()));
    }

    /// Takes a node's report of its delay.
    public void delayed(NodeId from, long nanos) {
        if (system.isServing()) delays.put(from, Math.min(nanos, RecentDelays.WINDOW_NANOS));
    }

    /// Makes decisions, unless earlier ones are still pending.
    ///
    /// @param suspected nodes that are suspected to be dead
    /// @param ended those of them whose processes are known to have ended
    /// @param unheard nodes that this node does not hear directly: their reports may be outdated
    public void decide(long nowNanos, SortedSet<NodeId> suspected, SortedSet<NodeId> ended, SortedSet<NodeId> unheard) {
        if (!system.isServing()) {
            controller = null;
            return;
        }
        takeOffice(system.epoch());
        if (!system.isSettled()) return;
        Metadata metadata = system.metadata();
        if (metadata.index() == 0) {
            system.founding().ifPresent(system::append);
            return;
        }
        boolean areAllHeard = suspected.isEmpty() && unheard.isEmpty();
        if (controller != null && areAllHeard && lull.lasts(nowNanos)) {
            controller.skip(nowNanos);
            return;
        }
        if (controller == null) controller = new Controller(config.controller(), rules, nowNanos);
        var seen = new Observations(
                suspected,
                ended,
                board.stopping(metadata.members()),
                board.reportsBut(unheard, learners),
                system.fullDisks());
        Decisions decisions = controller.decide(nowNanos, metadata, seen, hasRoom);
        for (Change change : decisions.changes()) {

            if (!isVoter(change) && isRead(change, metadata, node -> suspected.contains(node))) system.append(change);
        }
        delays.keySet().removeAll(ended);
        List<Change> conditions = controller.nextConditions(nowNanos, metadata, delays, repairAfterNanos.getAsLong());
        if (!metadata.isOutdated()) conditions.forEach(system::append);
        for (Decisions.HandOver wish : decisions.handOvers()) handOver(metadata, wish);
        Optional<ReplicaSet> voters = controller.nextVoters(ReplicaSet.of(system.voters()), metadata);
        voters.ifPresent(set -> system.changeVoters(set.nodes()));
        boolean isNothingDue = decisions.changes().isEmpty()
                && decisions.handOvers().isEmpty()
                && voters.isEmpty()
                && conditions.isEmpty();
        if (areAllHeard && isNothingDue) lull.begin(nowNanos);
        else lull.end();
    }

    /// True if a change removes a node that still votes here. It must lose its vote first, or the voters might lose
    /// their majority.
    private boolean isVoter(Change change) {
        return change instanceof Change.Removed(NodeId node) && system.voters().contains(node);
    }

    /// True if all nodes can read a change.
    ///
    /// Before an upgrade is finished, each node must be connected and run this release: the last one may have
    /// started a moment ago, and not be named in the metadata yet. In an [outdated][Metadata#isOutdated] cluster
    /// the last release would refuse most changes that this one applies, so only partitions get leaders there.
    public boolean isRead(Change change, Metadata metadata, Predicate<NodeId> isSilent) {
        SortedSet<NodeId> nodes = metadata.members().present();
        return switch (change) {
            case Change.Raised(int level) ->
                level == FeatureLevel.PREVIOUS || nodes.stream().allMatch(this::runsCurrent);
            case Change.RaisedByMajority _ ->
                nodes.stream()
                        .allMatch(node -> runsCurrent(node) || isSilent.test(node) && levels.applyAsInt(node) == 0);
            case Change.Started _, Change.EpochGiven _, Change.Established _ -> true;
            default -> !metadata.isOutdated();
        };
    }

    private boolean runsCurrent(NodeId node) {
        return levels.applyAsInt(node) >= FeatureLevel.CURRENT;
    }

    /// Reports are addressed to one reign over `system`: the next begins without any.
    private void takeOffice(long newEpoch) {
        if (newEpoch == epoch) return;
        epoch = newEpoch;
        controller = null;
        board = new ReportBoard();
        delays.clear();
    }

    private void handOver(Metadata metadata, Decisions.HandOver wish) {
        metadata.placements()
                .find(wish.partition())
                .flatMap(state -> state.leader())
                .ifPresent(leader -> messenger.send(
                        metadata.shardOf(wish.partition(), leader.node()),
                        new ControlMessage.HandOver(wish.partition(), wish.epoch(), wish.successor())));
    }
}
