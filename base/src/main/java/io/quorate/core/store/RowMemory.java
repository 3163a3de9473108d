package io.quorate.core.store;

/// The memory that all partitions of a shard share for their rows: a cache of recently used rows, a cache of
/// ranges, the long values that are read most, and the overlays.
///
/// While a table moves, a key may have rows in two partitions. Each partition finds only its own.
public final class RowMemory {
    /// Most bytes that a command may read or write on a node with enough memory.
    public static final long COMMAND_BYTES_MAX = 128L << 20;

    /// The cache of ranges takes this part of the bytes that a command may read: 16 MiB with enough memory.
    private static final int READ_BYTES_PER_RANGE_BYTE = 8;

    /// [HotRows] get this part of the memory for ranges, on top of it.
    private static final int RANGE_BYTES_PER_HOT_BYTE = 4;

    private final RowCache cache;
    private final RangeCache ranges;
    private final HotRows hot;
    private final long readBytesMax;
    private final long writeBytesMax;
    private final Signposts signposts = new Signposts();
    private final Draws draws = new Draws();
    private final Successors successors = new Successors();
    private long overlayBytes;
    private long readRowsMax = Long.MAX_VALUE;

    /// @param cacheBytesMax memory for cached rows, bytes
    public RowMemory(long cacheBytesMax) {
        this(cacheBytesMax, COMMAND_BYTES_MAX, COMMAND_BYTES_MAX);
    }

    /// @param cacheBytesMax memory for cached rows, bytes
    /// @param readBytesMax most bytes of rows that a command may read
    /// @param writeBytesMax most bytes of rows that a command may write
    public RowMemory(long cacheBytesMax, long readBytesMax, long writeBytesMax) {
        this(cacheBytesMax, CacheBlocks.HEAP, rangeBytesMax(readBytesMax), readBytesMax, writeBytesMax);
    }

    /// Memory that caches nothing.
    static RowMemory none(long readBytesMax, long writeBytesMax) {
        return new RowMemory(0, CacheBlocks.HEAP, 0, readBytesMax, writeBytesMax);
    }

    /// @param blocks the memory of the row cache
    /// @param rangeBytesMax heap for the cache of ranges, bytes
    public RowMemory(
            long cacheBytesMax, CacheBlocks blocks, long rangeBytesMax, long readBytesMax, long writeBytesMax) {
        cache = new RowCache(cacheBytesMax, blocks);
        ranges = new RangeCache(rangeBytesMax, cacheBytesMax);
        hot = new HotRows(hotBytesMax(rangeBytesMax));
        this.readBytesMax = readBytesMax;
        this.writeBytesMax = writeBytesMax;
    }

    /// Bounds the number of rows that are fetched for one command.
    public void limitRows(long countMax) {
        readRowsMax = countMax;
    }

    /// Most rows that are fetched for one command.
    public long readRowsMax() {
        return readRowsMax;
    }

    /// Most heap for [HotRows] beside a cache of ranges, bytes.
    public static long hotBytesMax(long rangeBytesMax) {
        return rangeBytesMax / RANGE_BYTES_PER_HOT_BYTE;
    }

    /// Heap for the cache of ranges on a node that has none to spare, bytes.
    ///
    /// @param readBytesMax most bytes of rows that a command may read
    public static long rangeBytesMax(long readBytesMax) {
        return Math.min(readBytesMax, COMMAND_BYTES_MAX) / READ_BYTES_PER_RANGE_BYTE;
    }

    /// Most bytes of rows that a command may read. Its replies and the rows fetched for it are in memory at the
    /// same time.
    public long readBytesMax() {
        return readBytesMax;
    }

    /// Most bytes of rows that a command may write. Up to three copies are in memory at the same time: in the
    /// newest state, on the way to the log, and on the way to the store.
    public long writeBytesMax() {
        return writeBytesMax;
    }

    /// Shrinks the cache if the node needs its memory; called every tick.
    public void tick() {
        cache.tick();
    }

    RowCache cache() {
        return cache;
    }

    RangeCache ranges() {
        return ranges;
    }

    HotRows hot() {
        return hot;
    }

    Signposts signposts() {
        return signposts;
    }

    Draws draws() {
        return draws;
    }

    Successors successors() {
        return successors;
    }

    void overlayGrew(long bytes) {
        overlayBytes += bytes;
    }

    /// Memory of the records in all partitions that are not yet applied, bytes.
    public long overlayBytes() {
        return overlayBytes;
    }

    /// Memory of the cached rows, bytes.
    public long cacheBytes() {
        return cache.bytes();
    }

    /// Number of cached rows.
    public int cachedRowCount() {
        return cache.count();
    }
}
