package io.quorate.core.control.controller;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.control.metadata.PartitionState;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.control.placement.StandIns;
import io.quorate.core.control.placement.Voters;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Fault;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.PlacementClass;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Makes the cluster's decisions: which node leads each partition, which replica moves next, which nodes join and
/// leave.
///
/// A controller exists while its process leads `system`. It is called repeatedly, and always decides from the current
/// metadata; it remembers only how far it trusts each node, and how long some conditions have lasted. It changes as
/// little as possible: a leader that serves stays, unless a better one has been steady for a while.
///
/// Not thread-safe. The cost of a decision grows with the number of partitions times their replicas.
public final class Controller {
    /// A node that is not fit hands over so many times as many leads at once: its clients suffer meanwhile.
    private static final int HURRY = 8;

    /// So many times as many partitions fill followers at once as change their sets: that takes no new epochs.
    private static final int FILLING_TIMES = 2;

    /// A long copy waits so many times the time of a takeover for its silent receiver. By default that is 30 s, for
    /// which the leader also keeps the receiver's backlog.
    private static final int SILENT_LEARNER_TIMES = 3;

    private final ControllerConfig config;
    private final Rules rules;
    private final long beginNanos;
    private final Trust trust;
    private final Reigns reigns = new Reigns();
    private final Laggards laggards = new Laggards();
    private final Preparations preparations = new Preparations();
    private final Disuse disuse = new Disuse();
    private final Conditions conditions;

    /// The ring of `ringMembers`, cached because these seldom change.
    private Ring ring = new Ring(List.of(), Partitioning.DEFAULT);

    private Members ringMembers = Members.NONE;

    /// @param nowNanos time at which the process began to lead `system`, by the clock that is passed to [#decide]
    public Controller(ControllerConfig config, Rules rules, long nowNanos) {
        this.config = config;
        this.rules = rules;
        beginNanos = nowNanos;
        this.trust = new Trust(config, nowNanos);
        conditions = new Conditions(config, trust, rules);
    }

    /// Makes the next decisions. Call it again once all changes of the last call were made or refused, and when
    /// something new was observed; about ten times a second is enough.
    ///
    /// @param nowNanos a monotonic clock
    /// @param metadata the committed metadata, including all changes of the last call
    public Decisions decide(long nowNanos, Metadata metadata, Observations seen) {
        return decide(nowNanos, metadata, seen, _ -> true);
    }

    /// As above, where disks may be full.
    ///
    /// @param hasRoom false if a new replica would fill its node's disk; it then keeps no other from being added
    public Decisions decide(
            long nowNanos, Metadata metadata, Observations seen, Predicate<Change.LearnerAdded> hasRoom) {
        trust.observe(nowNanos, metadata, seen);
        reigns.observe(nowNanos, metadata, seen, trust);
        laggards.observe(nowNanos, metadata, seen);
        disuse.observe(nowNanos, metadata);
        preparations.beginDecision();
        if (!metadata.members().equals(ringMembers)) {
            ring = new Ring(metadata.members().takingPart(), metadata.partitioning());
            ringMembers = metadata.members();
        }
        return new Round(nowNanos, metadata, seen).decisions(hasRoom);
    }

    /// Takes the place of a decision that is left out, because all nodes are alive and nothing has changed since the
    /// last one. A leader that served then has served until now.
    public void skip(long nowNanos) {
        reigns.observeSame(nowNanos);
        laggards.observeSame(nowNanos);
    }

    /// The next changes of the members' conditions, based on what the last decision has seen.
    ///
    /// @param delays the newest delay that each node has measured, in nanoseconds
    /// @param repairAfterNanos the silence after which a member is dead; 0 for never
    public List<Change> nextConditions(
            long nowNanos, Metadata metadata, Map<NodeId, Long> delays, long repairAfterNanos) {
        return conditions.next(nowNanos, metadata.members(), delays, repairAfterNanos);
    }

    /// The next change to the voters on the log of `system`, based on what the last decision has seen. The aim is
    /// up to five nodes in different regions and zones. It is an entry of that log itself, hence no [Change].
    ///
    /// @param current the set that is established there
    /// @return a set that differs by one node; empty if the current set is right
    public Optional<ReplicaSet> nextVoters(ReplicaSet current, Metadata metadata) {
        return Voters.next(current, metadata.members(), trust::isFailed, rules);
    }

    /// A decision, with the values that hold while it is made.
    private final class Round {
        private final long nowNanos;
        private final Metadata metadata;
        private final Observations seen;
        private final LeaderChoice choice;
        private final Failover failover;
        private final SetChange setChange;
        private final List<Change> changes = new ArrayList<>();
        private final List<Decisions.HandOver> handOvers = new ArrayList<>();

        /// Partitions that serve, and for which nothing was decided yet.
        private final SortedMap<PartitionId, PartitionReport> quiet = new TreeMap<>();

        /// The limits for this cluster's number of nodes.
        private final int changesMax;

        private final int handOversMax;

        /// The number of new replicas that each node sends or receives.
        private final Map<NodeId, Integer> copyCounts = new TreeMap<>();

        private int changingCount;

        /// Number of changing partitions that had all their replicas when this decision began.
        private int movingCount;

        private int leavingCount;
        private int followCount;

        private Round(long nowNanos, Metadata metadata, Observations seen) {
            this.nowNanos = nowNanos;
            this.metadata = metadata;
            this.seen = seen;
            int nodeCount = metadata.members().takingPart().size();
            changesMax = config.setChangesAmong(nodeCount);
            handOversMax = config.handOversAmong(nodeCount);
            choice = new LeaderChoice(metadata, trust);
            failover = new Failover(metadata, config, trust, reigns, laggards, choice, nowNanos);
            setChange = new SetChange(metadata, trust, choice, rules);
        }

        private Decisions decisions(Predicate<Change.LearnerAdded> hasRoom) {
            metadata.placements().forEach(this::keepServing);
            // A leader that is still taking over would not learn of a new follower.
            followCount =
                    (int) quiet.keySet().stream().filter(this::fillsFollower).count();
            quiet.keySet()
                    .forEach(partition -> follow(
                            partition,
                            state(partition),
                            added -> followCount < FILLING_TIMES * changesMax && hasRoom.test(added)));
            addMissing(hasRoom);
            // Removals come before additions; otherwise a full cluster would hold an extra copy of everything for a
            // long time.
            List.copyOf(quiet.keySet()).forEach(this::remove);
            for (PartitionId partition : byNeed())
                if (changingCount < changesMax) add(partition, config.setChangesMax(), hasRoom);
            if (mayHandOver()) quiet.keySet().forEach(this::handOver);
            membership();
            placements();
            leaderless();
            return new Decisions(changes, handOvers);
        }

        /// Partitions with too few replicas come first, the smallest sets before others. They do not wait for replicas
        /// that only change their places, which may take hours.
        private void addMissing(Predicate<Change.LearnerAdded> hasRoom) {
            List<PartitionId> lacking = quiet.keySet().stream()
                    .filter(this::lacksCopies)
                    .sorted(Comparator.comparingInt(partition ->
                            choice.living(state(partition).established()).size()))
                    .toList();
            for (PartitionId partition : lacking)
                if (changingCount - movingCount < changesMax) add(partition, 2 * config.setChangesMax(), hasRoom);
        }

        /// The quiet partitions, those with the fewest living replicas first.
        private List<PartitionId> byNeed() {
            List<PartitionId> all = new ArrayList<>(quiet.keySet());
            if (seen.suspected().isEmpty() || !rules.hold(Rule.FEWEST_COPIES_FIRST)) return all;
            all.sort(Comparator.comparingInt(
                    partition -> choice.living(state(partition).established()).size()));
            return all;
        }

        /// Finds a leader if there is none, and completes earlier steps.
        private void keepServing(PartitionId partition, PartitionState state) {
            if (state.hasLostMajority(metadata.members())) {
                failover.rebuild(partition, placement(partition), state, preference(partition))
                        .ifPresent(changes::add);
                return;
            }
            if (state.isChanging()) changingCount++;
            state.learner().ifPresent(learner -> countCopy(state.leader().map(ProcessId::node), learner));
            if (state.isChanging() && !lacksCopies(partition)) movingCount++;
            if (failover.isNeeded(partition, state) || rules.strikes(Fault.NEEDLESS_FAILOVER)) {
                failover.next(
                                partition,
                                placement(partition),
                                state,
                                preference(partition),
                                seen.of(partition, state.epoch()))
                        .ifPresent(changes::add);
                return;
            }
            Optional<PartitionReport> report = seen.of(partition, state.epoch());
            if (report.isEmpty()) return;
            Optional<Change> next = setChange
                    .continued(partition, state, report.get(), wanted(partition))
                    .filter(_ -> !waitsForLearner(partition, state))
                    .filter(change -> isPrepared(partition, state, report.get(), change))
                    .or(() -> successor(partition, state, report.get()));
            if (next.isPresent()) changes.add(next.get());
            else if (report.get().isServing()) quiet.put(partition, report.get());
        }

        private boolean waitsForLearner(PartitionId partition, PartitionState state) {
            return state.learner()
                    .filter(node ->
                            isAwaited(partition, node) && wanted(partition).contains(node))
                    .isPresent();
        }

        /// True for a learner that has fallen silent during a long copy. A dropped learner deletes what it has, so a
        /// node that pauses now and then would never get a large partition.
        private boolean isAwaited(PartitionId partition, NodeId node) {
            long patienceNanos = SILENT_LEARNER_TIMES * config.takeOverNanos();
            return state(partition).learner().filter(node::equals).isPresent()
                    && metadata.members().isPresent(node)
                    && !choice.isLiving(node)
                    && (laggards.isBehind(partition, node, config.takeOverNanos()) || mayHaveMissed(node))
                    && trust.silentNanos(node) < patienceNanos
                    && !laggards.isOftenSilent(partition, node, patienceNanos);
        }

        /// True while this controller is too new to know the age of a copy. The node that pauses may be its
        /// predecessor.
        private boolean mayHaveMissed(NodeId learner) {
            return nowNanos - beginNanos < config.takeOverNanos()
                    && !seen.ended().contains(learner);
        }

        /// True if the leader can take the change without affecting requests. If it is not ready for another
        /// epoch yet, asks it to prepare.
        private boolean isPrepared(PartitionId partition, PartitionState state, PartitionReport report, Change change) {
            NodeId leader = state.leader().orElseThrow().node();
            boolean isReady = report.successor().filter(leader::equals).isPresent();
            if (!(change instanceof Change.EpochGiven) || isReady || preparations.ask(partition, nowNanos)) return true;
            handOvers.add(new Decisions.HandOver(partition, state.epoch(), leader));
            return false;
        }

        /// Names the successor that the leader has prepared. If the leader has prepared itself, the next
        /// replica set names it.
        private Optional<Change> successor(PartitionId partition, PartitionState state, PartitionReport report) {
            return report.successor()
                    .filter(node -> !node.equals(state.leader().orElseThrow().node()))
                    .filter(node -> state.current().contains(node) && choice.isLiving(node))
                    .flatMap(metadata.members()::find)
                    .map(to -> new Change.EpochGiven(partition, state.epoch() + 1, to.process(), state.current()));
        }

        private boolean fillsFollower(PartitionId partition) {
            List<NodeId> followers = state(partition).followers();
            return !followers.isEmpty()
                    && !report(partition).caughtUp().containsAll(choice.living(ReplicaSet.of(followers)));
        }

        private void follow(PartitionId partition, PartitionState state, Predicate<Change.LearnerAdded> hasRoom) {
            Placement placement = placement(partition);
            boolean isFollowed = !state.followers().isEmpty() || ring.hasFollowers(placement.of());
            if (!isFollowed || changes.size() >= HURRY * changesMax) return;
            setChange
                    .following(
                            partition, state, ring.followers(placement, partition.number()), wanted(partition), hasRoom)
                    .ifPresent(change -> {
                        changes.add(change);
                        followCount++;
                    });
        }

        private void remove(PartitionId partition) {
            if (changingCount >= changesMax) return;
            begin(partition, setChange.removal(partition, state(partition), report(partition), wanted(partition)));
        }

        /// @param copiesMax the copies from which on a node takes part in no further one
        private void add(PartitionId partition, int copiesMax, Predicate<Change.LearnerAdded> hasRoom) {
            PartitionState state = state(partition);
            NodeId leader = state.leader().orElseThrow().node();
            Optional<Change.LearnerAdded> due = setChange
                    .addition(partition, state, report(partition), wanted(partition))
                    .filter(its -> copiesOf(its.node()) < copiesMax);
            Optional<NodeId> sender = due.flatMap(_ -> otherSender(partition, state, leader));
            if (sender.isPresent()) {
                handOvers.add(new Decisions.HandOver(partition, state.epoch(), sender.get()));
                countCopy(sender, due.orElseThrow().node());
                leavingCount++;
                quiet.remove(partition);
                return;
            }

            Optional<Change.LearnerAdded> added = due.filter(its -> copiesOf(leader) < copiesMax && hasRoom.test(its));
            added.ifPresent(its -> countCopy(Optional.of(leader), its.node()));
            begin(partition, added);
        }

        /// A replica that should lead during a repair, because it has fewer copies to send than the leader.
        /// In a large cluster a dead node has shared its partitions with few others, and those led by one of
        /// them would wait in line. The lead returns once the set is complete.
        private Optional<NodeId> otherSender(PartitionId partition, PartitionState state, NodeId leader) {
            if (!sharesSending(state) || !mayHandOver() || leavingCount >= HURRY * handOversMax)
                return Optional.empty();
            return choice.living(state.current()).stream()
                    .filter(node -> copiesOf(node) < copiesOf(leader) && choice.isFit(node) && trust.isProven(node))
                    .filter(node -> report(partition).caughtUp().contains(node)
                            && wanted(partition).contains(node))
                    .filter(node -> regionOf(node).equals(regionOf(leader)))
                    .min(Comparator.comparingInt(this::copiesOf));
        }

        /// True in a large cluster while a replica is silent: the lead then is with whichever replica can send.
        private boolean sharesSending(PartitionState state) {
            return changesMax > config.setChangesMax()
                    && choice.living(state.current()).size() < state.current().size();
        }

        /// A node that stops may be the controller, whose end would leave requests parked in a hand-over.
        private boolean mayHandOver() {
            return seen.suspected().containsAll(seen.stopping());
        }

        private String regionOf(NodeId node) {
            return metadata.members().find(node).orElseThrow().description().region();
        }

        private int copiesOf(NodeId node) {
            return copyCounts.getOrDefault(node, 0);
        }

        private void countCopy(Optional<NodeId> sender, NodeId learner) {
            copyCounts.merge(learner, 1, Integer::sum);
            sender.ifPresent(node -> copyCounts.merge(node, 1, Integer::sum));
        }

        private void begin(PartitionId partition, Optional<? extends Change> change) {
            if (change.isEmpty()) return;
            if (isPrepared(partition, state(partition), report(partition), change.get())) changes.add(change.get());
            changingCount++;
            quiet.remove(partition);
        }

        private void handOver(PartitionId partition) {
            PartitionState state = state(partition);
            NodeId leader = state.leader().orElseThrow().node();
            boolean isFit = choice.isFit(leader) || !rules.hold(Rule.UNFIT_NODE_HANDS_OVER);
            if (leavingCount >= handOversMax * (isFit ? 1 : HURRY) || state.isChanging()) return;
            boolean stays = wanted(partition).contains(leader);
            if (stays && isFit && sharesSending(state)) return;
            (stays && isFit ? better(partition, state, leader) : other(partition, state))
                    .filter(node -> !node.equals(leader) && (!stays || choice.isFit(node)))
                    .ifPresent(node -> {
                        handOvers.add(new Decisions.HandOver(partition, state.epoch(), node));
                        leavingCount++;
                    });
        }

        /// The first proven node that the preference list names before the leader.
        private Optional<NodeId> better(PartitionId partition, PartitionState state, NodeId leader) {
            return preference(partition).stream()
                    .takeWhile(node -> !node.equals(leader))
                    .filter(node -> state.current().contains(node) && trust.isProven(node) && choice.isFit(node))
                    .findFirst()
                    .filter(node -> report(partition).caughtUp().contains(node))
                    .filter(node -> choice.hasRoom(placement(partition), node)
                            || placement(partition)
                                    .spans()
                                    .shares()
                                    .get(partition.number())
                                    .pins()
                                    .contains(node));
        }

        /// Another replica that will stay, because the leader will not, or is not fit.
        private Optional<NodeId> other(PartitionId partition, PartitionState state) {
            List<NodeId> staying = wanted(partition).stream()
                    .filter(state.current()::contains)
                    .filter(node -> report(partition).caughtUp().contains(node))
                    .toList();
            return choice.choose(placement(partition), staying, preference(partition))
                    .map(ProcessId::node);
        }

        private void membership() {
            for (Member member : metadata.members().byId().values()) {
                NodeId id = member.id();
                if (!member.is(Member.State.LEAVING) || metadata.isInvolved(id)) continue;
                boolean mayHandOver =
                        metadata.leaderless().await(id) && trust.silentNanos(id) < config.calmAfterNanos();
                if (!mayHandOver) changes.add(new Change.Removed(id));
            }
        }

        /// Adds partitions for each class that a table needs, and drops those of classes that no table has
        /// needed for long. Needless partitions without a majority go at once: `DBSIZE` would wait for them.
        /// Partitions with the events of a feed stay, since their majority may return.
        private void placements() {
            for (PlacementClass needed : metadata.tables().placementsDue()) {
                if (metadata.placements().of(needed).isEmpty()) add(needed);
            }
            for (Placement placement : metadata.placements().byId().values()) {
                if (metadata.tables().feeds().keep(placement.id())) continue;
                long unusedNanos = disuse.nanos(placement.id(), nowNanos);
                boolean isStuck = unusedNanos > 0
                        && !placement.partitions().stream().allMatch(its -> choice.hasLivingMajority(its.current()));
                // Ranges without events are never used again.
                long keptNanos = placement.of().isRanged() ? config.takeOverNanos() : config.steadyAfterNanos();
                if (isStuck || unusedNanos >= keptNanos) changes.add(new Change.PlacementDropped(placement.id()));
            }
        }

        /// Adds a placement once all its partitions can serve. The buckets of a range table get their leaders in turn,
        /// because each bucket takes an equal part of the writes.
        private void add(PlacementClass needed) {
            List<NodeId> members = metadata.members().inTurns().stream()
                    .filter(choice::isLiving)
                    .toList();
            if (members.isEmpty()
                    || needed.isRanged() && changes.stream().anyMatch(Change.PlacementAdded.class::isInstance)) return;
            int id = metadata.placements().nextId(needed);
            int count = Placement.bornCount(needed, metadata.placements().initial(metadata.partitioning()));
            var anywhere = PartitionState.born(0, ReplicaSet.of(List.of(members.getFirst())));
            var placement = new Placement(id, needed, Collections.nCopies(count, anywhere));
            StandIns standIns = standIns();
            List<ReplicaSet> sets = new ArrayList<>();
            List<Change> pins = new ArrayList<>();
            for (int number = 0; number < count; number++) {
                if (needed.isRanged()) {
                    List<NodeId> first = List.of(members.get((id + number) % members.size()));
                    placement = placement.with(
                            number, placement.spans().shares().get(number).pinnedTo(first));
                    pins.add(new Change.Pinned(new PartitionId(id, number), first));
                }
                sets.add(standIns.first(standIns.ring().preferenceList(placement, number), needed));
            }
            if (!sets.stream().allMatch(choice::hasLivingMajority)) return;
            changes.add(new Change.PlacementAdded(needed, sets));
            changes.addAll(pins);
        }

        private StandIns standIns() {
            Ring among = rules.hold(Rule.NEW_TABLE_HAS_ALL_COPIES)
                    ? ring
                    : new Ring(livingMembers(), metadata.partitioning());
            return new StandIns(metadata.members(), among, choice::isLiving);
        }

        private List<Member> livingMembers() {
            return metadata.members().takingPart().stream()
                    .filter(member -> choice.isLiving(member.id()))
                    .toList();
        }

        private void leaderless() {
            if (!metadata.tables().needNoLeaders()) return;
            changes.addAll(new LeaderlessCare(metadata, ring, choice).next(standIns(), config.setChangesMax()));
        }

        /// The ring's replicas. A partition with too few does not wait for a silent node if another can stand in.
        private List<NodeId> wanted(PartitionId partition) {
            List<NodeId> wanted = ring.replicas(placement(partition), partition.number());
            ReplicaSet has = state(partition).established();
            if (has.size() >= wanted.size()) return wanted;
            return new StandIns(
                            metadata.members(),
                            ring,
                            node -> has.contains(node) || choice.isLiving(node) || isAwaited(partition, node))
                    .replicas(placement(partition), partition.number());
        }

        private boolean lacksCopies(PartitionId partition) {
            return state(partition).established().size()
                            < ring.replicaCount(placement(partition).of())
                    && rules.hold(Rule.SHORT_SET_GROWS_AT_ONCE);
        }

        private List<NodeId> preference(PartitionId partition) {
            return ring.preferenceList(placement(partition), partition.number());
        }

        private PartitionReport report(PartitionId partition) {
            return Objects.requireNonNull(quiet.get(partition));
        }

        private PartitionState state(PartitionId partition) {
            return metadata.placements().find(partition).orElseThrow();
        }

        private Placement placement(PartitionId partition) {
            return Objects.requireNonNull(metadata.placements().byId().get(partition.placement()));
        }
    }
}
