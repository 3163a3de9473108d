package io.quorate.core.command.element;

import io.quorate.core.collection.Members;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Glob;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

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
    /// @param other parses an option of the command's own; returns how many arguments it takes, 0 if the option is
    ///     unknown
    public ElementCursor withOptions(Execution execution, int from, ToIntFunction<Integer> other) {
        for (int at = from; at < execution.count(); ) {
            boolean hasValue = at + 1 < execution.count();
            if (hasValue && execution.says(at, "COUNT")) {
                long wanted = execution.integer(at + 1);
                if (wanted < 1) throw new Refusal(Errors.SYNTAX);
                count = (int) Math.min(wanted, COUNT_MAX);
                at += 2;
            } else if (hasValue && execution.says(at, "MATCH")) {
                glob = new Glob(execution.argument(at + 1));
                at += 2;
            } else {
                int taken = other.applyAsInt(at);
                if (taken == 0) throw new Refusal(Errors.unknownScanOption(execution.argument(at)));
                at += taken;
            }
        }
        return this;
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

    /// True if the client asks for an element of this name.
    public boolean matches(byte[] name) {
        return glob.isAll() || glob.matches(name, 0, name.length);
    }

    /// The next matching members of a hash or a set.
    ///
    /// @param withValues whether each member is followed by its value
    public Reply over(Members members, boolean withValues) {
        Members.Portion portion = members.from(place, count);
        List<Reply> found = new ArrayList<>();
        for (Members.Member member : portion.members()) {
            if (!matches(member.name())) continue;
            found.add(Reply.bulk(member.name()));
            if (withValues) found.add(Reply.bulk(member.value()));
        }
        return reply(portion.next(), found);
    }

    /// The reply with the elements that were found.
    ///
    /// @param next the next cursor; 0 at the end
    public static Reply reply(long next, List<Reply> found) {
        return Reply.array(List.of(Reply.bulk(Numbers.bytes(next)), Reply.array(found)));
    }
}
