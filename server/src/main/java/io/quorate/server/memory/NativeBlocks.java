package io.quorate.server.memory;

import io.quorate.core.store.CacheBlocks;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.IdentityHashMap;
import java.util.function.LongBinaryOperator;

/// Blocks outside the heap. Unlike the heap's, their memory goes back to the system as soon as they are freed.
///
/// For the shard's thread only, except [#close()].
public final class NativeBlocks implements CacheBlocks, AutoCloseable {
    /// True once [Mappings] answers at once. Until then, and on other systems, blocks come from `malloc`.
    private volatile boolean hasMappings;

    private final IdentityHashMap<ByteBuffer, Arena> arenas = new IdentityHashMap<>();
    private final LongBinaryOperator spare;
    private long takenBytes;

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
