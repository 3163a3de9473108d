package io.quorate.storage;

import io.quorate.core.commitlog.DamagedLogException;
import io.quorate.core.commitlog.LogRecord;
import io.quorate.core.commitlog.Recovered;
import io.quorate.core.commitlog.Recovery;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.lock.LockRow;
import io.quorate.core.log.Entry;
import io.quorate.core.log.StoppedLog;
import io.quorate.core.node.host.Recycling;
import io.quorate.core.node.host.RowSnapshots;
import io.quorate.core.node.metadata.StoredMetadata;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.standalone.Adoption;
import io.quorate.core.store.KeptRows;
import io.quorate.core.store.Key;
import io.quorate.core.store.OrderedStore.Applied;
import io.quorate.core.store.OrderedStore.Batch;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.TransactionRows;
import io.quorate.core.store.WriteSet;
import io.quorate.core.txn.Decision;
import io.quorate.core.txn.Intent;
import io.quorate.core.wire.ByteSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// The copies in one shard of a stopped node of a cluster: its store, and the records of its commit log that the store
/// lacks.
///
/// Each write leaves marks that fit the rows, so the next attempt goes on wherever a crash has ended this one.
final class SurvivorRows {
    /// Bytes of records that are applied at a time.
    private static final long BATCH_BYTES = 4 << 20;

    private static final int SYSTEM = PartitionId.SYSTEM.code();

    private final WaitingStore rows;
    /// The newest mark of each partition.
    private final SortedMap<Integer, Applied> marks;

    private final Map<Integer, StoppedLog> logs = new TreeMap<>();
    /// The records of the partitions without a leader.
    private final Map<Integer, List<LogRecord>> cellRecords = new TreeMap<>();

    private final long lastLsn;
    private final Metadata metadata;
    private final int shard;
    private final List<PartitionId> partitions = new ArrayList<>();

    /// Reads the commit log into memory, as a node does at its start.
    ///
    /// @param known the metadata that the first shard has; null for the first shard itself
    SurvivorRows(WaitingStore rows, Path log, int shard, @Nullable Metadata known) throws DamagedLogException {
        this.shard = shard;
        this.rows = rows;
        marks = new TreeMap<>(rows.store().applied());
        try (FileDisk disk = FileDisk.open(log, rows.executor(), () -> false)) {
            Recovered recovered = Recovery.run(disk, Recycling.notedLsn(rows.store()), Rules.ALL);
            lastLsn = recovered.lastLsn();
            recovered.records().forEachRemaining(this::take);
        }
        metadata = known != null ? known : StoredMetadata.read(mark(SYSTEM), log(SYSTEM));
        metadata.placements().forEach((partition, _) -> partitions.add(partition));
        metadata.leaderless().forEach((partition, _) -> partitions.add(partition));
        partitions.removeIf(partition -> metadata.shardOf(partition) != shard);
    }

    private void take(LogRecord record) {
        int code = record.partition();
        if (!PartitionId.of(code).isLeaderless()) log(code).recover(record);
        else if (record.lsn() > mark(code).lsn()) cellRecords(code).add(record);
    }

    private Applied mark(int code) {
        return marks.getOrDefault(code, Applied.NOTHING);
    }

    private StoppedLog log(int code) {
        return logs.computeIfAbsent(code, _ -> new StoppedLog());
    }

    private List<LogRecord> cellRecords(int code) {
        return cellRecords.computeIfAbsent(code, _ -> new ArrayList<>());
    }

    /// The newest metadata that the node has.
    Metadata metadata() {
        return metadata;
    }

    /// The hybrid time of the newest write that the node has; 0 if there is none.
    long newestTime() {
        long time = 0;
        for (PartitionId partition : partitions) {
            int code = partition.code();
            time = Math.max(time, mark(code).time());
            for (LogRecord record : cellRecords(code)) time = Math.max(time, WriteSet.timeOf(record.payload()));
            if (partition.isLeaderless()) continue;
            for (Entry entry : log(code).behind(RowSnapshots.coverage(mark(code)), Long.MAX_VALUE)) {
                if (entry.kind() == Entry.Kind.EFFECTS) time = Math.max(time, WriteSet.timeOf(entry.payload()));
            }
        }
        return time;
    }

    /// Applies all records to the rows.
    void settle() throws IOException {
        for (PartitionId partition : partitions) {
            if (partition.isLeaderless()) settleCells(partition.code());
            else settleLog(partition.code());
        }
    }

    private void settleLog(int code) throws IOException {
        StoppedLog log = log(code);
        while (true) {
            List<Entry> entries = log.behind(RowSnapshots.coverage(mark(code)), BATCH_BYTES);
            if (entries.isEmpty()) return;
            long offset = entries.getLast().offset();
            List<WriteSet> writeSets = entries.stream()
                    .filter(entry -> entry.kind() == Entry.Kind.EFFECTS)
                    .map(entry -> WriteSet.decode(new ByteSource(entry.payload())))
                    .toList();
            apply(code, writeSets, offset, time -> RowSnapshots.outline(log.coverage(offset, time)));
        }
    }

    private void settleCells(int code) throws IOException {
        for (LogRecord record : cellRecords(code)) {
            apply(code, List.of(WriteSet.decode(new ByteSource(record.payload()))), record.lsn(), _ -> new byte[0]);
        }
    }

    /// @param outline makes the outline from the partition's new time
    private void apply(int code, List<WriteSet> writeSets, long offset, LongFunction<byte[]> outline)
            throws IOException {
        Applied before = mark(code);
        long time = writeSets.stream().mapToLong(WriteSet::time).reduce(before.time(), Math::max);
        var after = new Applied(
                offset,
                before.keyCount()
                        + writeSets.stream().mapToLong(WriteSet::keyCountChange).sum(),
                before.expiringCount()
                        + writeSets.stream()
                                .mapToLong(WriteSet::expiringCountChange)
                                .sum(),
                time,
                outline.apply(time));
        rows.apply(new TreeMap<>(Map.of(code, new Batch(writeSets, after))));
        marks.put(code, after);
    }

    /// Frees all locks, and fences their holders.
    ///
    /// @param time see [LockRow#voided]
    void voidLocks(long time) throws IOException {
        for (PartitionId partition : partitions) {
            int code = partition.code();
            if (partition.isLeaderless()) continue;
            rows.scan(code, KeptRows.FROM, KeptRows.END_OF_LOCKS, locks -> {
                if (locks.isEmpty()) return;
                List<WriteSet.Change> voided = locks.stream()
                        .<WriteSet.Change>map(lock -> new WriteSet.Change.Put(
                                lock.key(), LockRow.decode(lock.value()).voided(time)))
                        .toList();
                apply(
                        code,
                        List.of(new WriteSet(0, 0, 0, voided)),
                        mark(code).lsn(),
                        _ -> mark(code).outline());
            });
        }
    }

    /// The intents whose decision the node does not have, with their keys. Changes nothing.
    static Map<String, List<Key>> inDoubt(List<SurvivorRows> shards) throws IOException {
        Map<String, List<Key>> keys = new TreeMap<>();
        List<String> decided = new ArrayList<>();
        for (SurvivorRows each : shards) each.findTransactions(keys, decided);
        decided.forEach(keys::remove);
        return keys;
    }

    private void findTransactions(Map<String, List<Key>> keys, List<String> decided) throws IOException {
        for (PartitionId partition : partitions) {
            if (partition.isLeaderless()) continue;
            transactionRows(partition.code()).forEach((row, value) -> {
                if (TransactionRows.kindOf(row) == TransactionRows.DECISION)
                    decided.add(Decision.decode(value).id().toString());
                if (TransactionRows.kindOf(row) != TransactionRows.INTENT) return;
                Intent intent = Intent.decode(value);
                keys.computeIfAbsent(intent.id().toString(), _ -> new ArrayList<>())
                        .addAll(intent.rows().stream()
                                .filter(held -> held.kind() == RowKey.HEAD_SPACE)
                                .map(Key::ofHead)
                                .toList());
            });
        }
    }

    /// The rows of transactions in a partition, as they are once its log is applied.
    private Map<RowKey, byte[]> transactionRows(int code) throws IOException {
        Map<RowKey, byte[]> found = new TreeMap<>();
        rows.scan(
                code,
                TransactionRows.FROM,
                TransactionRows.MARKER,
                page -> page.forEach(row -> found.put(row.key(), row.value())));
        for (Entry entry : log(code).behind(RowSnapshots.coverage(mark(code)), Long.MAX_VALUE)) {
            if (entry.kind() != Entry.Kind.EFFECTS) continue;
            for (WriteSet.Change change :
                    WriteSet.decode(new ByteSource(entry.payload())).changes()) {
                if (change instanceof WriteSet.Change.Put put && TransactionRows.isOne(put.key()))
                    found.put(put.key(), put.value());
                if (change instanceof WriteSet.Change.Delete deletion) found.remove(deletion.key());
            }
        }
        return found;
    }

    /// Marks all intents, so that the new cluster aborts none for lack of a decision. After [#settle()].
    void orphanIntents() throws IOException {
        for (PartitionId partition : partitions) {
            int code = partition.code();
            if (partition.isLeaderless()) continue;
            List<WriteSet.Change> marked = new ArrayList<>();
            transactionRows(code).forEach((row, value) -> {
                if (TransactionRows.kindOf(row) == TransactionRows.INTENT)
                    marked.add(new WriteSet.Change.Put(
                            row, Intent.decode(value).orphaned().encoded()));
            });
            if (!marked.isEmpty())
                apply(
                        code,
                        List.of(new WriteSet(0, 0, 0, marked)),
                        mark(code).lsn(),
                        _ -> mark(code).outline());
        }
    }

    /// Makes the settled rows those of a new cluster, in one durable step. The commit log is needless afterwards.
    void refound(Metadata first, NodeId founder) throws IOException {
        SortedMap<Integer, Batch> batches = new TreeMap<>(Recycling.noted(lastLsn));
        if (shard == ShardId.FIRST)
            batches.put(SYSTEM, new Batch(List.of(), StoredMetadata.first(first, List.of(founder))));
        for (PartitionId partition : partitions) {
            batches.put(partition.code(), Adoption.asFirstCopy(partition, mark(partition.code())));
        }
        // The others are parts of snapshots, and copies of partitions that have ended.
        for (int code : marks.keySet()) if (!batches.containsKey(code)) rows.clear(code);
        rows.apply(batches);
        rows.flush();
    }
}
