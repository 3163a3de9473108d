package io.quorate.core.node;

import io.quorate.core.control.Change;
import io.quorate.core.control.Condition;
import io.quorate.core.control.LeaderlessPlacements;
import io.quorate.core.control.Member;
import io.quorate.core.control.Metadata;
import io.quorate.core.control.Newcomer;
import io.quorate.core.control.Outage;
import io.quorate.core.control.PartitionId;
import io.quorate.core.control.PartitionState;
import io.quorate.core.control.UserList;
import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.Assignment;
import io.quorate.core.membership.Membership;
import io.quorate.core.membership.MembershipMessage;
import io.quorate.core.membership.Sight;
import io.quorate.core.membership.Verdict;
import io.quorate.core.node.admin.LibraryRequests;
import io.quorate.core.node.admin.MemberRequests;
import io.quorate.core.node.admin.MetadataReach;
import io.quorate.core.node.admin.TableRequests;
import io.quorate.core.node.admin.UserRequests;
import io.quorate.core.node.diagnostics.DiscardSurvey;
import io.quorate.core.node.diagnostics.FigureSurvey;
import io.quorate.core.node.diagnostics.LossInquiry;
import io.quorate.core.node.diagnostics.LossSurvey;
import io.quorate.core.node.host.Hosted;
import io.quorate.core.node.host.HostedReplica;
import io.quorate.core.node.host.LeaderlessCopy;
import io.quorate.core.node.host.Replicas;
import io.quorate.core.node.host.Retirees;
import io.quorate.core.node.metadata.ControlLoop;
import io.quorate.core.node.metadata.NodeSetup;
import io.quorate.core.node.metadata.ReportSender;
import io.quorate.core.node.metadata.Reporter;
import io.quorate.core.node.metadata.SystemPartition;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.node.transport.NodeEnv;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// A node's part in the control plane: follows the log of `system`, carries out its decisions, reports to its leader
/// what the node observes, and makes the decisions itself while the node is that leader.
final class ControlPlane {
    private static final long MICROS_PER_MILLI = 1_000;
    /// Silence after which a node that leaves is not waited for: far longer than a restart.
    private static final long GONE_NANOS = 60_000_000_000L;

    private final ProcessId self;
    private final NodeSetup setup;
    private final NodeEnv env;
    private final Rules rules;
    private final Replicas replicas;
    private final SystemPartition system;
    private final Membership membership;
    private final ControlLoop loop;
    private final ReportSender sender;
    private final Reporter reporter;
    private final TableRequests tables;
    private final MemberRequests members;
    private final UserRequests users;
    private final LibraryRequests libraries;
    private final MetadataReach reach;
    private final Marks marks;
    private final LossSurvey losses;
    private final DiscardSurvey discards;
    private final LossInquiry lossInquiry;
    private final FigureSurvey figures;
    private final ControlLoop.Messenger messenger;
    private final Retirees retirees;
    private final Health health;
    /// Partitions whose leaders here were asked to hand over, and are not ready yet.
    private final SortedSet<PartitionId> leaving = new TreeSet<>();

    /// True if a leader elsewhere has reported to be ready to hand over, and no decision was made since.
    private boolean isDecisionDue;

    /// True if this process led `system` at the end of the last turn.
    private boolean wasServing;

    private boolean hasBegun;

    /// Index of the metadata since which the members are known to be unchanged.
    private long membersIndex;
    /// Nodes that are to leave and do not answer, each with the time since when.
    private final Map<NodeId, Long> silentSince = new TreeMap<>();
    private OptionalLong skewMicros = OptionalLong.empty();
    private final long beganNanos;

    ControlPlane(
            NodeSetup setup,
            NodeEnv env,
            Rules rules,
            Replicas replicas,
            SystemPartition system,
            ControlLoop.Messenger messenger,
            io.quorate.core.membership.MembershipEnv membershipEnv,
            RandomGenerator random) {
        this.self = setup.newcomer().process();
        this.setup = setup;
        this.env = env;
        this.rules = rules;
        this.replicas = replicas;
        this.system = system;
        this.messenger = messenger;
        membership = new Membership(
                self.node(), self.start(), membershipEnv, setup.config().membership(), rules);
        health = new Health(self.node(), env, system, replicas, membership, messenger, this::propose, this::isAlive);
        loop = new ControlLoop(
                setup.config(),
                rules,
                system,
                messenger,
                this::level,
                () -> health.repairAfter().toNanos());
        sender = new ReportSender(self.start());
        reporter = new Reporter(setup.config());
        losses = new LossSurvey(self, env, replicas, system::metadata, messenger::send);
        discards = new DiscardSurvey(self, env, replicas, system::metadata, messenger::send);
        lossInquiry = new LossInquiry(env, replicas, system::metadata, messenger::send);
        figures = new FigureSurvey(self, env, replicas, system::metadata, this::isAlive, messenger::send);
        reach = new MetadataReach(system::metadata, this::isHeard, messenger::send);
        tables = new TableRequests(
                system::metadata, this::isAlive, reach, this::propose, losses, discards, figures, random, env);
        members = new MemberRequests(system::metadata, this::isAlive, this::propose, env);
        users = new UserRequests(
                self.node(), system::metadata, reach, this::isHeard, this::propose, random, env, rules);
        libraries = new LibraryRequests(new LibrarySide(), reach, random, env, rules);
        marks = new Marks(self, env, replicas, messenger::send);
        retirees = new Retirees(env, replicas, system::hasAllUntil);
        replicas.reachedIf(this::isAlive);
        replicas.goneIf(this::isGone);
        replicas.timed(setup.config().quorum(), this::skewMillis);
        beganNanos = env.monotonicNanos();
    }

    /// Puts the recovered metadata into effect, and starts the timers.
    void begin() {
        hasBegun = true;
        system.founding().ifPresent(formed -> meet(founders(formed)));
        carryOut(Metadata.EMPTY, system.metadata());
        env.scheduleTick(setup.config().membership().tickInterval().toNanos(), this::tickMembership);
        env.scheduleTick(setup.config().controlInterval().toNanos(), this::tick);
    }

    TableRequests tables() {
        return tables;
    }

    /// Requests of clients about the cluster's members.
    MemberRequests members() {
        return members;
    }

    UserRequests users() {
        return users;
    }

    LibraryRequests libraries() {
        return libraries;
    }

    private final class LibrarySide implements LibraryRequests.Cluster {
        @Override
        public Metadata metadata() {
            return system.metadata();
        }

        @Override
        public boolean confirms(long nanos) {
            if (system.hasAllUntil(nanos)) return true;
            marks.hurry();
            marks.tick();
            return false;
        }

        @Override
        public boolean hearsAll() {
            return system.metadata().members().present().stream()
                    .allMatch(node -> node.equals(self.node()) || isHeard(node));
        }

        @Override
        public void propose(Change change) {
            ControlPlane.this.propose(change);
        }
    }

    /// See [Node#knowsUsers].
    boolean knowsUsers(boolean hadUsers) {
        UserList known = system.metadata().users();
        // A new node reads the log from its start, and has seen all earlier users when it finds its own arrival.
        if (!hadUsers && !known.isUsed())
            return system.metadata().members().find(self.node()).isPresent();
        if (known.version() > 0 && system.hasAllUntil(beganNanos)) return true;
        marks.hurry();
        return false;
    }

    /// See [Node#whyNotCaughtUp].
    Optional<String> whyNotCaughtUp(Predicate<NodeId> isInTouch) {
        Optional<String> why = new CatchUp(self, replicas, system, membership, isInTouch).lack(env.monotonicNanos());
        if (why.isPresent()) marks.hurry();
        return why;
    }

    /// See [Node#beginStop].
    void beginStop() {
        sender.beginStop();
        report();
    }

    Membership membership() {
        return membership;
    }

    /// See [Node#hasFoundCluster].
    boolean hasFoundCluster(boolean hearsMajority) {
        return system.metadata().members().isRunning(self) && hearsMajority
                || !rules.hold(Rule.LOST_NODE_LOOKS_BY_NAME);
    }

    Health health() {
        return health;
    }

    private int level(NodeId node) {
        return node.equals(self.node()) ? FeatureLevel.NEWEST : env.level(node);
    }

    boolean isAlive(NodeId node) {
        return node.equals(self.node())
                || membership.verdict(node).filter(Verdict::isAlive).isPresent();
    }

    private boolean isHeard(NodeId node) {
        return membership
                .verdict(node)
                .filter(verdict -> verdict.sight() == Sight.HEARD)
                .isPresent();
    }

    private static SortedSet<NodeId> founders(Change.Formed formed) {
        SortedSet<NodeId> founders = new TreeSet<>();
        for (Newcomer founder : formed.founders())
            founders.add(founder.process().node());
        return founders;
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

    private void tick() {
        measureDistances();
        introduce();
        retirees.tick(system.metadata().placements());
        dismiss();
        watchLeaving();
        skewMicros = membership.skewMicros(setup.config().quorum().skewMax().toMillis() * MICROS_PER_MILLI);
        report();
        tellDone();
        tables.tick();
        members.tick();
        users.queue().advance();
        libraries.queue().advance();
        marks.tick();
        lossInquiry.tick();
        decide();
        env.scheduleTick(setup.config().controlInterval().toNanos(), this::tick);
    }

    private void decide() {
        loop.decide(
                env.monotonicNanos(),
                nodes(verdict -> !verdict.isAlive()),
                nodes(verdict -> membership.hasEnded(verdict.node())),
                nodes(verdict -> verdict.sight() != Sight.HEARD));
        replicas.touch(PartitionId.SYSTEM.code());
    }

    /// Requests wait while a leader hands over, so its readiness is reported at once, and acted on at once.
    void turnEnded() {
        if (leaving.removeIf(partition -> !isLeaving(partition))) report();
        marks.turnEnded();
        // A new controller decides at once: the former controller's node may have led other partitions.
        isDecisionDue |= system.isServing() && !wasServing;
        wasServing = system.isServing();
        if (!isDecisionDue || !system.isSettled()) return;
        isDecisionDue = false;
        decide();
    }

    /// The failure detector has changed a verdict. The end of a process is acted on at once.
    void changed(Verdict verdict) {
        if (!membership.hasEnded(verdict.node())) return;
        system.ended(verdict.node());
        isDecisionDue = true;
        replicas.endTurnSoon();
    }

    /// True while a leader on this node may still be preparing to hand over.
    private boolean isLeaving(PartitionId partition) {
        HostedReplica hosted = replicas.replica(partition.code());
        return hosted != null
                && hosted.replica().reign() != null
                && hosted.successor().isEmpty();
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
        if (known.isEmpty()) propose(health.arrival(setup.newcomer()));
        else if (known.get().start() < self.start()) propose(new Change.Started(setup.newcomer()));
    }

    private void report() {
        Optional<NodeId> controller = system.leader();
        if (controller.isEmpty()) return;
        var reports = reporter.reports(env.monotonicNanos(), system.metadata().index(), ledHere());
        sender.next(controller.get(), system.epoch(), reports)
                .ifPresent(reported -> messenger.send(controller.get(), reported));
    }

    private Map<PartitionId, HostedReplica> ledHere() {
        Map<PartitionId, HostedReplica> led = new TreeMap<>();
        replicas.forEachReplica((partition, number) -> {
            if (partition != system && partition.replica().reign() != null) led.put(PartitionId.of(number), partition);
        });
        return led;
    }

    private void tellDone() {
        if (system.leader().isEmpty()) return; // proposed again later, and only to a leader that can act on it
        for (Hosted partition : replicas.partitions().values()) partition.done().forEach(this::propose);
    }

    /// Proposes a change to the leader of `system`; if that is unknown, to all known nodes.
    void propose(Change change) {
        List<NodeId> asked = system.leader().map(List::of).orElseGet(this::everyoneKnown);
        for (NodeId node : asked)
            messenger.send(
                    node, ControlMessage.Proposed.of(change, system.metadata().index()));
    }

    private List<NodeId> everyoneKnown() {
        SortedSet<NodeId> known = new TreeSet<>(setup.contacts());
        known.addAll(system.voters());
        known.remove(self.node());
        return List.copyOf(known);
    }

    // ---- Messages ----

    void receive(NodeId from, MembershipMessage message) {
        membership.receive(from, message);
    }

    void receive(NodeId from, ControlMessage message) {
        switch (message) {
            case ControlMessage.Proposed proposed -> proposed(proposed);
            case ControlMessage.Reported reported -> {
                loop.report(from, reported);
                isDecisionDue |= reported.reports().values().stream()
                        .anyMatch(report -> report.successor().isPresent());
                replicas.endTurnSoon();
            }
            case ControlMessage.Noted noted -> sender.noted(noted);
            case ControlMessage.Delayed(long nanos) -> loop.delayed(from, nanos);
            case ControlMessage.MarksAsked question -> marks.asked(from, question);
            case ControlMessage.MarksTold told -> {
                marks.told(from, told);
                if (system.leader().filter(from::equals).isPresent())
                    libraries.queue().advance();
            }
            case ControlMessage.LossesAsked question -> losses.asked(from, question);
            case ControlMessage.LossesTold told -> losses.told(from, told);
            case ControlMessage.DiscardsAsked question -> discards.asked(from, question);
            case ControlMessage.DiscardsTold told -> discards.told(from, told);
            case ControlMessage.EntriesSought question -> lossInquiry.sought(from, question);
            case ControlMessage.EntriesJudged answer -> lossInquiry.judged(answer);
            case ControlMessage.FiguresAsked question -> figures.asked(from, question);
            case ControlMessage.FiguresTold told -> figures.told(from, told);
            case ControlMessage.MetadataAwaited question -> reach.asked(from, question);
            case ControlMessage.MetadataKnown told -> {
                reach.told(from, told);
                tables.changed();
                users.queue().reached();
                libraries.queue().reached();
            }
            case ControlMessage.HandOver(PartitionId partition, long epoch, NodeId successor) -> {
                HostedReplica hosted = replicas.replica(partition.code());
                if (hosted == null || !isLedHere(hosted, epoch)) return;
                hosted.handOver(successor);
                leaving.add(partition);
            }
        }
    }

    private static boolean isLedHere(HostedReplica hosted, long epoch) {
        var reign = hosted.replica().reign();
        return reign != null && reign.epoch() == epoch;
    }

    /// See [ControlLoop#checkLearners].
    void checkLearners(Predicate<Change.LearnerAdded> check) {
        loop.checkLearners(check);
    }

    private void proposed(ControlMessage.Proposed proposed) {
        if (system.isServing()) {
            // A change is proposed again until it is seen to be made, so one that the metadata refuses need not be
            // logged.
            boolean isAllowed = loop.isRead(proposed.change(), system.metadata(), node -> !isAlive(node))
                    && proposed.seen().orElse(membersIndex) >= membersIndex
                    && isDue(proposed.change())
                    && system.metadata().apply(proposed.change(), rules) instanceof Metadata.Outcome.Changed;
            // All partitions close at the same time, and these changes do not conflict.
            boolean isInLine = system.isSettled() || proposed.change() instanceof Change.TableClosed;
            if (isAllowed && isInLine) system.append(proposed.change());
        } else if (!proposed.isPassedOn()) {
            system.leader()
                    .filter(leader -> !leader.equals(self.node()))
                    .ifPresent(leader -> messenger.send(leader, proposed.passedOn()));
        }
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

    /// Carries out the difference between two versions of the metadata.
    void carryOut(Metadata before, Metadata after) {
        if (!hasBegun) return; // the recovered metadata is carried out as a whole
        if (after.index() != before.index() + 1 || !before.members().equals(after.members())) {
            membersIndex = after.index();
        }
        if (before.level() != after.level() || !before.members().equals(after.members())) measureDistances();
        loop.changed(before, after);
        reach.changed();
        tables.changed();
        members.changed();
        users.queue().advance();
        libraries.changed();
        if (!before.members().equals(after.members())) meet(after.members().present());
        seat(before, after);
        if (before.index() > 0 && after.index() != before.index() + 1) doubtLearners(before, after);
        if (before.placements().equals(after.placements())) return;
        retirees.dropEnded(after.placements());
        after.placements().forEach((id, state) -> {
            boolean isNews = before.placements().find(id).filter(state::equals).isEmpty();
            if (isNews) assign(id, state);
        });
    }

    /// Tells the leaders here to treat their learners as having come back. Changes are unknown between the two versions
    /// of the metadata, and may have given a learner up and added it again.
    private void doubtLearners(Metadata before, Metadata after) {
        if (!rules.hold(Rule.SKIPPED_METADATA_DOUBTS_LEARNER)) return;
        after.placements().forEach((id, state) -> {
            boolean isLedHere = state.leader().filter(self::equals).isPresent();
            boolean isSameEpoch = before.placements()
                    .find(id)
                    .filter(former -> former.epoch() == state.epoch())
                    .isPresent();
            if (!isLedHere || !isSameEpoch || state.nonVoters().isEmpty()) return;
            replicas.assign(
                    id.code(),
                    new Assignment(state.epoch(), self, state.current().nodes(), List.of()));
            assign(id, state);
        });
    }

    // ---- Partitions without leaders ----

    /// Notes since when nodes are silent that are to leave.
    private void watchLeaving() {
        for (Member member : system.metadata().members().byId().values()) {
            // No operator has given a damaged node up, so the controller decides whether its rows are needed.
            boolean isAwaited = member.is(Member.State.MEMBER) || member.condition() == Condition.DAMAGED;
            if (isAwaited || isAlive(member.id())) silentSince.remove(member.id());
            else silentSince.putIfAbsent(member.id(), env.monotonicNanos());
        }
    }

    /// True if a node is not waited for: it was removed, or is to leave and has been silent for long.
    private boolean isGone(NodeId node) {
        long now = env.monotonicNanos();
        return now - silentSince.getOrDefault(node, now) > GONE_NANOS
                || system.metadata()
                        .members()
                        .find(node)
                        .filter(member -> member.is(Member.State.REMOVED))
                        .isPresent();
    }

    /// How far this node's clock is off, milliseconds, positive if it is ahead; empty if it is right.
    OptionalLong skewMillis() {
        return skewMicros.isEmpty() ? skewMicros : OptionalLong.of(skewMicros.getAsLong() / MICROS_PER_MILLI);
    }

    private void seat(Metadata before, Metadata after) {
        if (before.leaderless().equals(after.leaderless())) return;
        after.leaderless().forEach((id, seating) -> {
            boolean isNews =
                    before.leaderless().find(id).filter(seating::equals).isEmpty();
            if (!isNews || seating.keptBy(self.node()).isEmpty()) return;
            if (replicas.host(id.code()) instanceof LeaderlessCopy copy) copy.seated(seating);
        });
        dismiss();
    }

    /// Drops this node's copies of partitions in whose sets it no longer is, and of those that have ended.
    ///
    /// After a start, the metadata may be older than a copy that this node was given since.
    private void dismiss() {
        LeaderlessPlacements leaderless = system.metadata().leaderless();
        List<Integer> gone = new ArrayList<>();
        replicas.partitions().forEach((code, hosted) -> {
            PartitionId id = PartitionId.of(code);
            if (!(hosted instanceof LeaderlessCopy copy)) return;
            if (leaderless.find(id).flatMap(its -> its.keptBy(self.node())).isPresent()) return;
            if (!leaderless.hasEnded(id) && !system.hasAllUntil(beganNanos)) return;
            copy.dismiss();
            if (leaderless.hasEnded(id) && copy.isEnded()) gone.add(code);
        });
        gone.forEach(replicas::forget);
    }

    private void meet(SortedSet<NodeId> members) {
        membership.setMembers(members);
        membership.setSpares(system.metadata().members().dispensable());
        system.setLearners(List.copyOf(members));
    }

    private void assign(PartitionId id, PartitionState state) {
        if (state.leader().isEmpty()) return;
        if (!state.involves(self.node())) {
            retirees.leave(id, state.epoch());
            return;
        }
        retirees.stay(id);
        List<NodeId> voters =
                rules.hold(Rule.FOLLOWER_HAS_NO_VOTE) ? state.current().nodes() : state.copies();
        ProcessId leader = state.leader().get();
        replicas.assign(id.code(), new Assignment(state.epoch(), leader, voters, state.nonVoters()));
    }
}
