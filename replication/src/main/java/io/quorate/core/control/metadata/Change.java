package io.quorate.core.control.metadata;

import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.partition.GatherMode;
import io.quorate.core.partition.PrefixSet;
import io.quorate.core.table.PipelineOrder;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.table.Spreading;
import io.quorate.core.table.Table;
import io.quorate.core.time.HybridTime;
import java.util.List;
import java.util.SortedMap;

/// A change to the cluster's metadata: an entry in the log of `system`.
///
/// A change contains results, not the rules that led to them: it names replica sets and leaders, so that nodes of two
/// versions apply the same change even if they would choose differently.
public sealed interface Change {
    /// True for a change that gives lost partitions up. In old logs it has raised the level by itself.
    default boolean endsOutage() {
        return this instanceof Rebuilt || this instanceof TableAbandoned;
    }

    /// Forms the cluster. Always the first change, and only that.
    ///
    /// @param clusterId random number, drawn by the node that forms the cluster; nodes with another number are
    ///     refused
    /// @param partitionCount a power of two from 1 to 16,384, which never changes
    /// @param founders the first nodes, which take part at once
    /// @param table the table `default`
    /// @param others further initial tables; partitions of other placement classes begin with the same replica sets
    /// @param replicas replica set of each partition of a class that is divided by slots; the only partition of
    ///     another
    ///     class begins with the first
    record Formed(
            long clusterId,
            int partitionCount,
            List<Newcomer> founders,
            Table table,
            List<Table> others,
            List<ReplicaSet> replicas,
            LayoutPolicy policy)
            implements Change {
        public Formed {
            founders = List.copyOf(founders);
            others = List.copyOf(others);
            replicas = List.copyOf(replicas);
        }

        /// A cluster whose placements all begin with `partitionCount` partitions.
        public Formed(
                long clusterId,
                int partitionCount,
                List<Newcomer> founders,
                Table table,
                List<Table> others,
                List<ReplicaSet> replicas) {
            this(clusterId, partitionCount, founders, table, others, replicas, LayoutPolicy.SPREAD);
        }

        /// The same cluster with another policy.
        public Formed beginningWith(LayoutPolicy other) {
            int count = other.initialCount() == partitionCount ? 0 : other.initialCount();
            return new Formed(
                    clusterId,
                    partitionCount,
                    founders,
                    table,
                    others,
                    replicas,
                    new LayoutPolicy(count, other.beginsWhole(), other.gather()));
        }

        /// True if a founder has users for the cluster, which then serves no client before it has some.
        public boolean bringsUsers() {
            return founders.stream().anyMatch(founder -> founder.description().bringsUsers());
        }
    }

    /// A node that is new to the cluster introduces itself.
    record Joined(Newcomer newcomer) implements Change {}

    /// A node has another weight from now on. With 0 it is a front end.
    record Weighed(NodeId node, int weight) implements Change {}

    /// A node has restarted, perhaps with another address or weight.
    record Started(Newcomer newcomer) implements Change {}

    /// A spare or leaving node takes part from now on.
    record Admitted(NodeId node) implements Change {}

    /// A spare node replaces another one, which leaves.
    record Replaced(NodeId node, NodeId by) implements Change {}

    /// A node's replicas are to be moved to other nodes; then it is removed.
    record Leaving(NodeId node) implements Change {}

    /// A node is gone for ever, even if replica sets still name it. It is never counted again.
    record Removed(NodeId node) implements Change {}

    /// A placement class is needed.
    ///
    /// @param replicas replica set of each partition
    record PlacementAdded(PlacementClass of, List<ReplicaSet> replicas) implements Change {
        public PlacementAdded {
            replicas = List.copyOf(replicas);
        }
    }

    /// No table needs a placement any more, and its partitions are dropped.
    record PlacementDropped(int placement) implements Change {}

    /// Creates a table. It opens once `default` has closed its keys, and the partitions of its placement class have
    /// leaders.
    ///
    /// @param seen the metadata's index when the client asked: a late request must not restore a dropped table
    /// @param wish random number by which the requesting node recognizes its request
    record TableCreated(Table table, long seen, long wish) implements Change {}

    /// Creates a table with the keys that `default` has under its prefix. Parameters as of [TableCreated].
    record TableAdopted(Table table, long seen, long wish) implements OfMoves {}

    /// A change about moves of keys.
    sealed interface OfMoves extends Change {}

    /// Adds a partition without keys to a placement, for a split.
    ///
    /// @param partition has the number behind the last of its placement
    /// @param pins see [Spans.Share#pins]
    record PartitionAdded(PartitionId partition, ReplicaSet replicas, List<NodeId> pins) implements OfMoves {
        public PartitionAdded {
            pins = List.copyOf(pins);
        }
    }

    /// The keys of a move belong to its target from now on. The source has stopped serving them, and the target has
    /// committed all their rows.
    record SpanMoved(Move move) implements OfMoves {}

    /// Makes all moves of a partition impossible that have begun at a version of its span.
    record MoveGivenUp(PartitionId partition, long version) implements OfMoves {}

    /// Puts some nodes first in the preference list of a partition, to even out load or bytes.
    record Pinned(PartitionId partition, List<NodeId> pins) implements OfMoves {
        public Pinned {
            pins = List.copyOf(pins);
        }
    }

    /// Changes a table's options. This is complete once the table's partitions have adopted them or, if the table
    /// is to move to the partitions of another placement class, once its old partitions have closed its keys.
    ///
    /// @param version version of the table that the client meant: a late request must not change a later table
    /// @param wish see [TableCreated]
    record TableAltered(Table table, long version, long wish) implements Change {}

    /// Drops a table. Its name is free once its partitions have closed its keys.
    ///
    /// @param isForced whether existing keys are deleted; otherwise a table with keys stays
    /// @param version version of the table that the client meant: a late request must not drop a later table
    /// @param wish see [TableCreated]
    record TableDropped(String name, boolean isForced, long version, long wish) implements Change {}

    /// A partition has committed a record after which it refuses the table's keys for their former owner, or uses
    /// the table's new options.
    ///
    /// @param version version of the pending definition
    /// @param partition the partition's number in its placement
    /// @param millis the partition's time if the table moves away, see [TableTimes], or leaves events behind; else
    ///     0
    record TableClosed(String name, long version, int partition, long millis) implements Change {
        /// A change without a time.
        public TableClosed(String name, long version, int partition) {
            this(name, version, partition, 0);
        }
    }

    /// The events that a table has left in a former placement are older than its `changes`.
    record FeedReleased(String table, int placement, long untilMillis) implements Change {}

    /// A partition that was to close has keys under the table's name, so the pending definition is given up.
    ///
    /// @param version version of the pending definition
    record TableOccupied(String name, long version) implements Change {}

    /// A node is to receive a partition, without counting as a replica yet.
    record LearnerAdded(PartitionId partition, NodeId node) implements Change {}

    /// Replaces the nodes that receive a partition's log for good, without a vote.
    record FollowersSet(PartitionId partition, List<NodeId> followers) implements Change {
        public FollowersSet {
            followers = List.copyOf(followers);
        }
    }

    /// The learner is no longer wanted.
    record LearnerDropped(PartitionId partition) implements Change {}

    /// Gives an epoch of a partition to a process, which leads it with these replicas. No other process ever leads
    /// in that epoch.
    ///
    /// @param epoch the one after the partition's newest
    record EpochGiven(PartitionId partition, long epoch, ProcessId leader, ReplicaSet replicas) implements Change {}

    /// The epoch's opening entry is committed, and with it the replica set that the epoch carries.
    record Established(PartitionId partition, long epoch) implements Change {}

    /// Gives a partition whose majority was removed the first epoch of its next lineage. Its surviving copies become
    /// its
    /// replica set.
    ///
    /// @param epoch the partition's newest epoch so far
    /// @param leader runs on a survivor; on any member if there is none
    record Rebuilt(PartitionId partition, long epoch, ProcessId leader) implements Change {}

    /// Drops a table at once, whose pending definition waits for partitions without a majority. Partitions that other
    /// tables use delete its keys when they serve again, and report that by [TableClosed].
    ///
    /// @param version version of the pending definition
    record TableAbandoned(String name, long version) implements Change {}

    /// Places the partitions of a table without leaders.
    ///
    /// @param replicas replica set of each partition
    record LeaderlessPlaced(String table, List<ReplicaSet> replicas) implements Change {
        public LeaderlessPlaced {
            replicas = List.copyOf(replicas);
        }
    }

    /// Gives a partition without a leader another replica set, which is filled first.
    ///
    /// @param version version of the replica sets that are changed
    /// @param absent the dead replicas that leave without being copied: see [Seating#absent]
    record SeatsChanged(PartitionId partition, long version, ReplicaSet next, List<NodeId> absent) implements Change {
        public SeatsChanged {
            absent = List.copyOf(absent);
        }

        /// A change that waits for all replicas.
        public SeatsChanged(PartitionId partition, long version, ReplicaSet next) {
            this(partition, version, next, List.of());
        }
    }

    /// A change about the conditions of nodes, and their repair.
    sealed interface OfRepair extends Change {}

    /// A node has another condition from now on.
    record Marked(NodeId node, Condition condition) implements OfRepair {}

    /// A spare takes the seats of a dead member, which may still return.
    record Substituted(NodeId node, NodeId by) implements OfRepair {}

    /// A node whose files were damaged returns with an empty folder, and replaces its former identity.
    record Reborn(Newcomer newcomer, NodeId former) implements OfRepair {}

    /// Sets `repair-after` for the whole cluster; 0 for never.
    record RepairTimeSet(long millis) implements OfRepair {}

    /// A change about gathered keys, and placements that begin whole.
    sealed interface OfLayout extends Change {}

    /// Sets `gather` for the whole cluster.
    record GatherModeSet(GatherMode mode) implements OfLayout {}

    /// Begins to gather more keys of a placement, or fewer. Moves carry that out.
    ///
    /// @param version that of the gathered keys which the change was computed from
    record Gathered(int placement, long version, PrefixSet prefixes) implements OfLayout {}

    /// Lets the partitions of a placement that has begun whole split.
    record PlacementSpread(int placement, Spreading reason) implements OfLayout {}

    /// Sets `pipeline-order` for the whole cluster.
    record PipelineOrderSet(PipelineOrder order) implements Change {}

    /// An [absent][Seating#absent] replica has returned, and has given its rows to the present ones.
    ///
    /// @param version version of the replica sets that have them
    record HandedOver(PartitionId partition, long version, NodeId node) implements OfRepair {}

    /// A replica of the next set has all rows that it needs.
    ///
    /// @param version version of the replica sets for which it was filled
    record SeatFilled(PartitionId partition, long version, NodeId node) implements Change {}

    /// Creates, changes and removes users, all at once.
    ///
    /// @param version version of the users that the change was computed from
    /// @param written the new rules, by the user's name
    /// @param areAllInReach whether the requesting node heard all members
    /// @param wish see [TableCreated]
    record UsersChanged(
            long version, SortedMap<String, String> written, List<String> removed, boolean areAllInReach, long wish)
            implements Change {
        public UsersChanged {
            written = Sorted.copyOf(written);
            removed = List.copyOf(removed);
        }

        @Override
        public String toString() {
            return "UsersChanged[" + version + ", " + written.keySet() + ", " + removed + "]"; // without the hashes
        }
    }

    /// Loads and deletes libraries of functions, all at once.
    ///
    /// @param version version of the libraries that the change was computed from
    /// @param next their version afterwards
    /// @param wish see [TableCreated]
    record LibrariesChanged(
            long version, long next, SortedMap<String, LibraryList.Code> written, List<String> removed, long wish)
            implements Change {
        public LibrariesChanged {
            written = Sorted.copyOf(written);
            removed = List.copyOf(removed);
        }
    }

    /// A part of an encoded [LibrariesChanged] that is too large for one entry. The last piece makes that change.
    ///
    /// @param version as in that change
    /// @param wish as in that change
    /// @param index number of the pieces before this one
    record LibraryPiece(long version, long wish, int index, boolean isLast, LibraryList.Code bytes) implements Change {}

    /// Sets the time of all partitions back, by beginning the next era of hybrid time.
    ///
    /// @param millis the time at which they go on, in era milliseconds
    record TimeRewound(long millis) implements Change {
        /// True if this era, or a later one, has begun.
        public boolean isMadeIn(TableTimes times) {
            return HybridTime.era(HybridTime.of(times.rewoundMillis(), 0)) >= HybridTime.era(HybridTime.of(millis, 0));
        }
    }

    /// Raises the number of shards to one that all nodes run: see [Shards].
    record ShardsRaised(int count) implements Change {}

    /// Raises the cluster to a feature level that all its nodes know. Older programs are then refused.
    record Raised(int level) implements Change {
        /// Ends an upgrade.
        public static final Raised TO_CURRENT = new Raised(FeatureLevel.CURRENT);

        /// Lets an [outdated][Metadata#isOutdated] cluster serve.
        public static final Raised TO_PREVIOUS = new Raised(FeatureLevel.PREVIOUS);
    }

    /// Raises an [outdated][Metadata#isOutdated] cluster whose silent members have last run an older release than the
    /// last one. That release cannot apply this change, so it is refused from now on, as after `upgrade finish`.
    record RaisedByMajority() implements Change {}
}
