package io.quorate.core.command.string;

import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.OW;
import static io.quorate.core.command.KeyRange.Use.RO;
import static io.quorate.core.command.KeyRange.Use.RW;
import static io.quorate.core.command.KeyRange.Use.UPDATE;

import io.quorate.core.collection.Blocks;
import io.quorate.core.collection.Overwriting;
import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Events;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Gathering;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Strings as bit arrays, the highest bit of a byte first. Integers inside them are in [BitFields].
public final class Bits {
    private static final byte[] NO_BYTES = new byte[0];
    private static final int FULL = 0xff;

    /// Bytes that `BITPOS` reads first.
    private static final int SEARCHED_BYTES_MIN = 128;

    private Bits() {}

    /// @param valueBytesMax longest value that `SETBIT` may create, bytes: the limit of a bulk string
    public static List<Command> commands(long valueBytesMax) {
        return List.of(
                named("setbit")
                        .arity(4)
                        .flags(WRITE, DENYOOM)
                        .keys(KeyRange.one(1, RW, ACCESS, UPDATE))
                        .since("2.2.0")
                        .summary("Sets a bit of a value and returns its old state; a shorter value is padded with"
                                + " zeros.")
                        .syntax("key offset value")
                        .examples("%string %number 1", "%string %number 0")
                        .announces(Events.ifWritten(KeyEvents.Type.STRING, "setbit"))
                        .needsLeader(Reason.PART)
                        .does(run -> set(run, valueBytesMax)),
                named("getbit")
                        .arity(3)
                        .flags(READONLY, FAST)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .since("2.2.0")
                        .summary("Returns a bit of a value; bits beyond its end are 0.")
                        .syntax("key offset")
                        .examples("%string %number")
                        .leaderless(Way.READ)
                        .does(run -> get(run, valueBytesMax)),
                named("bitcount")
                        .arity(-2)
                        .flags(READONLY)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .since("2.6.0")
                        .complexity("O(N) where N is the length of the value")
                        .summary("Counts the bits of a value that are 1.")
                        .syntax("key [start end [BYTE | BIT]]")
                        .examples("%string", "%string 0 %number BIT")
                        .leaderless(Way.READ)
                        .does(Bits::count),
                named("bitpos")
                        .arity(-3)
                        .flags(READONLY)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .since("2.8.7")
                        .complexity("O(N) where N is the length of the value")
                        .summary("Returns the position of the first bit that is 1, or 0; -1 if there is none.")
                        .syntax("key bit [start [end [BYTE | BIT]]]")
                        .examples("%string 1", "%string 0 1 -1")
                        .leaderless(Way.READ)
                        .does(Bits::find),
                named("bitop")
                        .arity(-4)
                        .flags(WRITE, DENYOOM)
                        .keys(KeyRange.one(2, OW, UPDATE))
                        .keys(KeyRange.allFrom(3, RO, ACCESS))
                        .since("2.6.0")
                        .complexity("O(N) where N is the length of the longest value")
                        .summary(
                                "Combines values bit by bit (AND, OR, XOR, NOT, ONE, DIFF, DIFF1, ANDOR), stores the result and returns its"
                                        + " length.")
                        .syntax("operation destkey key [key ...]")
                        .examples("XOR %string %string %string", "NOT %string %string")
                        .announces(Events.ifStored(KeyEvents.Type.STRING, "set", 2))
                        .needsLeader(Reason.SEVERAL)
                        .does(Bits::combine));
    }

    static Command.Declaration named(String name) {
        return Command.named(name).group("bitmap").categories(Command.Category.BITMAP);
    }

    // ---- One bit ----

    private static Reply set(Execution execution, long valueBytesMax) {
        long offset = offset(execution, 2, 0, valueBytesMax);
        byte[] argument = execution.argument(3);
        boolean isBit = argument.length == 1 && (argument[0] == '0' || argument[0] == '1');
        if (!isBit) throw new Refusal("ERR bit is not an integer or out of range");
        Blocks value = execution.blocks(execution.key(1));
        int index = (int) (offset / 8);
        int mask = 0x80 >> offset % 8;
        byte[] bits = value.read(index, 1);
        boolean was = (bits[0] & mask) != 0;
        boolean isSame = index < value.length() && was == (argument[0] == '1');
        if (isSame) return Reply.integer(was ? 1 : 0); // no write, so that a `WATCH` of the key stays valid
        if (argument[0] == '1') bits[0] |= (byte) mask;
        else bits[0] &= (byte) ~mask;
        value.write(index, bits);
        value.save();
        return Reply.integer(was ? 1 : 0);
    }

    private static Reply get(Execution execution, long valueBytesMax) {
        long offset = offset(execution, 2, 0, valueBytesMax);
        byte[] bits = execution.readBlocks(execution.key(1)).read((int) (offset / 8), 1);
        return Reply.integer((bits[0] & 0x80 >> offset % 8) == 0 ? 0 : 1);
    }

    /// The index of a bit, from an argument.
    ///
    /// @param width bits per unit of an index with `#`: `#2` is twice that; 0 if `#` is not allowed
    static long offset(Execution execution, int place, int width, long valueBytesMax) {
        byte[] argument = execution.argument(place);
        boolean isCounted = width > 0 && argument.length > 0 && argument[0] == '#';
        int from = isCounted ? 1 : 0;
        if (Numbers.isInteger(argument, from, argument.length)) {
            long offset = Numbers.integer(argument, from, argument.length);
            boolean isInRange = offset >= 0 && offset < 8 * valueBytesMax / (isCounted ? width : 1);
            if (isInRange) return isCounted ? offset * width : offset;
        }
        throw new Refusal("ERR bit offset is not an integer or out of range");
    }

    static byte[] valueOf(@Nullable Head head) {
        return head == null ? NO_BYTES : head.value();
    }

    // ---- Many bits ----

    /// A range of bits.
    ///
    /// @param from index of the first bit
    /// @param to end of the range, exclusive
    private record Range(long from, long to) {
        int firstByte() {
            return (int) (from / 8);
        }

        /// The index behind the last byte with bits of the range.
        int endByte() {
            return (int) ((to + 7) / 8);
        }

        /// Number of a byte's bits that are set, but lie outside the range.
        int countOutside(Blocks value, int index) {
            return maskAt(index) == FULL ? 0 : Integer.bitCount(value.read(index, 1)[0] & ~maskAt(index) & FULL);
        }

        /// Mask of a byte's bits that are in the range.
        int maskAt(long index) {
            int mask = FULL;
            if (from > 8 * index) mask &= FULL >> from - 8 * index;
            if (to < 8 * index + 8) mask &= FULL << 8 * index + 8 - to;
            return mask & FULL;
        }
    }

    private static boolean isInBits(Execution execution, int place) {
        if (execution.count() <= place) return false;
        if (execution.says(place, "BIT")) return true;
        if (execution.says(place, "BYTE")) return false;
        throw new Refusal(Errors.SYNTAX);
    }

    /// @param start and `end` count from the end of the value if negative; `end` is inclusive
    private static Range range(long start, long end, boolean isInBits, int length) {
        long total = isInBits ? 8L * length : length;
        long first = Math.max(0, start < 0 ? start + total : start);
        long last = Math.min(total - 1, Math.max(0, end < 0 ? end + total : end));
        if (first > last) return new Range(0, 0);
        return isInBits ? new Range(first, last + 1) : new Range(8 * first, 8 * (last + 1));
    }

    private static Reply count(Execution execution) {
        if (execution.count() == 3 || execution.count() > 5) throw new Refusal(Errors.SYNTAX);
        boolean isWhole = execution.count() == 2;
        long start = isWhole ? 0 : execution.integer(2);
        long end = isWhole ? -1 : execution.integer(3);
        boolean isInBits = isInBits(execution, 4);
        Blocks value = execution.readBlocks(execution.key(1));
        // As in Redis, only `BITCOUNT` compares two negative ends before they are resolved.
        if (start < 0 && end < 0 && start > end) return Reply.ZERO;
        Range range = range(start, end, isInBits, value.length());
        if (range.from() == range.to()) return Reply.ZERO;
        int first = range.firstByte();
        int last = range.endByte() - 1;
        long count = value.bitCount(first, last + 1 - first) - range.countOutside(value, first);
        if (last > first) count -= range.countOutside(value, last);
        return Reply.integer(count);
    }

    private static Reply find(Execution execution) {
        long bit = execution.integer(2);
        if (bit != 0 && bit != 1) throw new Refusal("ERR The bit argument must be 1 or 0.");
        if (execution.count() > 6) throw new Refusal(Errors.SYNTAX);
        long start = execution.count() > 3 ? execution.integer(3) : 0;
        boolean hasEnd = execution.count() > 4;
        long end = hasEnd ? execution.integer(4) : -1;
        boolean isInBits = isInBits(execution, 5);
        Key key = execution.key(1);
        Blocks value = execution.readBlocks(key);
        if (!execution.transaction().exists(key)) return Reply.integer(bit == 1 ? -1 : 0);
        Range range = range(start, end, isInBits, value.length());
        if (range.from() == range.to()) return Reply.integer(-1);
        // Most searches end early, and each piece that is not in memory has the command run again.
        for (long from = range.firstByte(), size = SEARCHED_BYTES_MIN;
                from < range.endByte();
                from += size, size *= 8) {
            byte[] bytes = value.read((int) from, (int) Math.min(size, range.endByte() - from));
            for (int i = nextOther(bytes, 0, bit); i < bytes.length; i = nextOther(bytes, i + 1, bit)) {
                int found = (bit == 1 ? bytes[i] : ~bytes[i]) & range.maskAt(from + i);
                if (found != 0) return Reply.integer(8 * (from + i) + Integer.numberOfLeadingZeros(found) - 24);
            }
        }
        // A value counts as followed by zeros, unless the request names an end.
        return Reply.integer(bit == 0 && !hasEnd ? 8L * value.length() : -1);
    }

    /// The index of the next byte that has a bit of some value; the length if there is none.
    private static int nextOther(byte[] bytes, int from, long bit) {
        if (from == bytes.length || bytes[from] != (bit == 1 ? 0 : -1)) return from;
        int equal = Arrays.mismatch(bytes, from, bytes.length - 1, bytes, from + 1, bytes.length);
        return equal < 0 ? bytes.length : from + 1 + equal;
    }

    private static Reply combine(Execution execution) {
        BitOperation operation = BitOperation.of(execution.argument(1), execution.count() - 3);
        List<Key> keys = new ArrayList<>();
        for (int place = 3; place < execution.count(); place++) keys.add(execution.key(place));
        List<Blocks> values =
                Gathering.each(keys, key -> execution.readBlocks(key).resident());
        int length = values.stream().mapToInt(Blocks::length).max().orElseThrow();
        if (length == 0) {
            execution.transaction().remove(execution.key(2));
        } else {
            Overwriting.Pieces result = operation.on(values, Math.min(length, Overwriting.PIECE_BYTES));
            long sourceBytes = values.stream().mapToLong(Blocks::length).sum();
            Overwriting.set(execution.transaction(), execution.key(2), length, result, sourceBytes);
        }
        return Reply.integer(length);
    }
}
