package io.quorate.bench.single;

import io.quorate.bench.load.KeySpace;
import io.quorate.core.store.Key;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import io.quorate.storage.RocksConfig;
import io.quorate.storage.RocksStore;
import io.quorate.storage.UnusableStoreException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// Reads random keys from the files of a node that has ended: with RocksDB alone, on one thread.
final class StoreAlone {
    /// Keys that are made before the clock runs for their reads.
    private static final int PORTION = 10_000;

    private StoreAlone() {}

    /// Reads for one window to warm up, and for one more to measure.
    ///
    /// @param rows the node's folder of rows
    static double readsPerSecond(Path rows, KeySpace keys, Duration window) throws IOException {
        try (RocksStore store = RocksStore.open(rows, RocksConfig.DEFAULT, Runnable::run)) {
            store.readFromPageCache(() -> 0, () -> false); // by this clock no read is slow
            var random = new SplittableRandom(1);
            double _ = read(store, keys, random, window);
            return read(store, keys, random, window);
        } catch (UnusableStoreException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }

    private static double read(RocksStore store, KeySpace keys, SplittableRandom random, Duration window)
            throws IOException {
        long count = 0;
        long nanos = 0;
        for (; nanos < window.toNanos(); count += PORTION) {
            RowKey[] heads = Stream.generate(() -> keys.key(random.nextLong(keys.count())))
                    .limit(PORTION)
                    .map(key -> Key.of(key.getBytes(StandardCharsets.US_ASCII)).head())
                    .toArray(RowKey[]::new);
            long began = System.nanoTime();
            for (RowKey head : heads) {
                byte[] value = store.get(0, head);
                if (OrderedStore.isAbsent(value) || OrderedStore.isNotResident(value)) {
                    throw new IOException("RocksDB does not find the key " + Key.ofHead(head));
                }
            }
            nanos += System.nanoTime() - began;
        }
        return count * 1e9 / nanos;
    }
}
