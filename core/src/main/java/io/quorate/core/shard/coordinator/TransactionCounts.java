package io.quorate.core.shard.coordinator;

import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.TableFigures;
import io.quorate.core.txn.TxnMessage;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/// Counts the transactions over several partitions that this node has coordinated, since its start.
public final class TransactionCounts {

    /// Longest prefix of keys that is remembered.
    private static final int PREFIX_BYTES_MAX = 64;

    private final Partitions partitions;
    private final Map<String, TableFigures> byTable = new TreeMap<>();
    private long tablesIndex;
    private long writeCount;
    private long readCount;
    private long conflictCount;
    private long retryCount;
    private long refusedCount;
    private long uncertainCount;

    TransactionCounts(Partitions partitions) {
        this.partitions = partitions;
    }

    void committed(Target terms, Collection<RowKey> rows, boolean hasWritten, long nanos) {
        if (hasWritten) writeCount++;
        else readCount++;
        if (terms.tables().isEmpty()) return;
        forgetDropped();
        String prefix = commonPrefix(rows);
        for (String table : terms.tables().split(",", -1))
            byTable.computeIfAbsent(table, _ -> new TableFigures()).crossing().record(nanos, prefix);
    }

    /// Counts a request that has shared a transaction as if it had run alone.
    ///
    /// @param rows the heads of its keys; asked for only if they lie in several partitions
    public void shared(Target target, Supplier<List<RowKey>> rows, long nanos) {
        if (target.spans()) {
            committed(target, rows.get(), target.mayWrite(), nanos);
        } else if (target.tables().indexOf(',') < 0) {
            forgetDropped();
            TableFigures its = byTable.computeIfAbsent(target.tables(), _ -> new TableFigures());
            (target.mayWrite() ? its.writes() : its.reads()).record(nanos);
        }
    }

    /// New tables may get the names of dropped ones.
    private void forgetDropped() {
        if (tablesIndex == partitions.tablesIndex()) return;
        tablesIndex = partitions.tablesIndex();
        byTable.keySet().removeIf(table -> partitions.siteOf(table).isEmpty());
    }

    /// The whole words that all keys begin with, each with its colon, as far as they are plain text.
    private static String commonPrefix(Collection<RowKey> rows) {
        byte[] first = null;
        int length = PREFIX_BYTES_MAX;
        for (RowKey row : rows) {
            if (row.kind() != RowKey.HEAD_SPACE) continue;
            byte[] key = Key.bytesOfHead(row.bytes());
            if (first == null) first = key;
            int differs = Arrays.mismatch(first, key);
            length = Math.min(length, differs < 0 ? key.length : differs);
        }
        if (first == null) return "";
        int end = 0;
        for (int i = 0; i < length && first[i] > ' ' && first[i] < '{'; i++)
            if (first[i] == ':' && i > end) end = i + 1;
        return new String(first, 0, end, StandardCharsets.US_ASCII);
    }

    /// Adds the figures of a table.
    public void addTo(String table, TableFigures into) {
        forgetDropped();
        TableFigures its = byTable.get(table);
        if (its != null) into.add(its);
    }

    void retried(Failure failure) {
        if (failure.why() == TxnMessage.Why.CONFLICT) conflictCount++;
        else retryCount++;
    }

    void givenUp(Failure failure) {
        if (failure.why() == TxnMessage.Why.UNKNOWN) uncertainCount++;
        else refusedCount++;
    }

    /// Transactions that have written, and are committed.
    public long writeCount() {
        return writeCount;
    }

    /// Transactions that have only read.
    public long readCount() {
        return readCount;
    }

    /// Attempts that were repeated because another transaction held a key.
    public long conflictCount() {
        return conflictCount;
    }

    /// Attempts that were repeated for any other reason.
    public long retryCount() {
        return retryCount;
    }

    /// Transactions that were given up, and not applied.
    public long refusedCount() {
        return refusedCount;
    }

    /// Transactions that were answered with `UNCERTAIN`.
    public long uncertainCount() {
        return uncertainCount;
    }
}
