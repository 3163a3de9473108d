package io.quorate.core.command.element;

import io.quorate.core.collection.Members;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Glob;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import java.util.ArrayList;
import java.util.List;

/// `HSCAN`, `SSCAN` and `ZSCAN`: the elements of one collection in portions. The server keeps nothing between calls.
///
/// A cursor is the place in the order of names at which to continue; 0 is both the beginning and the end.
public final class ElementCursor {
    private static final int COUNT_DEFAULT = 10;
    /// Most elements that one call reads, whatever its `COUNT`: some milliseconds of the shard's time.
    private static final int COUNT_MAX = 10_000;

    private final long place;
    private int count = COUNT_DEFAULT;
    private Glob glob = Glob.ALL;
    private boolean hasValues;

    private ElementCursor(long place) {
        this.place = place;
    }

    /// Parses the cursor alone, which is checked before the key is read.
    public static ElementCursor at(Execution execution, int argument) {
        byte[] cursor = execution.argument(argument);
        if (!Numbers.isUnsigned(cursor)) throw new Refusal("ERR invalid cursor");
        return new ElementCursor(Numbers.unsigned(cursor));
    }

    /// Parses the options after the cursor.
    ///
    /// @param type of the collection, such as [Head#SET]
    public void readOptions(Execution execution, int type) {
        hasValues = type != Head.SET;
        for (int at = 3; at < execution.count(); at++) {
            boolean isLast = at + 1 == execution.count();
            if (!isLast && execution.says(at, "COUNT")) {
                long wanted = execution.integer(++at);
                if (wanted < 1) throw new Refusal(Errors.SYNTAX);
                count = (int) Math.min(wanted, COUNT_MAX);
            } else if (!isLast && execution.says(at, "MATCH")) {
                glob = new Glob(execution.argument(++at));
            } else if (type == Head.HASH && execution.says(at, "NOVALUES")) {
                hasValues = false;
            } else {
                throw new Refusal(Errors.unknownScanOption(execution.argument(at)));
            }
        }
    }

    /// The reply if there is no such key.
    public static Reply nothing() {
        return Reply.array(List.of(Reply.bulk(Numbers.bytes(0)), Reply.EMPTY_ARRAY));
    }

    /// The place at which to continue.
    public long place() {
        return place;
    }

    /// Number of elements to read.
    public int count() {
        return count;
    }

    /// True if each name in the reply is followed by its value or its score.
    public boolean hasValues() {
        return hasValues;
    }

    /// True if the client asks for an element of this name.
    public boolean matches(byte[] name) {
        return glob.isAll() || glob.matches(name, 0, name.length);
    }

    /// Carries out `HSCAN` or `SSCAN`.
    ///
    /// @param type [Head#HASH] or [Head#SET]
    public static Reply scan(Execution execution, int type) {
        ElementCursor cursor = at(execution, 2);
        Key key = execution.key(1);
        Head head = execution.read(key, type);
        if (head == null) return nothing();
        cursor.readOptions(execution, type);
        var members = new Members(execution.transaction(), key, type, head);
        Members.Portion portion = members.from(cursor.place, cursor.count);
        List<byte[]> found = new ArrayList<>(2 * portion.members().size());
        for (Members.Member member : portion.members()) {
            if (!cursor.matches(member.name())) continue;
            found.add(member.name());
            if (cursor.hasValues) found.add(member.value());
        }
        return reply(portion.next(), found);
    }

    /// The reply with the elements that were found.
    ///
    /// @param next the next cursor; 0 at the end
    public static Reply reply(long next, List<byte[]> found) {
        return Reply.array(List.of(Reply.bulk(Numbers.bytes(next)), Reply.bulks(found)));
    }
}
