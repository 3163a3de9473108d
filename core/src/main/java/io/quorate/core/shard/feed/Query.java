package io.quorate.core.shard.feed;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Glob;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Refusal;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.store.FeedRows.Place;
import java.util.Optional;
import java.util.OptionalLong;

/// The arguments of `CHANGES`.
///
/// @param countMax 0 if only the place of the start is wanted
/// @param blockMillis 0 to wait for ever; empty not to wait
record Query(
        String table,
        Start start,
        Optional<Cursor> cursor,
        Optional<Cursor> until,
        Selection selection,
        int countMax,
        OptionalLong blockMillis) {
    /// Where a reader begins.
    enum Start {
        CURSOR,
        NOW,
        OLDEST
    }

    private static final int USUAL_COUNT = 1_000;

    /// More events than fit into a [Batch].
    private static final int COUNT_MAX = 65_536;

    /// Each event may be matched against the pattern on a shard's thread.
    private static final int PATTERN_BYTES_MAX = 4_096;

    private static final String SYNTAX =
            "ERR syntax error: CHANGES table cursor|NOW|OLDEST [UNTIL cursor] [MATCH pattern] [SLOTS first last] [COUNT n] [BLOCK ms]";

    /// @throws Refusal if the arguments are invalid
    static Query parse(byte[][] words) {
        String table = Errors.quoted(words[1]);
        Start start = Execution.says(words[2], "NOW")
                ? Start.NOW
                : Execution.says(words[2], "OLDEST") ? Start.OLDEST : Start.CURSOR;
        Optional<Cursor> cursor = start == Start.CURSOR ? Optional.of(Cursor.parse(words[2], table)) : Optional.empty();
        Optional<Cursor> until = Optional.empty();
        Glob pattern = Glob.ALL;
        long firstSlot = 0;
        long lastSlot = HashSlot.COUNT - 1;
        long count = USUAL_COUNT;
        OptionalLong block = OptionalLong.empty();
        boolean endsAtStart = false;
        for (int at = 3; at < words.length; at += 2) {
            if (at + 1 == words.length) throw new Refusal(SYNTAX);
            byte[] value = words[at + 1];
            if (Execution.says(words[at], "UNTIL") && start == Start.OLDEST && Execution.says(value, "OLDEST"))
                endsAtStart = true;
            else if (Execution.says(words[at], "UNTIL")
                    && (Execution.says(value, "NOW") || Execution.says(value, "OLDEST")))
                throw new Refusal("ERR UNTIL needs a cursor: CHANGES " + table + " NOW gives the present one");
            else if (Execution.says(words[at], "UNTIL")) until = Optional.of(Cursor.parse(value, table));
            else if (Execution.says(words[at], "MATCH")) pattern = new Glob(value);
            else if (Execution.says(words[at], "COUNT")) count = number(value);
            else if (Execution.says(words[at], "BLOCK")) block = OptionalLong.of(number(value));
            else if (Execution.says(words[at], "SLOTS") && at + 2 < words.length) {
                firstSlot = number(value);
                lastSlot = number(words[++at + 1]);
            } else throw new Refusal(SYNTAX);
        }
        if (count < 1) throw new Refusal("ERR COUNT must be at least 1");
        if (block.orElse(0) < 0) throw new Refusal("ERR timeout is negative");
        if (pattern.pattern().length > PATTERN_BYTES_MAX)
            throw new Refusal("ERR the pattern of MATCH may have at most " + PATTERN_BYTES_MAX + " bytes");
        if (firstSlot < 0 || lastSlot < firstSlot || lastSlot >= HashSlot.COUNT)
            throw new Refusal(
                    "ERR SLOTS needs a first and a last slot from 0 to " + (HashSlot.COUNT - 1) + ", in that order");
        var selection = new Selection(pattern, (int) firstSlot, (int) lastSlot + 1);
        return endsAtStart
                ? new Query(table, start, cursor, Optional.empty(), selection, 0, OptionalLong.empty())
                : new Query(table, start, cursor, until, selection, (int) Math.min(count, COUNT_MAX), block);
    }

    private static long number(byte[] word) {
        return Numbers.integer(word, 0, word.length);
    }

    /// The place at which the read ends.
    Place end() {
        return until.map(Cursor::place).orElse(Place.END);
    }
}
