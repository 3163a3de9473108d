package io.quorate.core.log;

import java.util.ArrayDeque;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The chunks of a snapshot that are on their way to one receiver.
///
/// The receiver asks for each chunk once it has stored the one before, which acknowledges that one. The window grows
/// while chunks take hardly longer than the bare round trip, and shrinks once they queue: entries share the link.
///
/// @see <a href="https://doi.org/10.1145/190314.190317">Brakmo et al. 1994, TCP Vegas</a>
final class ChunkWindow {
    /// With chunks of 1 MiB, the usual `move-rate` at a round trip of 500 ms.
    static final int SIZE_MAX = 16;

    /// Time for reading, sending and storing a chunk.
    private static final int WORK_TICKS = 2;

    private static final int PATIENCE_TICKS_MAX = 64;

    private record Sent(byte[] after, long tick) {}

    private final ArrayDeque<Sent> underWay = new ArrayDeque<>();

    /// The beginning of the next chunk; null once the last one is sent.
    private byte @Nullable [] next;

    private final int sizeMax;
    private int size;

    /// Time after which a chunk that is asked for again counts as lost.
    private long patienceTicks;

    ChunkWindow(int sizeMax) {
        this.sizeMax = sizeMax;
        size = Math.min(2, sizeMax);
    }

    /// Takes the receiver's request for a chunk.
    void asked(byte[] after, long nowTick, int roundTripTicks) {
        Sent oldest = underWay.peek();
        boolean isRepeated = oldest != null && Arrays.equals(oldest.after(), after);
        if (oldest != null && isRepeated && nowTick - oldest.tick() <= Math.max(patienceTicks, roundTripTicks)) return;
        boolean isProgress = !isRepeated
                && (Arrays.equals(after, next)
                        || underWay.stream().anyMatch(sent -> Arrays.equals(sent.after(), after)));
        if (!isProgress) {
            if (!underWay.isEmpty()) size = Math.max(1, size / 2);
            patienceTicks = Math.min(PATIENCE_TICKS_MAX, 2 * Math.max(patienceTicks, roundTripTicks));
            underWay.clear();
            next = after;
        }
        while (!underWay.isEmpty() && !Arrays.equals(underWay.element().after(), after)) {
            long tookTicks = nowTick - underWay.remove().tick();
            boolean isQuick = tookTicks <= roundTripTicks + roundTripTicks / 4 + WORK_TICKS;
            size = Math.clamp(size + (isQuick ? 1L : -1L), 1, sizeMax);
            patienceTicks = Math.min(PATIENCE_TICKS_MAX, 2 * tookTicks);
        }
    }

    /// The beginning of the chunk to send now; null if none is due.
    byte @Nullable [] due() {
        return underWay.size() < size ? next : null;
    }

    /// Takes a chunk that was read.
    ///
    /// @return false if the receiver has asked for another one meanwhile
    boolean sends(SnapshotChunk chunk, long nowTick) {
        if (!Arrays.equals(chunk.after(), next)) return false;
        underWay.add(new Sent(chunk.after(), nowTick));
        next = chunk.isLast() ? null : chunk.next();
        return true;
    }
}
