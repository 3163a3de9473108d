package io.quorate.core.log;

import io.quorate.core.codec.Fields;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Content of a loss ledger.
///
/// @param lost lost entries: true if the reply is known to have left, false if it may have
/// @param open entries of `lost` that may still be committed: another replica has them, and a later leader may find
///     them there
/// @param forgottenCount number of losses that are no longer listed, for want of room
/// @param digests digests of lost entries, where there was room for one
record Losses(
        SortedMap<Position, Boolean> lost,
        SortedSet<Position> open,
        long forgottenCount,
        SortedMap<Position, byte[]> digests) {
    static final Losses NONE = new Losses(Collections.emptySortedMap(), Collections.emptySortedSet(), 0);

    /// Losses without digests.
    Losses(SortedMap<Position, Boolean> lost, SortedSet<Position> open, long forgottenCount) {
        this(lost, open, forgottenCount, Collections.emptySortedMap());
    }

    private static final int KNOWN = 1;
    private static final int OPEN = 2;
    /// Smallest encoding of a loss: epoch, offset, flags.
    private static final int LOSS_BYTES_MIN = 3;

    void encode(ByteSink sink) {
        sink.putVarint(forgottenCount);
        sink.putVarint(lost.size());
        lost.forEach((entry, isKnown) -> {
            entry.encode(sink);
            sink.putByte((isKnown ? KNOWN : 0) | (open.contains(entry) ? OPEN : 0));
        });
        // Digests must stay the last field: the first release skips what follows the fields that it knows.
        if (digests.isEmpty()) return;
        Fields.put(sink, digests, Position::encode, (digest, to) -> to.putSized(digest));
    }

    static Losses decode(ByteSource source) {
        long forgottenCount = source.getVarint();
        SortedMap<Position, Boolean> lost = new TreeMap<>();
        SortedSet<Position> open = new TreeSet<>();
        for (int count = source.getCount(LOSS_BYTES_MIN); count > 0; count--) {
            Position entry = Position.decode(source);
            int flags = source.getByte();
            lost.put(entry, (flags & KNOWN) != 0);
            if ((flags & OPEN) != 0) open.add(entry);
        }
        if (source.remaining() == 0) return new Losses(lost, open, forgottenCount);
        SortedMap<Position, byte[]> digests =
                Fields.map(source, LOSS_BYTES_MIN, Position::decode, ByteSource::getSized);
        return new Losses(lost, open, forgottenCount, digests);
    }
}
