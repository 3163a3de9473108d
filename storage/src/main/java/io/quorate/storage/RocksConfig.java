package io.quorate.storage;

/// Limits on the memory, threads and open files of an ordered store on RocksDB. The defaults suit a small machine.
///
/// @param blockCacheBytes memory for blocks read from disk, 8 MiB to 1 TiB; indexes and filters take about two more
///     bytes a row
/// @param writeBufferBytes size of a write buffer, which holds rows until they are flushed; 1 MiB to 1 GiB
/// @param writeBufferCount write buffers: one takes new rows while the others are flushed; 2 to 16
/// @param readerCount threads for reads from disk; 1 to 64
/// @param waitingReadsMax reads that may wait for a reader thread; any more fail; 1 to 4 Mi
/// @param backgroundJobCount threads for flushes and compactions; 2 to 64
/// @param openFilesMax open files, at least 20; [#ALL_FILES] for no limit
public record RocksConfig(
        long blockCacheBytes,
        long writeBufferBytes,
        int writeBufferCount,
        int readerCount,
        int waitingReadsMax,
        int backgroundJobCount,
        int openFilesMax) {
    /// Keeps all files open.
    public static final int ALL_FILES = -1;

    public static final int OPEN_FILES_MIN = 20;

    private static final long KIB = 1024;
    private static final long MIB = 1024 * KIB;
    private static final long GIB = 1024 * MIB;

    /// For a machine with two cores, where the node may use half a gigabyte of memory. A waiting read takes about 200
    /// bytes, so all of them stay below 64 MiB; the largest allowed `MGET` of keys that are not in memory fits.
    public static final RocksConfig DEFAULT = new RocksConfig(64 * MIB, 32 * MIB, 2, 2, 256 * 1024, 2, ALL_FILES);

    /// A configuration with [#ALL_FILES].
    public RocksConfig(
            long blockCacheBytes,
            long writeBufferBytes,
            int writeBufferCount,
            int readerCount,
            int waitingReadsMax,
            int backgroundJobCount) {
        this(
                blockCacheBytes,
                writeBufferBytes,
                writeBufferCount,
                readerCount,
                waitingReadsMax,
                backgroundJobCount,
                ALL_FILES);
    }

    public RocksConfig {
        requireWithin("block cache, bytes", blockCacheBytes, 8 * MIB, 1024 * GIB);
        requireWithin("write buffer, bytes", writeBufferBytes, MIB, GIB);
        requireWithin("write buffers", writeBufferCount, 2, 16);
        requireWithin("readers", readerCount, 1, 64);
        requireWithin("waiting reads", waitingReadsMax, 1, 4 * MIB);
        requireWithin("background jobs", backgroundJobCount, 2, 64);
        if (openFilesMax != ALL_FILES) requireWithin("open files", openFilesMax, OPEN_FILES_MIN, Integer.MAX_VALUE);
    }

    private static void requireWithin(String what, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(what + ": " + value + " (must be from " + min + " to " + max + ")");
        }
    }
}
