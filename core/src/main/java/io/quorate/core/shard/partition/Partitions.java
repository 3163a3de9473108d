package io.quorate.core.shard.partition;

import io.quorate.core.bulk.KnownTables;
import io.quorate.core.command.Command;
import io.quorate.core.command.Layout;
import io.quorate.core.identity.NodeId;
import io.quorate.core.shard.slots.FeedMap;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.shard.slots.TableSite;
import io.quorate.core.table.PipelineOrder;
import io.quorate.core.table.Table;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The partitions of a shard, and the tables that lie in them.
public interface Partitions {
    /// Number of a single node's only partition.
    int ONLY = 0;

    /// The target of a request from another node that names a partition and no key.
    Target targetIn(int partition, Command command);

    /// True if a table in the partition asks for more than that a write is handed to the operating system.
    default boolean isSynced(int partition) {
        return true;
    }

    /// The partitions for a command over several of them: all, or only those that this node leads if the client
    /// keeps a map. Empty if there is only one partition, which carries everything out.
    default Optional<Layout> layout(boolean keepsMap) {
        return Optional.empty();
    }

    /// A number that changes whenever some request may get another target than before.
    default long version() {
        return 0;
    }

    /// The map of a cluster; empty on a single node.
    default Optional<SlotMap> map() {
        return Optional.empty();
    }

    /// True if all keys of a range table are in the order of their bytes: not while it becomes one.
    default boolean isOrdered(Table table) {
        return map().orElseThrow().placementsOf(table.name()).stream()
                .allMatch(placement -> placement.of().isRanged());
    }

    /// True if a table has `salt`.
    boolean hasSalt();

    /// See [SlotMap#spanVersion].
    default long spanVersion(int partition) {
        return 0;
    }

    /// See [SlotMap#spansIndex].
    default long spansIndex() {
        return 0;
    }

    /// True if clients that keep a map of the slots find the partition's leader there.
    ///
    /// @param keys those of their request
    default boolean isOnMap(int number, List<byte[]> keys) {
        return true;
    }

    /// True if a key lies in a partition; for [Target#SEVERAL], always.
    default boolean isIn(int partition, byte[] key) {
        return true;
    }

    /// True if all keys that `SORT` forms from a pattern lie in a partition.
    default boolean isIn(int partition, Command.Pattern pattern) {
        return true;
    }

    /// True if a request may have keys of several partitions.
    default boolean hasTransactions() {
        return false;
    }

    /// The cluster's setting `pipeline-order`. A single node always keeps the order of a connection.
    default PipelineOrder pipelineOrder() {
        return PipelineOrder.CONNECTION;
    }

    /// True if one partition has all keys of all tables.
    default boolean isUndivided() {
        return true;
    }

    /// The partition that has all keys, if there is one and this shard leads it; else null.
    default @Nullable Partition sole() {
        return all().iterator().next();
    }

    /// The number of a partition's replicas.
    default int replicaCount(int partition) {
        return 1;
    }

    /// The target of a request that writes one key.
    ///
    /// @throws Refusal as [#tableOf]
    default Target targetOf(byte[] key) {
        throw new IllegalStateException("a single node has one partition");
    }

    /// The target of a request over several partitions, on the terms of another.
    default Target several(Target terms) {
        throw new IllegalStateException("a single node has one partition");
    }

    /// Refuses a count, a listing or a flush that would leave out keys which this node keeps and cannot serve.
    default void requireServed(Command command, byte[][] arguments) {}

    /// True if a partition has the keys of all slots.
    default boolean isWhole(int partition) {
        return true;
    }

    /// The table of a key.
    ///
    /// @throws Refusal while that table is being created, moved or dropped
    Table tableOf(byte[] key);

    /// True if the table of a key has no leaders.
    default boolean isLeaderless(byte[] key) {
        return false;
    }

    /// The tables and partitions, for bulk reads.
    KnownTables knownTables();

    /// See [SlotMap#feeds].
    FeedMap feeds();

    /// The partitions of a table; empty if there is no such table.
    Optional<TableSite> siteOf(String table);

    /// The names of the nodes that have the replicas of a partition.
    default List<String> replicaNames(int partition) {
        return List.of();
    }

    /// True if a key's value is stamped with its arrival: its table is not `default`, and all nodes can read that.
    boolean keepsArrivals(byte[] key);

    /// Checks that the arrivals of a table's rows can be read in a partition now.
    ///
    /// @param table not `default`
    /// @throws Refusal if they cannot
    void requireArrivals(String table, int partition);

    /// The name of a node in a receipt.
    String nameOf(NodeId node);

    /// This node's copy of a partition's log; one that refuses everything if there is none.
    PartitionLog logOf(int partition);

    /// This node's copy of a partition in a cluster; one that refuses everything if there is none.
    default Partition copyOf(int partition) {
        throw new IllegalStateException("a single node has one partition");
    }

    /// True on a single node.
    default boolean isAlone() {
        return true;
    }

    /// The number of the cluster, or that of a single node, which is 0 unless its data were restored.
    ///
    /// @throws Refusal if it is not known yet
    long origin();

    /// A random number above 0 that tells a single node from all others; 0 if it has none, and in a cluster.
    default long identity() {
        return 0;
    }

    /// See [io.quorate.core.lock.LockEnv#handedOverToken].
    default long handedOverToken() {
        return 0;
    }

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

    /// The era that the cluster has decided, or that of a single node: see [io.quorate.core.time.HybridTime].
    int era();

    /// Advances the clocks of the partitions to the times that the cluster has decided.
    default void takeTimes() {}

    /// All partitions, in the order of their numbers.
    Iterable<Partition> all();
}
