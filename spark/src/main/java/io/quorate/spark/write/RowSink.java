package io.quorate.spark.write;

import io.quorate.spark.store.RowKind;

/// Writes hashes or strings of JSON.
///
/// @param replaces whether a hash loses the fields that its row has no column for
record RowSink(Writes writes, RowKind kind, boolean replaces) implements Sink {
    @Override
    public void add(Change change) {
        writes.add(change.key(), change.requests(kind, replaces));
    }

    @Override
    public void finish() {
        writes.finish();
    }

    @Override
    public void close() {
        writes.close();
    }
}
