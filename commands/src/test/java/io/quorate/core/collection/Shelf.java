package io.quorate.core.collection;

import static io.quorate.core.store.RowMemory.COMMAND_BYTES_MAX;

import io.quorate.core.rule.Rules;
import io.quorate.core.store.CacheBlocks;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.HandStore;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.RowMemory;
import io.quorate.core.store.Rows;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// A key and its rows, changed by successive transactions. Some find the rows in memory, others on disk.
final class Shelf {
    private static final int FETCHES_MAX = 1_000; // buckets of four make many

    private final HandStore store = new HandStore();
    private final Rows rows;
    private final Key key = Key.of(new byte[] {'k'});
    private final List<WriteSet> unapplied = new ArrayList<>();
    private long lsn;
    private boolean isCold;
    private boolean isUpgraded = true;

    Shelf() {
        this(RowMemory.rangeBytesMax(COMMAND_BYTES_MAX));
    }

    /// @param rangeBytesMax memory for cached ranges
    Shelf(long rangeBytesMax) {
        var memory = new RowMemory(0, CacheBlocks.HEAP, rangeBytesMax, COMMAND_BYTES_MAX, COMMAND_BYTES_MAX);
        rows = new Rows(store, 0, memory, Rules.ALL);
    }

    /// Sets whether all transactions find the rows on disk.
    void keepCold(boolean keeps) {
        isCold = keeps;
    }

    /// Has later transactions write only the forms of the last release.
    void keepWayBack() {
        isUpgraded = false;
    }

    /// Runs something on the key in a transaction.
    <T> T run(BiFunction<Transaction, @Nullable Head, T> action) {
        lsn++;
        store.isWarm = !isCold && lsn % 3 != 0;
        var fetched = new Fetched(rows.appliedLsn());
        for (int i = 0; i < FETCHES_MAX; i++) {
            var transaction = new Transaction(rows, fetched, lsn << 16, Rules.ALL).upgraded(() -> isUpgraded);
            try {
                T result = action.apply(transaction, transaction.head(key));
                if (transaction.isReadOnly()) lsn--;
                else write(transaction.writeSet());
                return result;
            } catch (NotResidentException missing) {
                for (RowKey row : missing.rows()) store.fetch(0, row, found -> fetched.add(row, value(found)));
                for (Scan scan : missing.scans()) store.fetch(0, scan, found -> fetched.add(scan, value(found)));
                while (store.step()) {}
            }
        }
        throw new AssertionError("still not resident after " + FETCHES_MAX + " fetches");
    }

    private static <T> T value(OrderedStore.Fetched<T> fetched) {
        return ((OrderedStore.Fetched.Value<T>) fetched).value();
    }

    private void write(WriteSet writeSet) {
        rows.write(lsn, writeSet);
        unapplied.add(writeSet);
        if (lsn % 2 != 0) return; // the others stay in the overlay for a while
        var mark = new OrderedStore.Applied(lsn, 0, 0, 0);
        store.apply(
                new TreeMap<>(Collections.singletonMap(0, new OrderedStore.Batch(List.copyOf(unapplied), mark))),
                _ -> {});
        unapplied.clear();
        while (store.step()) {}
        rows.applied(lsn);
    }

    Key key() {
        return key;
    }
}
