package io.quorate.storage;

import java.nio.file.Path;
import org.rocksdb.Env;
import org.rocksdb.HyperClockCache;
import org.rocksdb.Priority;

/// The parts of RocksDB that the stores of one node have in common: the block cache, and the threads for flushes and
/// compactions. Closed after the stores.
public final class SharedRocks implements AutoCloseable {
    /// Lets the block cache adapt to the size of its blocks.
    private static final long ANY_ENTRY_BYTES = 0;

    /// Lets RocksDB choose into how many parts the cache is divided.
    private static final int ANY_SHARD_BITS = -1;

    private final HyperClockCache blockCache;
    private final int storeCount;

    /// @param folder where RocksDB's library may be unpacked
    public SharedRocks(Path folder, long blockCacheBytes, int storeCount) throws UnusableStoreException {
        RocksLibrary.load(folder);
        this.storeCount = storeCount;
        blockCache = new HyperClockCache(blockCacheBytes, ANY_ENTRY_BYTES, ANY_SHARD_BITS, false);
        if (storeCount == 1) return;
        int threadCount = Math.min(storeCount, Runtime.getRuntime().availableProcessors());
        Env.getDefault().incBackgroundThreadsIfNeeded(threadCount, Priority.LOW);
        Env.getDefault().incBackgroundThreadsIfNeeded(threadCount, Priority.HIGH);
    }

    HyperClockCache blockCache() {
        return blockCache;
    }

    public int storeCount() {
        return storeCount;
    }

    @Override
    public void close() {
        blockCache.close();
    }
}
