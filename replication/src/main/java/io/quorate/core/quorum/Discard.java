package io.quorate.core.quorum;

import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Latest;
import io.quorate.core.merge.Stamp;
import io.quorate.core.store.RowKey;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// A value that last write wins has thrown away: the writer of the other value did not know of it.
///
/// @param row the row of the value
/// @param lost the value that was thrown away
/// @param kept the value or tombstone that replaced it
public record Discard(RowKey row, Latest lost, Latest kept) {
    /// Later writes that are looked at to find out whether one had replaced a value: a value is replaced soon or never.
    private static final int LATER_MAX = 100;

    /// The discards that a table has to answer for, each write once, ordered by row and stamp.
    ///
    /// A replica may tell of a value that a later write has replaced knowingly, because it met the winner before
    /// that write. Such a value is left out.
    ///
    /// @param noted what the replicas have noted
    public static List<Discard> merged(Iterable<Discard> noted) {
        SortedMap<RowKey, SortedMap<Stamp, Discard>> byRow = new TreeMap<>();
        SortedMap<RowKey, SortedMap<Stamp, Latest>> writes = new TreeMap<>();
        for (Discard each : noted) {
            byRow.computeIfAbsent(each.row, _ -> new TreeMap<>()).merge(each.lost.origin(), each, Discard::earlier);
            SortedMap<Stamp, Latest> its = writes.computeIfAbsent(each.row, _ -> new TreeMap<>());
            its.merge(each.lost.origin(), each.lost, Latest::merge);
            its.merge(each.kept.origin(), each.kept, Latest::merge);
        }
        List<Discard> merged = new ArrayList<>();
        byRow.forEach((row, discards) -> {
            SortedMap<Stamp, Latest> its = writes.getOrDefault(row, Collections.emptySortedMap());
            for (Discard each : discards.values()) if (!each.wasReplaced(its)) merged.add(each);
        });
        return merged;
    }

    private static Discard earlier(Discard one, Discard other) {
        return one.kept.compareTo(other.kept) <= 0 ? one : other;
    }

    /// True if a write that did not know of the winner had replaced this value knowingly.
    ///
    /// @param writes writes to the row, by the first stamp of each
    private boolean wasReplaced(SortedMap<Stamp, Latest> writes) {
        int left = LATER_MAX;
        for (Latest later : writes.tailMap(lost.origin()).values()) {
            if (later.hasSeen(lost.origin()) && !isWinner(later) && !later.hasSeen(kept.origin())) return true;
            if (--left == 0) return false;
        }
        return false;
    }

    private boolean isWinner(Latest write) {
        return write.origin().equals(kept.origin());
    }

    public void encode(ByteSink sink) {
        sink.putSized(row.bytes());
        lost.encode(sink);
        kept.encode(sink);
    }

    /// Decodes what [#encode] wrote.
    ///
    /// @throws MalformedException if the bytes are no discard
    public static Discard decode(ByteSource source) {
        return new Discard(new RowKey(source.getSized()), latest(source), latest(source));
    }

    private static Latest latest(ByteSource source) {
        if (Cell.decode(source) instanceof Latest latest) return latest;
        throw new MalformedException("a discarded cell of another kind");
    }
}
