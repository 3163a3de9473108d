package io.quorate.core.node;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Condition;
import io.quorate.core.control.metadata.LeaderlessPlacements;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.UserList;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.log.Assignment;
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
import io.quorate.core.node.diagnostics.SurveyPorts;
import io.quorate.core.node.host.Hosted;
import io.quorate.core.node.host.HostedReplica;
import io.quorate.core.node.host.LeaderlessCopy;
import io.quorate.core.node.host.Replicas;
import io.quorate.core.node.host.Retirees;
import io.quorate.core.node.metadata.ControlLoop;
import io.quorate.core.node.metadata.NodeSetup;
import io.quorate.core.node.metadata.ReportSender;
import io.quorate.core.node.metadata.Reporter;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.node.transport.NodeEnv;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// A shard's part in the control plane: carries out the decisions about its partitions, reports on them to the
/// controller, and asks for changes on behalf of its clients. The [Steward] has the part of the node as a whole.
final class ControlPlane {
    /// Silence after which a node that leaves is not waited for: far longer than a restart.
    private static final long GONE_NANOS = 60_000_000_000L;

    private final ProcessId self;
    private final NodeSetup setup;
    private final NodeEnv env;
    private final Rules rules;
    private final Replicas replicas;
    private final Supplier<ClusterSight> sight;
    private final LocalShards shards;
    private final ReportSender sender;
    private final Reporter reporter;
    private final CatchUp.Patience patience = new CatchUp.Patience();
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
    /// Partitions whose leaders here were asked to hand over, and are not ready yet.
    private final SortedSet<PartitionId> leaving = new TreeSet<>();

    /// Nodes that are to leave and do not answer, each with the time since when.
    private final Map<NodeId, Long> silentSince = new TreeMap<>();
    private final long beganNanos;

    ControlPlane(
            NodeSetup setup,
            NodeEnv env,
            Rules rules,
            Replicas replicas,
            Supplier<ClusterSight> sight,
            LocalShards shards,
            ControlLoop.Messenger messenger,
            RandomGenerator random) {
        this.self = setup.newcomer().process();
        this.setup = setup;
        this.env = env;
        this.rules = rules;
        this.replicas = replicas;
        this.sight = sight;
        this.shards = shards;
        this.messenger = messenger;
        sender = new ReportSender(self.start());
        reporter = new Reporter(setup.config());
        var surveyPorts = new SurveyPorts(self, env, replicas, this::metadata, messenger::send);
        losses = new LossSurvey(surveyPorts);
        discards = new DiscardSurvey(surveyPorts);
        lossInquiry = new LossInquiry(env, replicas, this::metadata, messenger::send);
        figures = new FigureSurvey(surveyPorts, this::isAlive);
        reach = new MetadataReach(replicas.shard(), this::metadata, this::isHeard, messenger::send, rules);
        tables = new TableRequests(
                this::metadata, this::isAlive, reach, this::propose, losses, discards, figures, random, env);
        members = new MemberRequests(this::metadata, this::isAlive, this::propose, env);
        users = new UserRequests(self.node(), this::metadata, reach, this::isHeard, this::propose, random, env, rules);
        libraries = new LibraryRequests(new LibrarySide(), reach, random, env, rules);
        marks = new Marks(self, env, replicas, messenger::send);
        retirees = new Retirees(env, replicas, nanos -> sight.get().hasAllUntil(nanos));
        replicas.reachedIf(this::isAlive);
        replicas.goneIf(this::isGone);
        replicas.timed(setup.config().quorum(), () -> sight.get().skewMillis());
        beganNanos = env.monotonicNanos();
    }

    private Metadata metadata() {
        return sight.get().metadata();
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
            return ControlPlane.this.metadata();
        }

        @Override
        public boolean confirms(long nanos) {
            if (sight.get().hasAllUntil(nanos)) return true;
            hurryMetadata();
            if (replicas.shard().isFirst()) marks.tick();
            return false;
        }

        @Override
        public void propose(Change change) {
            ControlPlane.this.propose(change);
        }
    }

    /// See [Node#knowsUsers].
    boolean knowsUsers(boolean needsMajority) {
        UserList known = metadata().users();
        // A new node reads the log from its start, and has seen all earlier users when it finds its own arrival.
        boolean isMember = metadata().members().find(self.node()).isPresent();
        if (!needsMajority && !known.isUsed()) return isMember;
        if ((known.isUsed() ? known.version() > 0 : isMember) && sight.get().hasAllUntil(beganNanos)) return true;
        hurryMetadata();
        return false;
    }

    /// Has the first shard ask soon how new the node's metadata are.
    void hurryMetadata() {
        if (replicas.shard().isFirst()) marks.hurry();
        else shards.post(ShardId.FIRST, Node::hurryMetadata);
    }

    /// The metadata are known to be newer than before.
    void metadataConfirmed() {
        libraries.queue().advance();
    }

    /// See [Node#whyNotCaughtUp].
    Optional<String> whyNotCaughtUp(Predicate<NodeId> isReached) {
        Optional<String> why = new CatchUp(self, replicas, sight.get(), isReached, patience).lack(env.monotonicNanos());
        if (why.isPresent()) marks.hurry();
        return why;
    }

    /// See [Node#beginStop].
    void beginStop() {
        sender.beginStop();
        report();
    }

    boolean isAlive(NodeId node) {
        return node.equals(self.node())
                || sight.get().verdict(node).filter(Verdict::isAlive).isPresent();
    }

    private boolean isHeard(NodeId node) {
        return sight.get()
                .verdict(node)
                .filter(verdict -> verdict.sight() == Sight.HEARD)
                .isPresent();
    }

    // ---- Timers ----

    void tick() {
        retirees.tick(metadata().placements());
        dismiss();
        watchLeaving();

        report();
        tellDone();
        tables.tick();
        members.tick();
        users.queue().advance();
        libraries.queue().advance();
        marks.tick();
        lossInquiry.tick();
    }

    /// Requests wait while a leader hands over, so its readiness is reported at once.
    void turnEnded() {
        if (leaving.removeIf(partition -> !isLeaving(partition))) report();
        marks.turnEnded();
    }

    /// True while a leader on this node may still be preparing to hand over.
    private boolean isLeaving(PartitionId partition) {
        HostedReplica hosted = replicas.replica(partition.code());
        return hosted != null
                && hosted.replica().reign() != null
                && hosted.successor().isEmpty();
    }

    private void report() {
        Optional<NodeId> controller = sight.get().controller();
        if (controller.isEmpty()) return;
        var reports = reporter.reports(env.monotonicNanos(), metadata().index(), ledHere());
        sender.next(controller.get(), sight.get().controllerEpoch(), reports)
                .ifPresent(reported -> messenger.send(ShardId.first(controller.get()), reported));
    }

    private Map<PartitionId, HostedReplica> ledHere() {
        Map<PartitionId, HostedReplica> led = new TreeMap<>();
        replicas.forEachReplica((partition, number) -> {
            if (number != PartitionId.SYSTEM.code() && partition.replica().reign() != null)
                led.put(PartitionId.of(number), partition);
        });
        return led;
    }

    private void tellDone() {
        if (sight.get().controller().isEmpty()) return; // proposed again later, and only to a leader that can act on it
        for (Hosted partition : replicas.partitions().values()) partition.done().forEach(this::propose);
    }

    /// Proposes a change to the leader of `system`; if that is unknown, to all known nodes.
    void propose(Change change) {
        List<NodeId> asked = sight.get().controller().map(List::of).orElseGet(this::everyoneKnown);
        for (NodeId node : asked)
            messenger.send(
                    ShardId.first(node),
                    ControlMessage.Proposed.of(change, metadata().index()));
    }

    private List<NodeId> everyoneKnown() {
        SortedSet<NodeId> known = new TreeSet<>(setup.contacts());
        known.addAll(sight.get().voters());
        known.remove(self.node());
        return List.copyOf(known);
    }

    // ---- Messages ----

    void receive(ShardId from, ControlMessage message) {
        switch (message) {
            case ControlMessage.Proposed _, ControlMessage.Reported _, ControlMessage.Delayed _ -> {} // the steward's

            case ControlMessage.Noted noted -> sender.noted(noted);

            case ControlMessage.MarksAsked question -> marks.asked(from, question);
            case ControlMessage.MarksTold told -> {
                marks.told(from, told);
                if (sight.get().controller().filter(from.node()::equals).isPresent()) metadataConfirmed();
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

    // ---- Decisions ----

    /// Carries out the difference between two versions of the metadata.
    void carryOut(Metadata before, Metadata after) {
        reach.changed();
        tables.changed();
        members.changed();
        users.queue().advance();
        libraries.changed();

        seat(before, after);
        if (before.index() > 0 && after.index() != before.index() + 1) doubtLearners(before, after);
        if (before.placements().equals(after.placements())) return;
        retirees.dropEnded(after.placements());
        after.placements().forEach((id, state) -> {
            boolean isNews = before.placements().find(id).filter(state::equals).isEmpty();
            if (isNews && isOwn(id, after)) assign(id, state);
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
            if (!isLedHere
                    || !isSameEpoch
                    || !isOwn(id, after)
                    || state.nonVoters().isEmpty()) return;
            replicas.assign(
                    id.code(),
                    new Assignment(state.epoch(), self, state.current().nodes(), List.of()));
            assign(id, state);
        });
    }

    // ---- Partitions without leaders ----

    /// Notes since when nodes are silent that are to leave.
    private void watchLeaving() {
        for (Member member : metadata().members().byId().values()) {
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
                || metadata()
                        .members()
                        .find(node)
                        .filter(member -> member.is(Member.State.REMOVED))
                        .isPresent();
    }

    private void seat(Metadata before, Metadata after) {
        if (before.leaderless().equals(after.leaderless())) return;
        after.leaderless().forEach((id, seating) -> {
            boolean isNews =
                    before.leaderless().find(id).filter(seating::equals).isEmpty();
            if (!isNews || !isOwn(id, after) || seating.keptBy(self.node()).isEmpty()) return;
            if (replicas.host(id.code()) instanceof LeaderlessCopy copy) copy.seated(seating);
        });
        dismiss();
    }

    /// Drops this node's copies of partitions in whose sets it no longer is, and of those that have ended.
    ///
    /// After a start, the metadata may be older than a copy that this node was given since.
    private void dismiss() {
        LeaderlessPlacements leaderless = metadata().leaderless();
        List<Integer> gone = new ArrayList<>();
        replicas.partitions().forEach((code, hosted) -> {
            PartitionId id = PartitionId.of(code);
            if (!(hosted instanceof LeaderlessCopy copy)) return;
            if (leaderless.find(id).flatMap(its -> its.keptBy(self.node())).isPresent()) return;
            if (!leaderless.hasEnded(id) && !sight.get().hasAllUntil(beganNanos)) return;
            copy.dismiss();
            if (leaderless.hasEnded(id) && copy.isEnded()) gone.add(code);
        });
        gone.forEach(replicas::forget);
    }

    private boolean isOwn(PartitionId id, Metadata metadata) {
        return metadata.shardOf(id) == replicas.shard().number();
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
