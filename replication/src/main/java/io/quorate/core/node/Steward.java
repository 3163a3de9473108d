package io.quorate.core.node;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Condition;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Move;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.control.placement.MoveCopies;
import io.quorate.core.control.placement.Outage;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.membership.Membership;
import io.quorate.core.membership.MembershipEnv;
import io.quorate.core.membership.MembershipMessage;
import io.quorate.core.membership.PeerClocks;
import io.quorate.core.membership.Sight;
import io.quorate.core.membership.Verdict;
import io.quorate.core.node.host.Replicas;
import io.quorate.core.node.metadata.ControlLoop;
import io.quorate.core.node.metadata.NodeSetup;
import io.quorate.core.node.metadata.SystemPartition;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.node.transport.Detours;
import io.quorate.core.node.transport.NodeEnv;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The part in the control plane that a node has once, on its first shard: follows the log of `system`, runs the
/// failure detector, and makes the decisions while the node leads that log.
final class Steward implements ClusterSight {
    private static final long MICROS_PER_MILLI = 1_000;

    private final ProcessId self;
    private final NodeSetup setup;
    private final NodeEnv env;
    private final Rules rules;
    private final Replicas replicas;
    private final SystemPartition system;
    private final Detours detours;
    private final ControlLoop.Messenger messenger;
    private final Consumer<Change> proposer;
    private final Membership membership;
    private final ControlLoop loop;
    private final Health health;
    private final Briefer briefer;

    /// True if a leader elsewhere has reported to be ready to hand over, and no decision was made since.
    private boolean isDecisionDue;

    /// True if this process led `system` at the end of the last turn.
    private boolean wasServing;

    /// Index of the metadata since which the members are known to be unchanged.
    private long membersIndex;

    /// True if this node has logged a [Change.TableAbandoned] since its log was last settled.
    private boolean isAbandoning;

    private OptionalLong skewMicros = OptionalLong.empty();

    /// The newest moment up to which the other shards know the metadata to be complete.
    private OptionalLong briefedNanos = OptionalLong.empty();

    /// The ways of a steward to the rest of its node.
    ///
    /// @param heartbeats sends the messages of the failure detector
    record Ports(
            NodeEnv env,
            Detours detours,
            LocalShards shards,
            ControlLoop.Messenger messenger,
            BiConsumer<NodeId, MembershipMessage> heartbeats,
            Consumer<Change> proposer) {}

    Steward(NodeSetup setup, Ports ports, Rules rules, Replicas replicas, SystemPartition system) {
        this.setup = setup;
        this.rules = rules;
        this.replicas = replicas;
        this.system = system;
        self = setup.newcomer().process();
        detours = ports.detours();
        env = ports.env();
        messenger = ports.messenger();
        proposer = ports.proposer();
        membership = new Membership(
                self.node(),
                self.start(),
                new MembershipSide(ports.heartbeats()),
                setup.config().membership(),
                rules);
        health = new Health(self.node(), env, system, replicas, membership, messenger, proposer, this::isAlive);
        loop = new ControlLoop(
                setup.config(),
                rules,
                system,
                messenger,
                this::level,
                () -> health.repairAfter().toNanos());
        briefer = new Briefer(ports.shards(), this::briefing);
        detours.follow(membership);
    }

    /// Puts the recovered metadata into effect, and starts the failure detector.
    void begin() {
        system.founding().ifPresent(formed -> meet(founders(formed)));
        carryOut(Metadata.EMPTY, system.metadata());
        env.scheduleTick(setup.config().membership().tickInterval().toNanos(), this::tickMembership);
    }

    private static SortedSet<NodeId> founders(Change.Formed formed) {
        SortedSet<NodeId> founders = new TreeSet<>();
        for (Newcomer founder : formed.founders())
            founders.add(founder.process().node());
        return founders;
    }

    Membership membership() {
        return membership;
    }

    Health health() {
        return health;
    }

    Briefer briefer() {
        return briefer;
    }

    /// See [Node#hasFoundCluster].
    boolean hasFoundCluster(boolean hearsMajority) {
        return system.metadata().members().isRunning(self) && hearsMajority
                || !rules.hold(Rule.LOST_NODE_LOOKS_BY_NAME);
    }

    private int level(NodeId node) {
        return node.equals(self.node()) ? setup.newcomer().description().level() : env.level(node);
    }

    private boolean isAlive(NodeId node) {
        return node.equals(self.node())
                || verdict(node).filter(Verdict::isAlive).isPresent();
    }

    // ---- The sight ----

    @Override
    public Metadata metadata() {
        return system.metadata();
    }

    @Override
    public boolean hasAllUntil(long nanos) {
        return system.hasAllUntil(nanos);
    }

    @Override
    public Optional<NodeId> controller() {
        return system.leader();
    }

    @Override
    public long controllerEpoch() {
        return system.epoch();
    }

    @Override
    public List<NodeId> voters() {
        return system.voters();
    }

    @Override
    public Optional<Verdict> verdict(NodeId node) {
        return membership.verdict(node);
    }

    @Override
    public long startOf(NodeId node) {
        return membership.startOf(node);
    }

    @Override
    public boolean hasEnded(NodeId node) {
        return membership.hasEnded(node);
    }

    @Override
    public OptionalLong skewMillis() {
        return skewMicros.isEmpty() ? skewMicros : OptionalLong.of(skewMicros.getAsLong() / MICROS_PER_MILLI);
    }

    @Override
    public PeerClocks peerClocks() {
        return membership.peerClocks();
    }

    private Briefing briefing() {
        Map<NodeId, Briefing.Peer> peers = new TreeMap<>();
        for (Verdict its : membership.verdicts())
            peers.put(its.node(), new Briefing.Peer(its, startOf(its.node()), hasEnded(its.node())));
        return new Briefing(
                metadata(),
                system.reachedNanos(),
                controller(),
                controllerEpoch(),
                List.copyOf(voters()),
                peers,
                skewMillis(),
                peerClocks(),
                replicas.distances(),
                detours.ways());
    }

    // ---- Timers ----

    private void tickMembership() {
        membership.tick();
        health.tick(setup.config().membership().tickInterval().toNanos());
        replicas.endTurnSoon();
        env.scheduleTick(setup.config().membership().tickInterval().toNanos(), this::tickMembership);
    }

    private void measureDistances() {
        Metadata metadata = system.metadata();
        // Replica sets may name removed nodes, whose regions still count.
        Collection<NodeId> nodes = metadata.index() == 0
                ? system.voters()
                : metadata.members().byId().keySet();
        replicas.distances(new DistanceSurvey(self.node(), membership, rules).of(metadata, nodes));
    }

    /// The work of a tick before that of the shard's [ControlPlane].
    void look() {
        measureDistances();
        introduce();
        skewMicros = membership.skewMicros(setup.config().quorum().skewMax().toMillis() * MICROS_PER_MILLI);
        briefer.tick(setup.config().controlInterval().toNanos());
        if (metadata().isOutdated()) raiseLevel();
        else raiseShards();
    }

    /// Has an outdated cluster raised. A majority suffices, or a cluster with a dead member would never serve again.
    private void raiseLevel() {
        Members members = metadata().members();
        if (members.outdated().isEmpty()) proposer.accept(Change.Raised.TO_PREVIOUS);
        // The last release cannot read this proposal. A node that is alive is about to name its new program.
        else if (system.isServing() && members.outdated().stream().noneMatch(this::isAlive))
            proposer.accept(new Change.RaisedByMajority());
    }

    /// Has the cluster use more shards once all its nodes run them.
    private void raiseShards() {
        Metadata metadata = system.metadata();
        if (!system.isServing()
                || metadata.members().shardCount() <= metadata.shards().count()) return;
        proposer.accept(new Change.ShardsRaised(metadata.members().shardCount()));
    }

    void decide() {
        loop.decide(
                env.monotonicNanos(),
                nodes(verdict -> !verdict.isAlive()),
                nodes(verdict -> membership.hasEnded(verdict.node())),
                nodes(verdict -> verdict.sight() != Sight.HEARD));
        replicas.touch(PartitionId.SYSTEM.code());
    }

    /// Requests wait while a leader hands over, so its readiness is acted on at once.
    void turnEnded() {
        if (!system.reachedNanos().equals(briefedNanos)) {
            briefedNanos = system.reachedNanos();
            briefer.brief();
        }
        // A new controller decides at once: the former controller's node may have led other partitions.
        isDecisionDue |= system.isServing() && !wasServing;
        wasServing = system.isServing();
        if (!isDecisionDue || !system.isSettled()) return;
        isDecisionDue = false;
        decide();
    }

    /// The failure detector has changed a verdict. The end of a process is acted on at once.
    private void changed(Verdict verdict) {
        briefer.briefSoon(env);
        if (!membership.hasEnded(verdict.node())) return;
        system.ended(verdict.node());
        isDecisionDue = true;
        replicas.endTurnSoon();
    }

    private SortedSet<NodeId> nodes(Predicate<Verdict> which) {
        SortedSet<NodeId> nodes = new TreeSet<>();
        for (Verdict verdict : membership.verdicts()) if (which.test(verdict)) nodes.add(verdict.node());
        return nodes;
    }

    /// Introduces this process to the cluster: it is given no tasks until the metadata names it.
    private void introduce() {
        Optional<Member> known = system.metadata().members().find(self.node());
        if (system.metadata().index() == 0 && system.founding().isPresent()) return;
        if (known.isEmpty()) proposer.accept(health.arrival(setup.newcomer()));
        else if (known.get().start() < self.start())
            proposer.accept(new Change.Started(setup.newcomer().holdingData()));
    }

    // ---- Messages ----

    void receive(ShardId from, ControlMessage message) {
        switch (message) {
            case ControlMessage.Proposed proposed -> proposed(proposed);
            case ControlMessage.Reported reported -> {
                loop.report(from, reported);
                isDecisionDue |= reported.reports().values().stream()
                        .anyMatch(report -> report.successor().isPresent());
                replicas.endTurnSoon();
            }
            case ControlMessage.Delayed(long nanos) -> loop.delayed(from.node(), nanos);
            default -> {} // for the shard's control plane
        }
    }

    /// See [ControlLoop#checkLearners].
    void checkLearners(Predicate<Change.LearnerAdded> check) {
        loop.checkLearners(check);
    }

    private void proposed(ControlMessage.Proposed proposed) {
        Change change = health.serving(proposed.change());
        if (system.isServing()) {
            // A change is proposed again until it is seen to be made, so one that the metadata refuses need not be
            // logged.
            boolean isAllowed = loop.isRead(change, system.metadata(), node -> !isAlive(node))
                    && isCurrent(change, proposed.seen())
                    && isDue(change)
                    && health.hasRoomFor(change)
                    && system.metadata().apply(change, rules) instanceof Metadata.Outcome.Changed;
            // All partitions close at the same time, and a round of the balancer pins many. None of these conflict.
            boolean isInLine =
                    system.isSettled() || change instanceof Change.TableClosed || change instanceof Change.Pinned;
            if (!isAllowed || !isInLine) return;
            if (system.isSettled()) isAbandoning = change instanceof Change.TableAbandoned;
            system.append(keepingCopies(change));
        } else if (!proposed.isPassedOn()) {
            system.leader()
                    .filter(leader -> !leader.equals(self.node()))
                    .ifPresent(leader -> messenger.send(ShardId.first(leader), proposed.passedOn()));
        }
    }

    /// False for a proposal that a later change may have overtaken. Before `upgrade finish`, the metadata
    /// would take a late report on an abandoned table's change for the report that its keys are deleted.
    private boolean isCurrent(Change change, OptionalLong seen) {
        if (!(change instanceof Change.TableClosed)) return seen.orElse(membersIndex) >= membersIndex;
        long goneIndex = system.metadata().tables().lastGone();
        return seen.orElse(goneIndex) >= goneIndex && (!isAbandoning || system.isSettled());
    }

    /// Gives a move up in place of making it, if its keys would lose copies (M9). A refusal would leave the source
    /// frozen. The log is settled, so the change is applied to these very metadata, also by the last release.
    private Change keepingCopies(Change change) {
        if (!(change instanceof Change.SpanMoved(Move move)) || !rules.hold(Rule.MOVE_KEEPS_COPIES)) return change;
        var copies = new MoveCopies(
                metadata(),
                Ring.of(metadata()),
                move.source().partition(),
                node -> isAlive(node) && !replicas.disks().isSpent(node));
        return copies.canBeKeptBy(move.target().partition())
                ? change
                : new Change.MoveGivenUp(
                        move.target().partition(), move.target().version());
    }

    /// False for a table that only its proposer finds blocked: that node may have been cut off itself. False also for a
    /// damaged node that is still needed.
    private boolean isDue(Change change) {
        if (change instanceof Change.Marked marked && marked.condition() == Condition.DAMAGED)
            return health.canDoWithout(marked.node()) || !rules.hold(Rule.NEEDED_FOLDER_IS_KEPT);
        if (!(change instanceof Change.TableAbandoned abandoned)) return true;
        var outage = new Outage(system.metadata(), this::isAlive);
        return system.metadata()
                .tables()
                .find(abandoned.name())
                .filter(outage::blocks)
                .isPresent();
    }

    // ---- Decisions ----

    /// Takes the difference between two versions of the metadata.
    void carryOut(Metadata before, Metadata after) {
        boolean hasOtherMembers = !before.members().equals(after.members());
        boolean hasOtherPolicy =
                !after.placements().policy().equals(before.placements().policy());
        if (after.index() != before.index() + 1 || hasOtherMembers || hasOtherPolicy) membersIndex = after.index();
        if (hasOtherMembers) measureDistances();
        loop.changed(before, after);
        if (hasOtherMembers) meet(after.members().present());
    }

    private void meet(SortedSet<NodeId> members) {
        membership.setMembers(members);
        membership.setSpares(system.metadata().members().dispensable());
        membership.setFrontEnds(system.metadata().members().frontEnds());
        system.setLearners(List.copyOf(members));
    }

    /// Callbacks from the failure detector.
    private final class MembershipSide implements MembershipEnv {
        private final BiConsumer<NodeId, MembershipMessage> heartbeats;

        MembershipSide(BiConsumer<NodeId, MembershipMessage> heartbeats) {
            this.heartbeats = heartbeats;
        }

        @Override
        public long monotonicNanos() {
            return env.monotonicNanos();
        }

        @Override
        public long wallMicros() {
            return env.wallMicros();
        }

        @Override
        public void send(NodeId to, MembershipMessage message) {
            heartbeats.accept(to, message);
        }

        @Override
        public void changed(Verdict verdict) {
            Steward.this.changed(verdict);
        }
    }
}
