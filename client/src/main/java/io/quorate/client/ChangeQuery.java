package io.quorate.client;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The changes of a table that a reader wants. The table needs the option `changes`.
///
/// @param from a cursor, [#OLDEST] or [#NOW]
/// @param until the cursor at which the reader ends; null for none
/// @param pattern as for `SCAN MATCH`
/// @param countMax most events of a page
public record ChangeQuery(
        String table, String from, @Nullable String until, String pattern, int firstSlot, int lastSlot, int countMax)
        implements Serializable {
    /// In front of the oldest event that is kept.
    public static final String OLDEST = "OLDEST";

    /// Behind all changes that are acknowledged by now.
    public static final String NOW = "NOW";

    /// The number of hash slots.
    public static final int SLOTS = 16_384;

    private static final int USUAL_COUNT = 1_000;

    /// All changes, from the oldest on.
    public static ChangeQuery of(String table) {
        return new ChangeQuery(table, OLDEST, null, "*", 0, SLOTS - 1, USUAL_COUNT);
    }

    public ChangeQuery from(String cursor) {
        return new ChangeQuery(table, cursor, until, pattern, firstSlot, lastSlot, countMax);
    }

    public ChangeQuery until(String cursor) {
        return new ChangeQuery(table, from, cursor, pattern, firstSlot, lastSlot, countMax);
    }

    public ChangeQuery matching(String keys) {
        return new ChangeQuery(table, from, until, keys, firstSlot, lastSlot, countMax);
    }

    /// Only the keys of some hash slots, so that several readers can share a feed.
    public ChangeQuery inSlots(int first, int last) {
        return new ChangeQuery(table, from, until, pattern, first, last, countMax);
    }

    public ChangeQuery inPagesOf(int count) {
        return new ChangeQuery(table, from, until, pattern, firstSlot, lastSlot, count);
    }

    /// The query whose only result is the cursor of [#NOW] or [#OLDEST]; empty if this one has a cursor.
    Optional<ChangeQuery> start() {
        if (from.equalsIgnoreCase(NOW))
            return Optional.of(of(table).matching(pattern).from(NOW));
        return from.equalsIgnoreCase(OLDEST)
                ? Optional.of(of(table).matching(pattern).until(OLDEST))
                : Optional.empty();
    }

    /// @param blockMillis 0 not to wait
    Request request(long blockMillis) {
        List<Object> words = new ArrayList<>(
                List.of(table, from, "MATCH", pattern, "SLOTS", firstSlot, lastSlot, "COUNT", countMax));
        if (until != null) words.addAll(List.of("UNTIL", until));
        if (blockMillis > 0) words.addAll(List.of("BLOCK", blockMillis));
        return Request.of("CHANGES", words);
    }
}
