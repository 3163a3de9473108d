package io.quorate.core.bulk;

import io.quorate.core.control.metadata.Spans;
import io.quorate.core.partition.GatheredKeys;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.partition.PrefixSet;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The progress of a bulk read in a placement with gathered keys.
///
/// The keys of a slot lie in two partitions, and may change between them at any time, but always by prefixes of their
/// [names][PrefixSet]. So the cursor divides the names into intervals, each with its next row. A page continues the
/// first unfinished interval, and all others that stand at the same row and lie in the same partition now.
///
///     | G | count | row sized | ... | lower bound sized | index of its row | ... |
///
/// The cursor of a user who may not learn the prefixes has the [numbers][#boundsOf] of the bounds. It holds only as
/// long as the prefixes keep their version.
///
///     | N | version | count | row sized | ... | number of the lower bound u16 | index of its row | ... |
final class NameCursor {
    private static final byte MARK = 'G';
    private static final byte NUMBERED_MARK = 'N';
    private static final int USUAL_BYTES = 128;

    /// The next row of each interval, by its lower bound.
    private final NavigableMap<String, RowKey> rows;

    /// The row of a finished interval.
    private final RowKey end;

    /// The lower bounds of the intervals of the next page.
    private final Set<String> chosen = new TreeSet<>();

    private final GatheredKeys gathered;
    private final RowKey row;
    private final Spans.Owner owner;

    private NameCursor(NavigableMap<String, RowKey> rows, RowKey end, Spans spans) {
        this.rows = rows;
        this.end = end;
        gathered = spans.gathered();
        String first = rows.entrySet().stream()
                .filter(each -> each.getValue().compareTo(end) < 0)
                .findFirst()
                .orElseThrow(Rest::invalid)
                .getKey();
        row = rowOf(first);
        int slot = Key.slotOfHead(row);
        PrefixSet prefixes = spans.gathered().in(slot);
        for (String prefix : prefixes.origins().keySet()) {
            rows.put(prefix, rowOf(prefix));
            PrefixSet.behind(prefix).ifPresent(bound -> rows.put(bound, rowOf(bound)));
        }
        boolean isCommon = prefixes.hasName(first);
        rows.forEach((bound, next) -> {
            if (next.equals(row) && prefixes.hasName(bound) == isCommon) chosen.add(bound);
        });
        Spans.Owner whole = isCommon ? new Spans.Owner(spans.common(), KeySpan.ALL) : spans.ownerOf(slot, "");
        int reached = spans.gathered().reachedSlot();
        owner = new Spans.Owner(
                whole.number(),
                KeySpan.ofSlots(slot, Math.min(whole.span().endSlot(), slot < reached ? reached : HashSlot.COUNT)));
    }

    /// The cursor of a read in which all names stand at one row.
    static NameCursor at(RowKey row, RowKey end, Spans spans) {
        return new NameCursor(new TreeMap<>(Collections.singletonMap("", row)), end, spans);
    }

    static boolean isOne(RowKey cursor) {
        return cursor.bytes().length > 0 && (cursor.bytes()[0] == MARK || cursor.bytes()[0] == NUMBERED_MARK);
    }

    /// All bounds that a read may meet, in the order of their numbers. Those of the former prefixes come last, because
    /// the end of a change removes them and keeps the version.
    private static List<String> boundsOf(GatheredKeys keys) {
        Set<String> bounds = new LinkedHashSet<>(List.of(""));
        for (PrefixSet prefixes : List.of(keys.next(), keys.former())) {
            for (String prefix : prefixes.origins().keySet()) {
                bounds.add(prefix);
                PrefixSet.behind(prefix).ifPresent(bounds::add);
            }
        }
        return List.copyOf(bounds);
    }

    private static String boundAt(int number, List<String> bounds) {
        if (number >= bounds.size()) throw KnownTables.prefixesChanged();
        return bounds.get(number);
    }

    private static int numberOf(String bound, List<String> bounds) {
        int number = bounds.indexOf(bound);
        if (number < 0) throw KnownTables.prefixesChanged();
        return number;
    }

    /// @param first the least row that the read may have
    static NameCursor decode(RowKey cursor, RowKey first, RowKey end, Spans spans) {
        NavigableMap<String, RowKey> rows = new TreeMap<>();
        try {
            var source = new ByteSource(cursor.bytes(), 1, cursor.bytes().length - 1);
            boolean isNumbered = cursor.bytes()[0] == NUMBERED_MARK;
            if (isNumbered) KnownTables.checkVersion(spans.gathered(), source.getVarint());
            List<String> bounds = isNumbered ? boundsOf(spans.gathered()) : List.of();
            List<RowKey> distinct = new ArrayList<>();
            for (int left = source.getCount(Key.HEAD_PREFIX); left > 0; left--)
                distinct.add(new RowKey(source.getSized()));
            if (distinct.stream().anyMatch(its -> its.compareTo(first) < 0 || its.bytes().length < Key.HEAD_PREFIX))
                throw Rest.invalid();
            while (source.remaining() > 0) {
                String bound = isNumbered ? boundAt(source.getShort(), bounds) : KeySpan.bound(source.getSized());
                int index = source.getShort();
                if (index >= distinct.size() || rows.size() == Short.MAX_VALUE) throw Rest.invalid();
                rows.put(bound, distinct.get(index));
            }
        } catch (MalformedException _) {
            throw Rest.invalid();
        }
        if (!rows.containsKey("")) throw Rest.invalid();
        return new NameCursor(rows, end, spans);
    }

    private RowKey rowOf(String name) {
        return Objects.requireNonNull(rows.floorEntry(name)).getValue();
    }

    /// The first possible row of the next page.
    RowKey row() {
        return row;
    }

    /// The partition of the next page, and the slots in which it has the page's names.
    Spans.Owner owner() {
        return owner;
    }

    /// True if the next page is to have a key of its partition.
    boolean has(byte[] key) {
        return chosen.contains(rows.floorKey(PrefixSet.nameOf(key)));
    }

    /// The cursor behind a page that has ended at a row; empty if nothing is left.
    ///
    /// @param namesPrefixes false if the cursor is to have numbers in place of the bounds
    Optional<RowKey> after(RowKey reached, boolean namesPrefixes) {
        NavigableMap<String, RowKey> left = new TreeMap<>();
        rows.forEach((bound, before) -> {
            RowKey next = chosen.contains(bound) ? reached : before;
            if (left.isEmpty() || !left.sequencedValues().getLast().equals(next)) left.put(bound, next);
        });
        if (left.size() == 1) return Optional.of(reached).filter(its -> its.compareTo(end) < 0);
        List<RowKey> distinct = List.copyOf(new TreeSet<>(left.values()));
        var sink = new ByteSink(USUAL_BYTES);
        sink.putByte(namesPrefixes ? MARK : NUMBERED_MARK);
        if (!namesPrefixes) sink.putVarint(gathered.version());
        List<String> bounds = namesPrefixes ? List.of() : boundsOf(gathered);
        sink.putVarint(distinct.size());
        for (RowKey each : distinct) sink.putSized(each.bytes());
        left.forEach((bound, next) -> {
            if (namesPrefixes) sink.putSized(KeySpan.bytes(bound));
            else sink.putShort(numberOf(bound, bounds));
            sink.putShort(Collections.binarySearch(distinct, next));
        });
        return Optional.of(new RowKey(sink.toByteArray()));
    }
}
