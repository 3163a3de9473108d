package io.quorate.core.command.stream;

import io.quorate.core.collection.StreamEntry;
import io.quorate.core.collection.StreamId;
import io.quorate.core.command.Execution;
import io.quorate.core.command.LazyReplies;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ReplySize;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Ids of a stream's entries as clients write them: `<milliseconds>-<sequence>`, or the milliseconds alone.
final class StreamIds {
    private static final String INVALID = "ERR Invalid stream ID specified as stream command argument";
    private static final int LENGTH_MAX = 127;

    private StreamIds() {}

    /// Parses an id.
    ///
    /// @return without a sequence number, the first id of that millisecond
    /// @throws Refusal if it is none
    static StreamId parse(byte[] text) {
        StreamId id = parseOrNull(text, 0);
        if (id == null) throw new Refusal(INVALID);
        return id;
    }

    /// Parses several ids.
    ///
    /// @throws Refusal if one of them is none
    static List<StreamId> parseAll(Execution execution, int from) {
        List<StreamId> ids = new ArrayList<>(execution.count() - from);
        for (int place = from; place < execution.count(); place++) ids.add(parse(execution.argument(place)));
        return ids;
    }

    /// Parses an id; null if it is none.
    ///
    /// @param missing the sequence number of an id without one
    static @Nullable StreamId parseOrNull(byte[] text, long missing) {
        int dash = 0;
        while (dash < text.length && text[dash] != '-') dash++;
        byte[] millis = Arrays.copyOf(text, dash);
        if (text.length > LENGTH_MAX || !Numbers.isUnsigned(millis)) return null;
        if (dash == text.length) return new StreamId(Numbers.unsigned(millis), missing);
        byte[] sequence = Arrays.copyOfRange(text, dash + 1, text.length);
        return Numbers.isUnsigned(sequence) ? new StreamId(Numbers.unsigned(millis), Numbers.unsigned(sequence)) : null;
    }

    /// Parses the lower bound of a range: an id, `-`, `+`, or an id behind `(` that is not in the range.
    static StreamId lowest(byte[] text) {
        StreamId id = bound(text, 0);
        if (!isExclusive(text)) return id;
        if (id.equals(StreamId.MAX)) throw new Refusal("ERR invalid start ID for the interval");
        return id.next();
    }

    /// Parses the upper bound of a range: see [#lowest].
    static StreamId highest(byte[] text) {
        StreamId id = bound(text, -1);
        if (!isExclusive(text)) return id;
        if (id.equals(StreamId.MIN)) throw new Refusal("ERR invalid end ID for the interval");
        return id.previous();
    }

    private static boolean isExclusive(byte[] text) {
        return text.length > 1 && text[0] == '(';
    }

    /// Parses an id, `-` or `+`.
    static StreamId parseOrEdge(byte[] text) {
        return bound(text, 0);
    }

    private static StreamId bound(byte[] text, long missing) {
        if (isCharacter(text, '-')) return StreamId.MIN;
        if (isCharacter(text, '+')) return StreamId.MAX;
        StreamId id = parseOrNull(isExclusive(text) ? Arrays.copyOfRange(text, 1, text.length) : text, missing);
        if (id == null) throw new Refusal(INVALID);
        return id;
    }

    /// True if an argument is one character, such as `$`.
    static boolean isCharacter(byte[] text, char character) {
        return text.length == 1 && text[0] == character;
    }

    // ---- Replies ----

    static Reply reply(StreamId id) {
        return Reply.bulk(id.toString());
    }

    static Reply reply(List<StreamId> ids) {
        return Reply.array(ids.stream().map(StreamIds::reply).toList());
    }

    /// An entry: its id, and an array of its names and values.
    static Reply reply(StreamEntry entry) {
        return Reply.array(List.of(reply(entry.id()), Reply.bulks(entry.fields())));
    }

    static Reply entries(List<StreamEntry> entries) {
        long bytes = 0;
        for (StreamEntry entry : entries)
            bytes += entry.bytes() + (2L + entry.fields().size()) * ReplySize.OVERHEAD_BYTES;
        return Reply.array(new LazyReplies(entries.size(), bytes, index -> reply(entries.get(index))));
    }
}
