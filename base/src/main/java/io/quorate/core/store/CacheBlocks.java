package io.quorate.core.store;

import java.nio.ByteBuffer;
import java.util.List;

/// The port to the memory of the row cache. The cache takes blocks as it grows, and returns some when the node needs
/// the memory for other work.
public interface CacheBlocks {
    /// Blocks on the heap, which is never short.
    CacheBlocks HEAP = new CacheBlocks() {
        @Override
        public ByteBuffer take(int bytes) {
            return ByteBuffer.allocate(bytes);
        }

        @Override
        public void giveBack(ByteBuffer block) {}

        @Override
        public long spareBytes(long expectedBytes) {
            return Long.MAX_VALUE;
        }
    };

    /// A new block with any content.
    ByteBuffer take(int bytes);

    /// Frees a block. It must not be used afterwards.
    void giveBack(ByteBuffer block);

    /// Loads bytes of blocks into the processor's cache, so that the waits for memory overlap. Only a hint.
    ///
    /// @param blocks at least one, all of the same size, which is a power of two
    /// @param positions of the bytes, counted from the start of the first block; overwritten
    default void prefetch(List<ByteBuffer> blocks, long[] positions, int count) {}

    /// Memory that the cache may still take, bytes; negative if it has to return some. A call may take some
    /// microseconds.
    ///
    /// @param expectedBytes memory that other work may soon take beyond what it has
    long spareBytes(long expectedBytes);
}
