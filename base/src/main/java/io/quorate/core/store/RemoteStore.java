package io.quorate.core.store;

import java.util.Collections;
import java.util.SortedMap;
import java.util.function.Consumer;

/// The store under [Rows#remote]: no row is resident, and it cannot read or write any.
final class RemoteStore implements OrderedStore {
    @Override
    public SortedMap<Integer, Applied> applied() {
        return Collections.emptySortedMap();
    }

    @Override
    public byte[] get(int partition, RowKey key) {
        return NOT_RESIDENT;
    }

    @Override
    public void fetch(int partition, RowKey key, Consumer<Fetched<byte[]>> then) {
        throw elsewhere();
    }

    @Override
    public void fetch(int partition, Scan scan, Consumer<Fetched<Page>> then) {
        throw elsewhere();
    }

    @Override
    public void apply(SortedMap<Integer, Batch> batches, Consumer<Outcome> then) {
        throw elsewhere();
    }

    @Override
    public void replace(int partition, int by, Applied mark, Consumer<Outcome> then) {
        throw elsewhere();
    }

    @Override
    public void clear(int partition, Consumer<Outcome> then) {
        throw elsewhere();
    }

    @Override
    public void open(int partition, Consumer<View> then) {
        throw elsewhere();
    }

    @Override
    public void flush(Consumer<Outcome> then) {
        throw elsewhere();
    }

    private static IllegalStateException elsewhere() {
        return new IllegalStateException("the rows lie elsewhere");
    }
}
