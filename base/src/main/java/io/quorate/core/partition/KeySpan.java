package io.quorate.core.partition;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The keys of a partition or of a move: those in a run of slots that lie between two bounds. Bounds are whole keys,
/// with one character for each byte, so that their order as text is the order of the bytes.
///
/// @param endSlot the slot behind the last
/// @param from the first possible key; empty if there is no lower bound
/// @param to the key behind the last; empty if there is no upper bound
public record KeySpan(int firstSlot, int endSlot, String from, String to) {
    public static final KeySpan ALL = ofSlots(0, HashSlot.COUNT);

    /// Longest bound. Every node keeps all bounds in memory.
    public static final int BOUND_BYTES_MAX = 4_096;

    /// The order of the spans of one placement.
    public static final Comparator<KeySpan> ORDER =
            Comparator.comparingInt(KeySpan::firstSlot).thenComparing(KeySpan::from);

    public KeySpan {
        if (firstSlot < 0 || firstSlot >= endSlot || endSlot > HashSlot.COUNT || !isBelow(from, to)) {
            throw new IllegalArgumentException("an empty span in the slots " + firstSlot + " to " + endSlot);
        }
    }

    /// All keys of some slots.
    public static KeySpan ofSlots(int firstSlot, int endSlot) {
        return new KeySpan(firstSlot, endSlot, "", "");
    }

    /// One of several runs of slots of nearly equal length.
    public static KeySpan share(int index, int count) {
        return ofSlots(index * HashSlot.COUNT / count, (index + 1) * HashSlot.COUNT / count);
    }

    /// A key as a bound.
    public static String bound(byte[] key) {
        return new String(key, StandardCharsets.ISO_8859_1);
    }

    public static byte[] bytes(String bound) {
        return bound.getBytes(StandardCharsets.ISO_8859_1);
    }

    /// True if a key is below an upper bound.
    public static boolean isBelow(String key, String to) {
        return to.isEmpty() || key.compareTo(to) < 0;
    }

    public int slotCount() {
        return endSlot - firstSlot;
    }

    public boolean hasSlot(int slot) {
        return firstSlot <= slot && slot < endSlot;
    }

    public boolean contains(byte[] key) {
        return place(HashSlot.of(key), from.isEmpty() && to.isEmpty() ? "" : bound(key)) == 0;
    }

    /// Negative for a key before this span in [#ORDER], 0 for one inside, positive for one behind.
    public int place(int slot, String key) {
        if (!hasSlot(slot)) return slot < firstSlot ? -1 : 1;
        if (key.compareTo(from) < 0) return -1;
        return isBelow(key, to) ? 0 : 1;
    }

    public KeySpan inSlots(int first, int end) {
        return new KeySpan(first, end, from, to);
    }

    public KeySpan between(String lower, String upper) {
        return new KeySpan(firstSlot, endSlot, lower, upper);
    }

    /// The keys of this span between two bounds; empty if it has none.
    public Optional<KeySpan> within(String lower, String upper) {
        String first = lower.compareTo(from) > 0 ? lower : from;
        String end = upper.isEmpty() || !isBelow(upper, to) ? to : upper;
        return isBelow(first, end) ? Optional.of(between(first, end)) : Optional.empty();
    }

    /// This span together with one that it adjoins; empty if they form no span.
    public Optional<KeySpan> with(KeySpan other) {
        if (ORDER.compare(this, other) > 0) return other.with(this);
        if (endSlot == other.firstSlot && from.equals(other.from) && to.equals(other.to)) {
            return Optional.of(inSlots(firstSlot, other.endSlot));
        }
        boolean adjoins =
                firstSlot == other.firstSlot && endSlot == other.endSlot && !to.isEmpty() && to.equals(other.from);
        return adjoins ? Optional.of(between(from, other.to)) : Optional.empty();
    }

    /// The rest of this span without a part at one of its ends; empty if that is no such part, or the whole.
    public Optional<KeySpan> without(KeySpan part) {
        List<KeySpan> rests = new ArrayList<>();
        if (firstSlot < part.firstSlot) rests.add(inSlots(firstSlot, part.firstSlot));
        if (part.endSlot < endSlot) rests.add(inSlots(part.endSlot, endSlot));
        if (from.compareTo(part.from) < 0) rests.add(between(from, part.from));
        if (!part.to.isEmpty() && isBelow(part.to, to)) rests.add(between(part.to, to));
        return rests.stream()
                .filter(rest -> rest.with(part).equals(Optional.of(this)))
                .findFirst();
    }

    public void encode(ByteSink sink) {
        sink.putVarint(firstSlot);
        sink.putVarint(endSlot);
        sink.putSized(bytes(from));
        sink.putSized(bytes(to));
    }

    /// @throws MalformedException if the bytes are no span
    public static KeySpan decode(ByteSource source) {
        try {
            return new KeySpan(
                    (int) source.getVarint(),
                    (int) source.getVarint(),
                    bound(source.getSized()),
                    bound(source.getSized()));
        } catch (IllegalArgumentException empty) {
            throw new MalformedException(String.valueOf(empty.getMessage()));
        }
    }
}
