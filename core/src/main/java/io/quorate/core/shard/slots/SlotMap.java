package io.quorate.core.shard.slots;

import io.quorate.core.bulk.KnownTables;
import io.quorate.core.command.Layout;
import io.quorate.core.command.Refusal;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Placement;
import io.quorate.core.control.metadata.TableEntry;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeyHash;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.table.PipelineOrder;
import io.quorate.core.table.Table;
import io.quorate.core.wire.ByteSink;
import java.util.List;
import java.util.Optional;

/// The metadata that a shard of a cluster's node needs to find the partition of a key: see [TableMap].
public interface SlotMap {
    /// The table that a key belongs to.
    ///
    /// @throws Refusal while requests for the table's prefix are not served
    Table tableOf(byte[] key);

    /// The partition that has a table's keys in a slot, by its number in the commit log.
    int partitionOf(Table table, int slot);

    /// The partition that has a key of a table.
    default int partitionOf(Table table, byte[] key, int slot) {
        return partitionOf(table, slot);
    }

    /// The partition that has a key.
    ///
    /// @throws Refusal as [#tableOf]
    default int partitionOf(byte[] key) {
        return partitionOf(tableOf(key), key, HashSlot.of(key));
    }

    /// True if the rows of a key belong in a partition, even while its table is closed.
    default boolean owns(int partition, byte[] key) {
        return true;
    }

    /// The keys of a partition; empty if it has none, or is not known.
    default Optional<KeySpan> spanOf(int partition) {
        return Optional.empty();
    }

    /// True for a partition with the gathered keys of its placement. It has keys of all slots, and owns none of them.
    default boolean isCommon(int partition) {
        return false;
    }

    /// True if keys of a table have yet to relocate from a partition.
    default boolean hasRest(TableEntry entry, int partition) {
        return false;
    }

    /// A number that changes, alike on all nodes, whenever a partition gains or loses keys by a move; 0 before.
    default long spanVersion(int partition) {
        return 0;
    }

    /// The highest [#spanVersion] that this process has seen. It stays when that partition is dropped.
    default long spansIndex() {
        return 0;
    }

    /// A digest of all partitions, the versions of their spans, and the tables. It is the same on nodes that know the
    /// same ones.
    default long layoutDigest() {
        var sink = new ByteSink(Long.BYTES);
        for (Layout.Area area : partitions()) {
            sink.putVarint(area.partition());
            sink.putVarint(spanVersion(area.partition()));
        }
        if (isCurrent()) sink.putLong(tablesStage());
        return KeyHash.of(sink.toByteArray());
    }

    /// A map that stays as this one is now.
    default SlotMap fixed() {
        return this;
    }

    /// The placements with keys of a table with leaders: two while it relocates.
    default List<Placement> placementsOf(String table) {
        return List.of();
    }

    /// The node that leads a partition; empty if none is known.
    default Optional<NodeId> leaderOf(int partition) {
        return Optional.empty();
    }

    /// True if another shard of this node leads a partition or, where any copy will do, has one.
    default boolean isOnOtherShard(int partition, boolean takesCopy) {
        return false;
    }

    /// True if a table has `salt`.
    default boolean hasSalt() {
        return false;
    }

    /// True while the keys of any table move to the partitions of another class.
    default boolean isRelocating() {
        return false;
    }

    /// True if a partition has keys of table `default`. Clients' maps of the slots show the leaders of these
    /// partitions.
    boolean isOfDefault(int partition);

    /// All partitions with their slots, ordered by slot.
    List<Layout.Area> partitions();

    /// The tables whose keys a partition has.
    List<Table> tablesOf(int partition);

    /// A table in another partition that may have keys made from a pattern of `SORT`; empty if there is none.
    ///
    /// @param pattern its first `*` stands for any text
    /// @param partition a partition that has all slots
    default Optional<Table> elsewhere(byte[] pattern, int partition) {
        return Optional.empty();
    }

    /// The tables and partitions, for bulk reads.
    ///
    /// @throws Refusal if they are not known
    default KnownTables knownTables() {
        throw new Refusal("CLUSTERDOWN this node does not know the cluster's tables yet: nothing was done");
    }

    /// The partitions of a table; empty if there is no such table.
    default Optional<TableSite> siteOf(String table) {
        return Optional.empty();
    }

    /// The nodes that have the replicas of a partition.
    default List<NodeId> replicasOf(int partition) {
        return List.of();
    }

    /// The time before which a partition may stamp no write, because tables have brought it along; 0 if there is none.
    ///
    /// @return milliseconds since 1970
    default long floorMillisOf(int partition) {
        return 0;
    }

    /// The time at which the last rewind went on, in era milliseconds; 0 if there was none.
    default long rewoundMillis() {
        return 0;
    }

    /// The reason why a process must not promise a time for a partition without a leader; empty if it may.
    default Optional<String> whyNoTime(int partition, ProcessId process) {
        return Optional.empty();
    }

    /// The number of the cluster, which is not 0.
    ///
    /// @throws Refusal if it is not known yet
    default long origin() {
        return 1;
    }

    /// The metadata's index when a table was last created, altered or dropped, or a span has moved. After a
    /// restart it may be lower, as [#spansIndex]; a session then asks leaders until the next such change.
    default long tablesIndex() {
        return 0;
    }

    /// A number that grows, alike on all nodes, when a change of a table begins and when it ends. Only at the end does
    /// a new table have its keys.
    default long tablesStage() {
        return 0;
    }

    /// No lock has had a higher token in a partition that its table has left; 0 if no table has left one.
    default long handedOverToken() {
        return 0;
    }

    /// The metadata's index when a table was last dropped; 0 if none was.
    default long lastDrop() {
        return 0;
    }

    /// The metadata's index when a table was last created, altered or dropped.
    default long lastTableChange() {
        return 0;
    }

    /// The metadata's index of the last change that may have given a key's prefix to the key's present table, or to
    /// other partitions of that table. At most [#lastTableChange].
    default long lastPrefixChange(byte[] key) {
        return 0;
    }

    /// True if a partition was dropped, because no table needed it any more.
    default boolean hasEnded(int partition) {
        return false;
    }

    /// The change feeds. The same object while they do not change.
    default FeedMap feeds() {
        return FeedMap.NONE;
    }

    /// Asks the cluster to give up a table's events in a former placement.
    default void release(Change.FeedReleased events) {}

    /// The name of a node.
    default String nameOf(NodeId node) {
        return node.toString();
    }

    /// See [io.quorate.core.control.metadata.Metadata#runsCurrent].
    default boolean runsCurrent() {
        return true;
    }

    /// True if a request may have keys of several partitions.
    default boolean hasTransactions() {
        return false;
    }

    /// See [io.quorate.core.control.metadata.Metadata#isCurrent].
    default boolean isCurrent() {
        return true;
    }

    /// The cluster's setting `pipeline-order`.
    default PipelineOrder pipelineOrder() {
        return PipelineOrder.CONNECTION;
    }

    /// True if a key's table is not `default`.
    default boolean keepsArrivals(byte[] key) {
        return false;
    }

    /// A number that changes with the data behind the other answers, which must then be looked up again.
    long version();

    /// The changes of tables that a partition has not completed yet.
    ///
    /// @param partition the partition's number in the commit log
    List<TableEntry> underWay(int partition);
}
