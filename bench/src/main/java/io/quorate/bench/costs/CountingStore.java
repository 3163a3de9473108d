package io.quorate.bench.costs;

import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A store that counts the rows read from it.
final class CountingStore implements OrderedStore {
    private final OrderedStore store;
    private long rowsRead;
    private long deadRows;
    private long seeks;

    CountingStore(OrderedStore store) {
        this.store = store;
    }

    /// Number of rows read so far, including reads of rows that do not exist.
    long rowsRead() {
        return rowsRead;
    }

    /// Number of tombstones and overwritten versions that scans have stepped over so far.
    long deadRows() {
        return deadRows;
    }

    /// Number of scans so far.
    long seeks() {
        return seeks;
    }

    private void count(Page page) {
        seeks++;
        rowsRead += page.rows().size();
        deadRows += page.deadCount();
    }

    @Override
    public SortedMap<Integer, Applied> applied() {
        return store.applied();
    }

    @Override
    public byte[] get(int partition, RowKey key) {
        byte[] value = store.get(partition, key);
        if (!OrderedStore.isNotResident(value)) rowsRead++;
        return value;
    }

    @Override
    public @Nullable Page look(int partition, Scan scan) {
        Page page = store.look(partition, scan);
        if (page != null) count(page);
        return page;
    }

    @Override
    public void fetch(int partition, RowKey key, Consumer<Fetched<byte[]>> then) {
        rowsRead++;
        store.fetch(partition, key, then);
    }

    @Override
    public void fetch(int partition, Scan scan, Consumer<Fetched<Page>> then) {
        store.fetch(partition, scan, fetched -> {
            if (fetched instanceof Fetched.Value<Page>(Page page)) count(page);
            then.accept(fetched);
        });
    }

    @Override
    public void apply(SortedMap<Integer, Batch> batches, Consumer<Outcome> then) {
        store.apply(batches, then);
    }

    @Override
    public void replace(int partition, int by, Applied mark, Consumer<Outcome> then) {
        store.replace(partition, by, mark, then);
    }

    @Override
    public void clear(int partition, Consumer<Outcome> then) {
        store.clear(partition, then);
    }

    @Override
    public void open(int partition, Consumer<View> then) {
        store.open(partition, then);
    }

    @Override
    public void flush(Consumer<Outcome> then) {
        store.flush(then);
    }
}
