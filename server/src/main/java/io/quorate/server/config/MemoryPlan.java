package io.quorate.server.config;

import io.quorate.core.identity.ShardId;
import io.quorate.core.store.RowMemory;
import io.quorate.server.config.Kind.Bytes;
import io.quorate.server.log.NodeLog;
import io.quorate.server.memory.SpareMemory;
import io.quorate.storage.StandingFile;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/// Divides a node's memory between caches, clients, scripts and writes on their way to the disk, for the keys that are
/// not set.
///
/// The row cache has no fixed share. It takes what the rest of the node does not use: see [#spare].
///
/// A value that is being written exists up to five times: as received, as the newest state, on its way into the log,
/// on its way into the store, and once more while one of these buffers grows. So the largest value is limited to an
/// eighth of the heap's old generation. A node of a cluster holds more copies: see [#CLUSTER_WRITE_SHARE].
///
/// @param memoryBytes memory that the node may use in all: the limit of its container, or the machine's memory
/// @param heapBytes maximum size of the heap
public record MemoryPlan(long memoryBytes, long heapBytes) {
    private static final long MIB = 1L << 20;
    /// System property with the memory that the start script found and sized the heap by.
    private static final String MEMORY = "quorate.memory";
    /// System property with the bytes by which the start script has enlarged the spare survivor space.
    private static final String UNREPORTED_HEAP = "quorate.unreported-heap-bytes";
    /// Maximum size of the young generation: at most two fifths of the heap, up to this limit.
    private static final long YOUNG_BYTES_MAX = 160 * MIB;
    /// The JVM's code and threads, socket buffers, and RocksDB without its caches.
    private static final long FIXED_BYTES = 160 * MIB;
    /// Least memory that the row cache leaves unused: a flush and a compaction may begin at any time.
    private static final long MARGIN_BYTES_MIN = 64 * MIB;
    /// Maximum size of the rows that one command may read, with enough memory.
    private static final long READ_BYTES_MAX = 1024 * MIB;
    /// Maximum size of the rows that one command may read in a cluster, with enough memory.
    private static final long CLUSTER_READ_BYTES_MAX = 128 * MIB;
    /// Maximum size of the rows that one command may write, with enough memory: twice the largest value.
    private static final long WRITE_BYTES_MAX = 128 * MIB;

    /// The part of the heap for one write in a cluster. Up to 20 copies of such writes meet at a leader: in the
    /// requests of each node, in its own forwarded ones, in kept entries, and on their way to each follower, to
    /// the log and to the store.
    private static final int CLUSTER_WRITE_SHARE = 25;

    /// The heap that a member of a cluster takes at rest, and that writes therefore lack.
    private static final long CLUSTER_RESTING_BYTES = 20 * MIB;

    /// Most arguments of a request with enough memory, and the heap for each: a key becomes a dozen objects.
    private static final long ARGUMENTS_MAX = 1 << 20;

    private static final long ARGUMENT_HEAP_BYTES = 768;

    /// The size of a short argument in a request, with its overhead. The most arguments fit if they are short.
    private static final long SHORT_ARGUMENT_BYTES = 48;

    /// Most memory of one shard's scripts, with enough memory.
    private static final long SCRIPT_BYTES_MAX = 256 * MIB;

    /// The part of the old generation for the values of scripts, and the most that a setting may give them.
    private static final int SCRIPT_SHARE = 3;

    /// The parts of the old generation for the backlog, and of the memory for a write buffer.
    private static final int BACKLOG_SHARE = 12;

    private static final int WRITE_BUFFER_SHARE = 48;

    /// The part of the memory for RocksDB's indexes: on the smallest node, those of some 18 million small rows.
    private static final int INDEX_SHARE = 16;

    /// Cached ranges get a part of the heap above that which requests of the largest size may fill.
    private static final long TIGHT_HEAP_BYTES = 384 * MIB;

    private static final int RANGE_SHARE = 8;

    /// Most memory of cached ranges. Their rows are counted in 31 bits.
    private static final long RANGE_BYTES_MAX = 8_192 * MIB;

    /// Heap below which a shard, with its buffers, leaves too little for requests.
    private static final long SHARD_HEAP_BYTES_NEEDED = 32 * MIB;

    /// Heap for each shard of a new cluster: that of the smallest node.
    private static final long SHARD_HEAP_BYTES_MIN = 128 * MIB;

    /// The plan of this process. Without a start script the heap is assumed to be two fifths of the memory.
    ///
    /// @throws ConfigurationException if the memory is given, but not as a size
    public static MemoryPlan ofThisProcess() {
        long heap = Runtime.getRuntime().maxMemory() + Long.getLong(UNREPORTED_HEAP, 0);
        String memory = System.getProperty(MEMORY);
        if (memory == null) return new MemoryPlan(heap * 5 / 2, heap);
        try {
            return new MemoryPlan(new Bytes(MIB, Long.MAX_VALUE).parse(memory), heap);
        } catch (IllegalArgumentException wrong) {
            throw new ConfigurationException("QUORATE_MEMORY: " + memory + " (must be a size, as 768m)");
        }
    }

    /// True if the default of a key depends on the memory.
    static boolean sets(Key<?> key) {
        return new MemoryPlan(0, 0).values().containsKey(key);
    }

    /// Sets the memory keys that were not set to their share. Logs the shares, and a warning if they exceed the memory.
    ///
    /// @throws ConfigurationException if scripts could fill the heap
    public Configuration fit(Configuration given) {
        Configuration fitted = given;
        for (Map.Entry<Key<Long>, Long> each : values().entrySet()) {
            Key<Long> key = each.getKey();
            if (!given.has(key)) fitted = fitted.with(key, key.kind().nearest(each.getValue()));
        }
        long largest = fitted.get(Keys.PROTO_MAX_BULK_LEN);
        if (!given.has(Keys.PROTO_MAX_BULK_LEN) && isInCluster(given)) {
            largest = Math.clamp(clusterWriteShare() / MIB * MIB, MIB, largest);
            fitted = fitted.with(Keys.PROTO_MAX_BULK_LEN, largest);
        }
        if (!given.has(Keys.REQUEST_BYTES_MAX)) {
            long least = given.has(Keys.PROTO_MAX_BULK_LEN) ? 0 : argumentsMax() * SHORT_ARGUMENT_BYTES;
            fitted = fitted.with(Keys.REQUEST_BYTES_MAX, Math.max(largest + largest / 2, least));
        }
        if (!given.has(Keys.OUTPUT_BYTES_MAX)) {
            long pause = fitted.get(Keys.OUTPUT_PAUSE_BYTES);
            fitted = fitted.with(Keys.OUTPUT_BYTES_MAX, Math.max(pause, fitted.get(Keys.OUTPUT_BYTES_MAX)));
        }
        checkScripts(fitted.get(Keys.SCRIPTS_MEMORY_BYTES));
        report(fitted);
        warn(fitted);
        return fitted;
    }

    /// True for a member of a cluster, and for a node that is to become one, also one with several shards by itself.
    private static boolean isInCluster(Configuration given) {
        return !given.get(Keys.JOIN).isBlank()
                || given.count(Keys.SHARDS) > 1
                || StandingFile.isIn(Path.of(given.get(Keys.DATA)));
    }

    /// Any client could fill the memory of scripts, so it has to exist.
    private void checkScripts(long bytes) {
        long most = Math.max(
                oldBytes() / SCRIPT_SHARE, Keys.SCRIPTS_MEMORY_BYTES.kind().nearest(0L));
        if (bytes <= most) return;
        throw new ConfigurationException("scripts.memory-bytes: " + bytes / MIB + " MiB (must be at most " + most / MIB
                + " MiB with a heap of " + heapBytes / MIB + " MiB): lower it, or set a larger QUORATE_HEAP");
    }

    private void report(Configuration fitted) {
        NodeLog.info(
                "memory.plan",
                "memory",
                memoryBytes,
                "heap",
                heapBytes,
                "row-cache",
                fitted.get(Keys.ROWS_CACHE_BYTES),
                "block-cache",
                fitted.get(Keys.STORE_BLOCK_CACHE_BYTES),
                "indexes",
                indexBytes(),
                "write-buffers",
                2 * fitted.get(Keys.STORE_WRITE_BUFFER_BYTES),
                "scripts",
                fitted.get(Keys.SCRIPTS_MEMORY_BYTES),
                "range-cache",
                rangeBytesMax());
    }

    /// The sum of the shares that lie on the heap.
    long wantedHeapBytes(Configuration fitted) {
        return fitted.get(Keys.ROWS_BACKLOG_BYTES)
                + fitted.get(Keys.CLIENTS_BYTES_MAX)
                + 3 * fitted.get(Keys.PROTO_MAX_BULK_LEN)
                + rangeBytesMax()
                + RowMemory.hotBytesMax(rangeBytesMax());
    }

    /// The heap for the cached ranges of all shards together.
    public long rangeBytesMax() {
        long spareBytes = Math.clamp((heapBytes - TIGHT_HEAP_BYTES) / RANGE_SHARE, 0, RANGE_BYTES_MAX);
        return Math.max(spareBytes, RowMemory.rangeBytesMax(readBytesMax()));
    }

    private void warn(Configuration fitted) {
        long onHeap = wantedHeapBytes(fitted);
        if (onHeap > heapBytes) {
            NodeLog.warn(
                    "memory.heap-small",
                    "heap",
                    heapBytes,
                    "wanted",
                    onHeap,
                    "why",
                    "rows.backlog-bytes, limits.clients-bytes, three values of proto-max-bulk-len and the range cache",
                    "effect",
                    "the node may run out of heap under load: lower them, or set a larger QUORATE_HEAP");
        }
        long all = heapBytes
                + FIXED_BYTES / 2
                + (isCacheSet(fitted) ? fitted.get(Keys.ROWS_CACHE_BYTES) : 0)
                + fitted.get(Keys.STORE_BLOCK_CACHE_BYTES)
                + indexBytes()
                + 2 * fitted.get(Keys.STORE_WRITE_BUFFER_BYTES);
        if (all > memoryBytes) {
            NodeLog.warn(
                    "memory.small",
                    "memory",
                    memoryBytes,
                    "wanted",
                    all,
                    "why",
                    "the heap, rows.cache-bytes if it is set, store.block-cache-bytes,"
                            + " the store's indexes and two of store.write-buffer-bytes",
                    "effect",
                    "the operating system may kill the node under load: lower them");
        }
    }

    /// The memory for the row cache. Three of the largest values fit beside it, or the largest script, because the
    /// cache shrinks only after the rest of the node has grown.
    public SpareMemory spare(Configuration fitted) {
        long largest = fitted.get(Keys.PROTO_MAX_BULK_LEN);
        // Twice a size that is set: more than the rows and their index ever take.
        long certain = isCacheSet(fitted) ? 2 * fitted.get(Keys.ROWS_CACHE_BYTES) : oldBytes() / 6;
        long burst = Math.max(3 * largest, fitted.get(Keys.SCRIPTS_MEMORY_BYTES));
        return new SpareMemory(Path.of("/proc"), memoryBytes - Math.max(burst, MARGIN_BYTES_MIN), certain);
    }

    /// One shard's part of a size. A planned size that has reached its cap is divided only as far as memory is short.
    public long share(Configuration fitted, Key<Long> key, int shardCount) {
        long whole = fitted.get(key);
        boolean isPlanned = whole == key.kind().nearest(values().getOrDefault(key, 0L));
        long uncapped = whole;
        if (key.equals(Keys.ROWS_BACKLOG_BYTES)) uncapped = oldBytes() / BACKLOG_SHARE;
        if (key.equals(Keys.STORE_WRITE_BUFFER_BYTES)) uncapped = memoryBytes / WRITE_BUFFER_SHARE;
        if (key.equals(Keys.SCRIPTS_MEMORY_BYTES)) uncapped = oldBytes() / SCRIPT_SHARE;
        return key.kind().nearest(Math.min(whole, (isPlanned ? Math.max(whole, uncapped) : whole) / shardCount));
    }

    /// The number of shards of a new cluster: one for every two processors, as far as the heap has room.
    public int shardCount(int processorCount) {
        return Math.clamp(Math.min(processorCount / 2, heapBytes / SHARD_HEAP_BYTES_MIN), 1, ShardId.COUNT_MAX);
    }

    /// The most shards that may be asked for.
    public int shardCountMax() {
        return Math.clamp(heapBytes / SHARD_HEAP_BYTES_NEEDED, 1, ShardId.COUNT_MAX);
    }

    /// True if the size of the row cache is not the plan's. Such a cache does not shrink.
    private boolean isCacheSet(Configuration fitted) {
        return !fitted.get(Keys.ROWS_CACHE_BYTES)
                .equals(Keys.ROWS_CACHE_BYTES.kind().nearest(cacheBytesMax()));
    }

    /// The memory for the whole indexes and filters of RocksDB's files. Further ones share the block cache.
    public long indexBytes() {
        return memoryBytes / INDEX_SHARE;
    }

    private long argumentsMax() {
        return Math.min(heapBytes / ARGUMENT_HEAP_BYTES, ARGUMENTS_MAX);
    }

    private long cacheBytesMax() {
        return memoryBytes / 4 * 3;
    }

    private long scriptBytes() {
        return Math.min(oldBytes() / SCRIPT_SHARE / MIB * MIB, SCRIPT_BYTES_MAX);
    }

    /// The part of the heap that certainly is old generation.
    private long oldBytes() {
        return heapBytes - Math.min(YOUNG_BYTES_MAX, heapBytes * 2 / 5);
    }

    /// Maximum size of the rows that one command may read.
    public long readBytesMax() {
        return Math.min(READ_BYTES_MAX, heapBytes / 4);
    }

    /// As [#readBytesMax()], in a cluster: the reply may be forwarded to another node in one frame of at most 256
    /// MiB, and the sender holds about three copies of it.
    public long clusterReadBytesMax() {
        return Math.min(CLUSTER_READ_BYTES_MAX, heapBytes / 10);
    }

    /// Maximum size of the keys that one command lists: as much as it may read.
    public long listingBytesMax(Configuration configuration) {
        return isInCluster(configuration) ? clusterReadBytesMax() : readBytesMax();
    }

    /// Maximum size of the rows that one command may write: a little more than the largest request of a small node.
    public long writeBytesMax() {
        return Math.min(WRITE_BYTES_MAX, heapBytes / 9);
    }

    /// As [#writeBytesMax()], in a cluster. The largest value always fits, with its key.
    public long clusterWriteBytesMax(long valueBytesMax) {
        return Math.min(writeBytesMax(), Math.max(clusterWriteShare(), valueBytesMax + MIB));
    }

    private long clusterWriteShare() {
        return (heapBytes - CLUSTER_RESTING_BYTES) / CLUSTER_WRITE_SHARE;
    }

    /// Maximum size of the published messages on their way to other shards and nodes.
    public long publishedBytesMax() {
        return heapBytes / 6;
    }

    /// Maximum size of all libraries in a cluster. While they are replaced, about ten copies exist: in the request, the
    /// log, the old and the new metadata, and on their way into the store and the file.
    public long libraryBytesMax() {
        return oldBytes() / 20 / MIB * MIB;
    }

    private Map<Key<Long>, Long> values() {
        long old = oldBytes();
        long clients = old / 4;
        Map<Key<Long>, Long> values = new LinkedHashMap<>();
        values.put(Keys.ROWS_CACHE_BYTES, cacheBytesMax());
        values.put(Keys.ROWS_BACKLOG_BYTES, Math.min(old / BACKLOG_SHARE, 64 * MIB));
        values.put(Keys.CLIENTS_BYTES_MAX, clients);
        values.put(Keys.OUTPUT_PAUSE_BYTES, Math.min(clients / 8, 16 * MIB));
        values.put(Keys.UNANSWERED_BYTES_MAX, Math.min(clients / 16, 8 * MIB));
        long largest = Math.min(old / 8 / MIB * MIB, 64 * MIB);
        values.put(Keys.PROTO_MAX_BULK_LEN, largest);
        values.put(Keys.REQUEST_BYTES_MAX, largest + largest / 2);
        values.put(Keys.ARGUMENTS_MAX, argumentsMax());
        // A block holds one wanted row and many others, so a small node does better with the row cache.
        long blocks = Math.max(memoryBytes / 64, (memoryBytes - 1024 * MIB) / 6);
        values.put(Keys.STORE_BLOCK_CACHE_BYTES, Math.min(blocks, (memoryBytes - heapBytes - FIXED_BYTES) / 3));
        values.put(Keys.STORE_WRITE_BUFFER_BYTES, Math.min(memoryBytes / WRITE_BUFFER_SHARE, 64 * MIB));
        values.put(Keys.SCRIPTS_MEMORY_BYTES, scriptBytes());
        return values;
    }
}
