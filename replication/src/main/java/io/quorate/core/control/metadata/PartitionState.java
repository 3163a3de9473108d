package io.quorate.core.control.metadata;

import static io.quorate.core.control.metadata.RefusedException.unless;

import io.quorate.core.codec.Fields;
import io.quorate.core.identity.Lineage;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Regions;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The replicas and the leader of a partition.
///
/// At most two replica sets can be in force: the established one and its contender. They differ by one replica, so
/// their majorities overlap, and each finds what the other has committed.
///
/// @param generation the metadata's index when the partition was created; distinguishes successive partitions of the
///     same name
/// @param established the last set whose opening entry is recorded as committed; at first the initial set
/// @param contender a newer set that has been tried and may be in force; empty again once an epoch is established
/// @param current the set that the newest epoch carries: `established` or `contender`
/// @param learner the node that receives the log without counting as a replica yet
/// @param epoch the newest epoch that was given to a leader; 0 if there was none
/// @param leader the process that it was given to; empty if there was none
/// @param remains tables that were dropped while the partition had no majority: it has yet to delete their keys
/// @param followers nodes that receive the log for good, in ascending order. They vote only while a set names them, too
public record PartitionState(
        long generation,
        ReplicaSet established,
        Optional<ReplicaSet> contender,
        ReplicaSet current,
        Optional<NodeId> learner,
        long epoch,
        Optional<ProcessId> leader,
        List<TableEntry> remains,
        List<NodeId> followers) {

    /// Flags in the encoding.
    private static final int IS_CONTENDING = 1;

    private static final int HAS_REMAINS = 2;
    private static final int HAS_FOLLOWERS = 4;

    public PartitionState {
        remains = List.copyOf(remains);
        followers = followers.isEmpty() ? List.of() : List.copyOf(new TreeSet<>(followers));
        boolean isEitherOfBoth =
                current.equals(established) || contender.filter(current::equals).isPresent();
        if (!isEitherOfBoth) throw new IllegalArgumentException("a third replica set is in force: " + current);
        if (epoch < 0 || (epoch > 0) != leader.isPresent()) throw new IllegalArgumentException("epoch " + epoch);
    }

    /// A partition without remains and followers.
    public PartitionState(
            long generation,
            ReplicaSet established,
            Optional<ReplicaSet> contender,
            ReplicaSet current,
            Optional<NodeId> learner,
            long epoch,
            Optional<ProcessId> leader) {
        this(generation, established, contender, current, learner, epoch, leader, List.of(), List.of());
    }

    public static PartitionState born(long generation, ReplicaSet replicas) {
        return new PartitionState(
                generation, replicas, Optional.empty(), replicas, Optional.empty(), 0, Optional.empty());
    }

    /// True if no set in force can ever have a majority again, because too many of its nodes were removed.
    public boolean hasLostMajority(Members members) {
        return hasLostMajority(established, members)
                && contender.map(set -> hasLostMajority(set, members)).orElse(true);
    }

    private static boolean hasLostMajority(ReplicaSet set, Members members) {
        int presentCount = 0;
        for (NodeId node : set.nodes()) if (members.isPresent(node)) presentCount++;
        return presentCount < set.majority();
    }

    /// The members that have, or are being given, a copy.
    public List<NodeId> survivors(Members members) {
        return members.byId().keySet().stream()
                .filter(node -> involves(node) && members.isPresent(node))
                .toList();
    }

    /// Begins the next [Lineage] with the survivors as its replicas; if there are none, with an empty copy of the
    /// leader.
    PartitionState rebuilt(Change.Rebuilt rebuilt, Members members, Rules rules) {
        unless(rebuilt.epoch() == epoch, "epoch " + rebuilt.epoch() + " is not the newest one");
        unless(hasLostMajority(members), "the partition can still have a majority");
        NodeId to = rebuilt.leader().node();
        List<NodeId> survivors = rules.hold(Rule.REBUILD_HEARS_ALL_SURVIVORS) ? survivors(members) : List.of();
        unless(survivors.isEmpty() || survivors.contains(to), "node " + to + " has no replica, but others have");
        ReplicaSet set = ReplicaSet.of(survivors.isEmpty() ? List.of(to) : survivors);
        return new PartitionState(
                generation,
                set,
                Optional.empty(),
                set,
                Optional.empty(),
                Lineage.after(epoch),
                Optional.of(rebuilt.leader()),
                remains,
                List.of());
    }

    /// The state with other remains.
    PartitionState with(List<TableEntry> left) {
        return new PartitionState(generation, established, contender, current, learner, epoch, leader, left, followers);
    }

    PartitionState followedBy(List<NodeId> nodes, Members members) {
        unless(nodes.size() <= Regions.FOLLOWERS_MAX, nodes.size() + " followers");
        unless(!nodes.equals(followers), "these are the followers already");
        nodes.stream().filter(node -> !followers.contains(node)).forEach(members::unlessTakesPart);
        return new PartitionState(generation, established, contender, current, learner, epoch, leader, remains, nodes);
    }

    /// The nodes that receive the log in the newest epoch, and do not vote in it.
    public List<NodeId> nonVoters() {
        return Stream.concat(learner.stream(), followers.stream())
                .filter(node -> !current.contains(node))
                .distinct()
                .toList();
    }

    /// The nodes whose copies serve reads: the voters, then the followers.
    public List<NodeId> copies() {
        return followers.isEmpty()
                ? current.nodes()
                : Stream.concat(current.nodes().stream(), followers.stream())
                        .distinct()
                        .toList();
    }

    /// True if a node has, or is being given, a copy.
    public boolean involves(NodeId node) {
        return established.contains(node)
                || contender.filter(set -> set.contains(node)).isPresent()
                || learner.filter(node::equals).isPresent()
                || followers.contains(node);
    }

    /// True if a replica is being added or removed.
    public boolean isChanging() {
        return contender.isPresent() || learner.isPresent();
    }

    PartitionState learnerAdded(NodeId node) {
        unless(contender.isEmpty(), "a replica set is being tried: one change at a time");
        unless(learner.isEmpty(), "there is a learner already: one change at a time");
        unless(!established.contains(node), "node " + node + " is a replica already");
        unless(established.size() < ReplicaSet.NODES_MAX, "the replica set is as large as it can be");
        return with(Optional.of(node));
    }

    PartitionState learnerDropped() {
        unless(learner.isPresent(), "there is no learner");
        return with(Optional.empty());
    }

    /// Gives the next epoch to a leader. The epoch must follow the newest one, so that decisions based on outdated
    /// metadata are refused.
    PartitionState epochGiven(long next, ProcessId to, ReplicaSet carried, Rules rules) {
        unless(
                next == epoch + 1 || !rules.hold(Rule.EPOCHS_GROW),
                "epoch " + next + " is not the one after epoch " + epoch);
        unless(next >= 1, "epoch " + next);
        unless(carried.contains(to.node()), "node " + to.node() + " is none of the replicas " + carried);
        if (carried.equals(established)) return reign(next, to, contender, carried);
        if (contender.isPresent() && rules.hold(Rule.NEVER_A_THIRD_SET)) {
            unless(
                    carried.equals(contender.get()),
                    "until the replica set " + contender.get() + " is established or given up, an epoch carries it or "
                            + established + ", not " + carried);
        } else {
            checkStep(carried, rules);
        }
        return reign(next, to, Optional.of(carried), carried);
    }

    private void checkStep(ReplicaSet carried, Rules rules) {
        if (!rules.hold(Rule.ONE_REPLICA_AT_A_TIME)) return;
        unless(
                established.differsByOne(carried),
                "the replica set " + carried + " differs from " + established + " by more than one replica");
        boolean isLarger = carried.size() > established.size();
        unless(
                !isLarger || learner.filter(carried::contains).isPresent(),
                "the replica that " + carried + " adds to " + established + " was no learner");
    }

    /// Records that the newest epoch's opening entry is committed. That establishes its replica set, and no other
    /// can be in force any more.
    PartitionState established(long committed, Rules rules) {
        unless(contender.isPresent(), "no replica set is being tried");
        unless(
                committed == epoch || !rules.hold(Rule.NEWEST_EPOCH_ESTABLISHES),
                "epoch " + committed + " establishes nothing: epoch " + epoch
                        + " was handed out since, perhaps with another" + " replica set");
        return new PartitionState(
                generation, current, Optional.empty(), current, learner, epoch, leader, remains, followers);
    }

    private PartitionState reign(long next, ProcessId to, Optional<ReplicaSet> tried, ReplicaSet carried) {
        Optional<NodeId> stillLearning = learner.filter(node -> !carried.contains(node));
        return new PartitionState(
                generation, established, tried, carried, stillLearning, next, Optional.of(to), remains, followers);
    }

    private PartitionState with(Optional<NodeId> learning) {
        return new PartitionState(
                generation, established, contender, current, learning, epoch, leader, remains, followers);
    }

    void encode(ByteSink sink) {
        sink.putVarint(generation);
        established.encode(sink);
        Fields.put(sink, contender, ReplicaSet::encode);
        sink.putByte((current.equals(established) ? 0 : IS_CONTENDING)
                | (remains.isEmpty() ? 0 : HAS_REMAINS)
                | (followers.isEmpty() ? 0 : HAS_FOLLOWERS));
        Fields.put(sink, learner, NodeId::encode);
        sink.putVarint(epoch);
        Fields.put(sink, leader, ProcessId::encode);
        if (!remains.isEmpty()) Fields.put(sink, remains, TableEntry::encode);
        if (!followers.isEmpty()) Fields.put(sink, followers, NodeId::encode);
    }

    static PartitionState decode(ByteSource source) {
        long generation = source.getVarint();
        ReplicaSet established = ReplicaSet.decode(source);
        Optional<ReplicaSet> contender = Fields.optional(source, ReplicaSet::decode);
        int flags = source.getByte();
        if (flags > (IS_CONTENDING | HAS_REMAINS | HAS_FOLLOWERS))
            throw new MalformedException("unknown flags " + flags);
        ReplicaSet current = (flags & IS_CONTENDING) != 0 ? contender.orElse(established) : established;
        Optional<NodeId> learner = Fields.optional(source, NodeId::decode);
        long epoch = source.getVarint();
        Optional<ProcessId> leader = Fields.optional(source, ProcessId::decode);
        List<TableEntry> remains = (flags & HAS_REMAINS) == 0 ? List.of() : Fields.list(source, 1, TableEntry::decode);
        List<NodeId> followers =
                (flags & HAS_FOLLOWERS) == 0 ? List.of() : Fields.list(source, NodeId.BYTES, NodeId::decode);
        return new PartitionState(
                generation, established, contender, current, learner, epoch, leader, remains, followers);
    }
}
