package io.quorate.core.shard;

import io.quorate.core.bulk.KnownTables;
import io.quorate.core.command.Command;
import io.quorate.core.command.Layout;
import io.quorate.core.command.RequestOptions;
import io.quorate.core.table.Table;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The partitions of a shard, and the way from a request to its partition.
interface Partitions {
    /// Finds the partition that carries a request out.
    ///
    /// @throws Refusal if its keys lie in different partitions, or their tables are not served now or cannot
    ///     give the level
    Target targetOf(Connection connection, Command command, byte[][] arguments, RequestOptions terms);

    /// The target of a request from another node that names a partition and no key.
    Target targetIn(int partition, Command command);

    /// True if a table in the partition asks for more than that a write is handed to the operating system.
    default boolean isSynced(int partition) {
        return true;
    }

    /// The partitions for a command over several of them: all, or only those that this node leads if the client
    /// keeps a map. Empty if there is only one partition, which carries everything out.
    default Optional<Layout> layout(Connection.Kind kind) {
        return Optional.empty();
    }

    /// A number that changes whenever some request may get another target than before.
    default long version() {
        return 0;
    }

    /// True if clients that keep a map of the slots find the partition's leader there.
    default boolean isOnMap(int number) {
        return true;
    }

    /// This node's copy of a partition without a leader; null if there is none.
    default @Nullable LeaderlessPartition leaderless(int number) {
        return null;
    }

    /// True if a key lies in a partition. A script may use no other keys.
    default boolean isIn(int partition, byte[] key) {
        return true;
    }

    /// True if a partition has the keys of all slots.
    default boolean isWhole(int partition) {
        return true;
    }

    /// The table of a key.
    ///
    /// @throws Refusal while that table is being created, moved or dropped
    Table tableOf(byte[] key);

    /// The epoch in which this node leads a partition; 0 on a single node.
    default long epochOf(int partition) {
        return 0;
    }

    /// True if the table of a key has no leaders.
    default boolean isLeaderless(byte[] key) {
        return false;
    }

    /// True if a client's read of a key returns its newest value, and the leader of the key names each change.
    default boolean readsNewest(Connection connection, byte[] key) {
        return true;
    }

    /// This node's copies of all partitions without leaders.
    default Iterable<LeaderlessPartition> leaderless() {
        return List.of();
    }

    /// True if all nodes run a program that has a feature.
    default boolean isKnownToAll(Feature feature) {
        return true;
    }

    /// True if the cluster has the level of a feature. If not, asks for that level: see [FirstUses].
    default boolean isRaisedFor(Feature feature) {
        return true;
    }

    /// The reason why only database 0 can be used now; empty if all can.
    default Optional<String> whyOneDatabase() {
        return Optional.empty();
    }

    /// The reason why there can be no locks and no tokens of `ONCE` now; empty if there can.
    default Optional<String> whyNoKeptRows() {
        return Optional.empty();
    }

    /// The reason why no streams can be created now; empty if they can.
    default Optional<String> whyNoStreams() {
        return Optional.empty();
    }

    /// The reason why no field of a hash can get a deadline now; empty if it can.
    default Optional<String> whyNoFieldTimes() {
        return Optional.empty();
    }

    /// The tables and partitions, for bulk reads.
    KnownTables knownTables();

    /// The reason why no table has a watermark now; empty if they have.
    default Optional<String> whyNoWatermarks() {
        return Optional.empty();
    }

    /// The partitions of a table; empty if there is no such table.
    Optional<TableSite> siteOf(String table);

    /// The names of the nodes that have the replicas of a partition.
    default List<String> replicaNames(int partition) {
        return List.of();
    }

    /// True if a key's value is stamped with its arrival: its table is not `default`, and all nodes can read that.
    boolean keepsArrivals(byte[] key);

    /// The reason why the arrivals of a table's rows cannot be read in a partition now; empty if they can.
    ///
    /// @param table not `default`
    /// @throws Refusal while the table is being created or dropped
    Optional<String> whyNoArrivals(String table, int partition);

    /// This node's copy of a partition's log; one that refuses everything if there is none.
    PartitionLog logOf(int partition);

    /// True on a single node.
    default boolean isAlone() {
        return true;
    }

    /// The number of the cluster, or that of a single node, which is 0 unless its data were restored.
    ///
    /// @throws Refusal if it is not known yet
    long origin();

    /// A number that grows, alike on all nodes, whenever a table's keys may get other partitions.
    default long tablesIndex() {
        return 0;
    }

    /// True if a partition was dropped, because no table needed it any more.
    default boolean hasEnded(int partition) {
        return false;
    }

    /// True if a table in the partition acknowledges writes that a failover may cut off.
    default boolean mayLose(int partition) {
        return false;
    }

    /// Checks that all nodes can serve causal requests.
    ///
    /// @throws Refusal if they cannot yet
    default void admitSessions() {}

    /// The era that the cluster has decided, or that of a single node: see [io.quorate.core.time.HybridTime].
    int era();

    /// Advances the clocks of the partitions to the times that the cluster has decided.
    default void takeTimes() {}

    /// All partitions, in the order of their numbers.
    Iterable<Partition> all();
}
