package io.quorate.server.memory;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/// Gives the memory of dead objects back after a burst of writes, so that the row cache can take it.
///
/// Writes that wait for the store outlive the young generation. The serial collector lets the old one grow with them up
/// to its limit, and collects it only when it is full: a node that then only reads would keep that memory for ever.
public final class HeapShrinker {
    /// Collections that it takes to shrink the heap: the JVM returns 0, 10, 40 and 100 % of what it can.
    static final int STEPS = 4;
    /// Looks in a row without new old objects, until the burst counts as over.
    static final int CALM_LOOKS = 2;

    /// Least growth of the heap that is worth the pauses.
    private static final long GROWTH_BYTES_MIN = 64L << 20;
    /// The old generation grows by less than this between two looks if there is no burst.
    private static final long CALM_BYTES = 1L << 20;

    /// The JVM's heap.
    interface Heap {
        /// Memory that it has taken.
        long bytes();

        /// Bytes of the objects in the old generation; empty if the collector is not the serial one.
        OptionalLong oldBytes();

        /// Collects all of it, while all threads stand still.
        void collect();
    }

    private final Heap heap;
    private final BooleanSupplier isMemoryShort;
    /// The size of the heap at the start, or after it was shrunk.
    private long settledBytes;

    private long oldBytes;
    private int calmCount;
    private int stepCount;

    HeapShrinker(Heap heap, BooleanSupplier isMemoryShort) {
        this.heap = heap;
        this.isMemoryShort = isMemoryShort;
        settledBytes = heap.bytes();
    }

    /// For the heap of this process.
    public static HeapShrinker of(SpareMemory spare) {
        return new HeapShrinker(new OwnHeap(), spare::isShort);
    }

    /// Collects the heap if that is due. Called once a second, always by the same thread.
    public void look() {
        if (stepCount == 0 && (heap.bytes() - settledBytes < GROWTH_BYTES_MIN || !isMemoryShort.getAsBoolean())) return;
        OptionalLong old = heap.oldBytes();
        if (old.isEmpty()) return;
        calmCount = Math.abs(old.getAsLong() - oldBytes) < CALM_BYTES ? calmCount + 1 : 0;
        oldBytes = old.getAsLong();
        if (calmCount < CALM_LOOKS) return;
        heap.collect();
        oldBytes = heap.oldBytes().orElse(0);
        if (++stepCount < STEPS) return;
        stepCount = 0;
        calmCount = 0;
        settledBytes = heap.bytes();
    }

    private static final class OwnHeap implements Heap {
        @Override
        public long bytes() {
            return Runtime.getRuntime().totalMemory();
        }

        @Override
        public OptionalLong oldBytes() {
            for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
                if (pool.getName().equals("Tenured Gen"))
                    return OptionalLong.of(pool.getUsage().getUsed());
            }
            return OptionalLong.empty();
        }

        @Override
        public void collect() {
            System.gc();
        }
    }
}
