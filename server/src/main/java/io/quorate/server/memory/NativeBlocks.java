package io.quorate.server.memory;

import io.quorate.core.store.CacheBlocks;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.LongBinaryOperator;

/// Blocks outside the heap. Unlike the heap's, their memory goes back to the system as soon as they are freed.
///
/// For the shard's thread only, except [#close()].
public final class NativeBlocks implements CacheBlocks, AutoCloseable {
    /// All addresses. The checks of a load from this constant read no memory.
    @SuppressWarnings("restricted") // the start script allows it
    private static final MemorySegment MEMORY = MemorySegment.NULL.reinterpret(Long.MAX_VALUE);

    /// True once [Mappings] answers at once. Until then, and on other systems, blocks come from `malloc`.
    private volatile boolean hasMappings;

    private final IdentityHashMap<ByteBuffer, Arena> arenas = new IdentityHashMap<>();
    private final LongBinaryOperator spare;
    private long takenBytes;

    /// Keeps the compiler from removing the loads of [#prefetch].
    @SuppressWarnings("UnusedVariable")
    private int prefetchedSum;

    /// @param spare the spare memory, given the bytes of all blocks and those that are expected: [SpareMemory#bytes]
    public NativeBlocks(LongBinaryOperator spare) {
        this.spare = spare;
    }

    /// Prepares large pages on another thread.
    public void begin() {
        if (!System.getProperty("os.name").equals("Linux")) return;
        Thread.ofPlatform().name("cache-setup").daemon().start(() -> {
            try (Arena arena = Arena.ofConfined()) {
                MemorySegment _ = Mappings.map(1, arena);
            }
            hasMappings = true;
        });
    }

    @Override
    @SuppressWarnings("MustBeClosedChecker") // giveBack closes the arena
    public ByteBuffer take(int bytes) {
        Arena arena = Arena.ofShared();
        MemorySegment memory = hasMappings ? Mappings.map(bytes, arena) : arena.allocate(bytes, Long.BYTES);
        ByteBuffer block = memory.asByteBuffer();
        arenas.put(block, arena);
        takenBytes += bytes;
        return block;
    }

    @Override
    public void giveBack(ByteBuffer block) {
        Arena arena = arenas.remove(block);
        if (arena == null) throw new IllegalArgumentException("a block that was not taken here");
        takenBytes -= block.capacity();
        arena.close();
    }

    /// The processor has only some dozens of loads under way, and the checks for one read of a buffer take about
    /// ten loads. So one loop makes all checks, and a second one does nothing but wait for memory. No block is
    /// freed between the two, because only this thread frees blocks while it runs.
    @Override
    public void prefetch(List<ByteBuffer> blocks, long[] positions, int count) {
        int offsetBits = Integer.numberOfTrailingZeros(blocks.getFirst().capacity());
        long offsetMask = (1L << offsetBits) - 1;
        for (int i = 0; i < count; i++)
            positions[i] =
                    addressOf(blocks.get(Math.toIntExact(positions[i] >>> offsetBits)), positions[i] & offsetMask);

        int sum = 0;
        for (int i = 0; i < count; i++) sum += MEMORY.get(ValueLayout.JAVA_BYTE, positions[i]);
        prefetchedSum += sum;
    }

    /// Throws unless the byte can be read: a load from a wrong address would end the process.
    private static long addressOf(ByteBuffer block, long offset) {
        MemorySegment memory = MemorySegment.ofBuffer(block);
        if (!memory.isNative() || !memory.scope().isAlive())
            throw new IllegalArgumentException("a block on the heap, or one that was given back");
        return memory.address() + Objects.checkIndex(offset, memory.byteSize());
    }

    @Override
    public long spareBytes(long expectedBytes) {
        return spare.applyAsLong(takenBytes, expectedBytes);
    }

    /// Frees all blocks. After the shard's thread has ended.
    @Override
    public void close() {
        arenas.values().forEach(Arena::close);
        arenas.clear();
    }
}
