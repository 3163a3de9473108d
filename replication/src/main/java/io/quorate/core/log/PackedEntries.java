package io.quorate.core.log;

import io.quorate.core.log.KeptEntries.Kept;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A block of [#COUNT] consecutive entries in a few arrays. Each entry is addressed by its slot, from 0.
///
/// Short write sets of one epoch are copied into the block. Other entries stay as they are.
final class PackedEntries {
    /// Entries in a block: one for each bit of an `int`.
    static final int COUNT = Integer.SIZE;

    /// Longest payload that is copied. Longer ones are too few to delay the garbage collector.
    static final int PAYLOAD_BYTES_MAX = 1_024;

    private final Position first;
    private final long[] lsns = new long[COUNT];
    /// Start of each payload in `payloads`, and the end of the last.
    private final int[] starts = new int[COUNT + 1];

    private final byte[] payloads;
    /// A bit for each slot with an early entry.
    private int earlyBits;
    /// Entries that were not copied; null if all were.
    private @Nullable Entry @Nullable [] whole;

    /// @param entries exactly [#COUNT] entries
    PackedEntries(List<Kept> entries) {
        first = entries.getFirst().entry().position();
        for (int slot = 0; slot < COUNT; slot++) {
            Entry entry = entries.get(slot).entry();
            lsns[slot] = entries.get(slot).lsn();
            boolean isCopied = entry.kind() == Entry.Kind.EFFECTS
                    && entry.epoch() == first.epoch()
                    && entry.payload().length <= PAYLOAD_BYTES_MAX;
            starts[slot + 1] = starts[slot] + (isCopied ? entry.payload().length : 0);
            if (entry.isEarly()) earlyBits |= 1 << slot;
            if (isCopied) continue;
            if (whole == null) whole = new Entry[COUNT];
            whole[slot] = entry;
        }
        payloads = new byte[starts[COUNT]];
        for (int slot = 0; slot < COUNT; slot++) {
            System.arraycopy(entries.get(slot).entry().payload(), 0, payloads, starts[slot], copiedBytes(slot));
        }
    }

    Entry entry(int slot) {
        Entry entry = whole(slot);
        if (entry != null) return entry;
        boolean isEarly = (earlyBits & 1 << slot) != 0;
        return new Entry(position(slot), isEarly, Arrays.copyOfRange(payloads, starts[slot], starts[slot + 1]));
    }

    Position position(int slot) {
        Entry entry = whole(slot);
        return entry != null ? entry.position() : new Position(first.epoch(), first.offset() + slot);
    }

    int payloadBytes(int slot) {
        Entry entry = whole(slot);
        return entry != null ? entry.payload().length : copiedBytes(slot);
    }

    long lsn(int slot) {
        return lsns[slot];
    }

    /// Lets go of the long payloads before a slot. These slots must not be read any more.
    void releaseBefore(int slot) {
        if (whole != null) Arrays.fill(whole, 0, slot, null);
    }

    private @Nullable Entry whole(int slot) {
        return whole == null ? null : whole[slot];
    }

    private int copiedBytes(int slot) {
        return starts[slot + 1] - starts[slot];
    }
}
