package io.quorate.core.command.string;

import static io.quorate.core.command.Command.Flag.DENYOOM;
import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.Command.Flag.WRITE;
import static io.quorate.core.command.KeyRange.Use.ACCESS;
import static io.quorate.core.command.KeyRange.Use.RO;
import static io.quorate.core.command.KeyRange.Use.RW;
import static io.quorate.core.command.KeyRange.Use.UPDATE;

import io.quorate.core.collection.Blocks;
import io.quorate.core.command.Announcer;
import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Events;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// `BITFIELD`: integers of any width at any bit of a value.
public final class BitFields {
    /// Handling of a result that does not fit.
    private enum Overflow {
        WRAP,
        SAT,
        FAIL
    }

    private enum Action {
        GET,
        SET,
        INCRBY
    }

    /// A number's form: `i8` to `i64`, `u1` to `u63`.
    private record Width(int bits, boolean isSigned) {
        BigInteger min() {
            return isSigned ? BigInteger.ONE.shiftLeft(bits - 1).negate() : BigInteger.ZERO;
        }

        BigInteger max() {
            return BigInteger.ONE.shiftLeft(isSigned ? bits - 1 : bits).subtract(BigInteger.ONE);
        }
    }

    /// @param offset index of the first bit
    private record Operation(Action action, Width width, long offset, long operand, Overflow overflow) {
        int firstByte() {
            return (int) (offset / 8);
        }

        int lastByte() {
            return (int) ((offset + width.bits() - 1) / 8);
        }
    }

    private BitFields() {}

    public static List<Command> commands(long valueBytesMax) {
        return List.of(
                Bits.named("bitfield")
                        .arity(-2)
                        .flags(WRITE, DENYOOM)
                        .keys(KeyRange.variable(
                                1, "This command allows both access and modification of the key", BitFields::usesOf))
                        .since("3.2.0")
                        .complexity("O(1) for each subcommand specified")
                        .summary("Reads, sets and increments integers inside a value; takes several operations and does"
                                + " them in order.")
                        .syntax("key [GET encoding offset] [OVERFLOW <WRAP | SAT | FAIL>] [SET encoding offset value]"
                                + " [INCRBY encoding offset increment]")
                        .examples("%string GET u8 0 INCRBY u4 %number %count")
                        .announces(Events.of(BitFields::announce))
                        .needsLeader(Reason.PART)
                        .does(run -> run(run, false, valueBytesMax)),
                Bits.named("bitfield_ro")
                        .arity(-2)
                        .flags(READONLY, FAST)
                        .keys(KeyRange.one(1, RO, ACCESS))
                        .since("6.0.0")
                        .complexity("O(1) for each subcommand specified")
                        .summary("Reads integers inside a value; takes several operations.")
                        .syntax("key [GET encoding offset]")
                        .examples("%string GET u8 %number")
                        .leaderless(Way.READ)
                        .does(run -> run(run, true, valueBytesMax)));
    }

    private static Reply run(Execution execution, boolean isReadOnly, long valueBytesMax) {
        List<Operation> operations = read(execution, isReadOnly, valueBytesMax);
        Key key = execution.key(1);
        Blocks value = isReadOnly ? execution.readBlocks(key) : execution.blocks(key);
        int length = 0;
        for (Operation operation : operations) {
            if (operation.action() != Action.GET) length = Math.max(length, operation.lastByte() + 1);
        }
        boolean isChanged = length > value.length();
        value.grow(length);
        value.require(operations.stream()
                .flatMapToInt(operation -> IntStream.of(operation.firstByte(), operation.lastByte())));
        List<Reply> replies = new ArrayList<>(operations.size());
        for (Operation operation : operations) {
            Done done = carryOut(operation, value);
            replies.add(done.reply());
            isChanged |= done.isChange();
        }
        if (isChanged) value.save();
        return Reply.array(replies);
    }

    /// How a `BITFIELD` uses its key: read-only if it has no operation that writes.
    private static Set<KeyRange.Use> usesOf(byte[][] arguments) {
        for (int place = 2; place < arguments.length; ) {
            int left = arguments.length - place - 1;
            if (Execution.says(arguments[place], "GET") && left >= 2) place += 3;
            else if (Execution.says(arguments[place], "OVERFLOW") && left >= 1) place += 2;
            else return EnumSet.of(RW, ACCESS, UPDATE);
        }
        return EnumSet.of(RO, ACCESS);
    }

    private static List<Operation> read(Execution execution, boolean isReadOnly, long valueBytesMax) {
        List<Operation> operations = new ArrayList<>();
        Overflow overflow = Overflow.WRAP;
        for (int place = 2; place < execution.count(); ) {
            int left = execution.count() - place - 1;
            if (execution.says(place, "OVERFLOW") && left >= 1) {
                overflow = overflow(execution, place + 1);
                place += 2;
                continue;
            }
            Action action = action(execution, place, left);
            Width width = width(execution.argument(place + 1));
            long offset = Bits.offset(execution, place + 2, width.bits(), valueBytesMax);
            long operand = action == Action.GET ? 0 : execution.integer(place + 3);
            operations.add(new Operation(action, width, offset, operand, overflow));
            place += action == Action.GET ? 3 : 4;
        }
        if (isReadOnly && operations.stream().anyMatch(operation -> operation.action() != Action.GET)) {
            throw new Refusal("ERR BITFIELD_RO only supports the GET subcommand");
        }
        return operations;
    }

    private static Overflow overflow(Execution execution, int place) {
        for (Overflow each : Overflow.values()) if (execution.says(place, each.name())) return each;
        throw new Refusal("ERR Invalid OVERFLOW type specified");
    }

    private static Action action(Execution execution, int place, int left) {
        if (execution.says(place, "GET") && left >= 2) return Action.GET;
        if (execution.says(place, "SET") && left >= 3) return Action.SET;
        if (execution.says(place, "INCRBY") && left >= 3) return Action.INCRBY;
        throw new Refusal(Errors.SYNTAX);
    }

    private static Width width(byte[] argument) {
        boolean isSigned = argument.length > 0 && argument[0] == 'i';
        boolean isUnsigned = argument.length > 0 && argument[0] == 'u';
        if ((isSigned || isUnsigned) && Numbers.isInteger(argument, 1, argument.length)) {
            long bits = Numbers.integer(argument, 1, argument.length);
            if (bits >= 1 && bits <= (isSigned ? 64 : 63)) return new Width((int) bits, isSigned);
        }
        throw new Refusal("ERR Invalid bitfield type. Use something like i16 u8. Note that u64 is not supported but i64"
                + " is.");
    }

    /// The outcome of an operation.
    ///
    /// @param isChange whether the value's bits have changed
    private record Done(Reply reply, boolean isChange) {}

    private static Done carryOut(Operation operation, Blocks value) {
        Width width = operation.width();
        int first = operation.firstByte();
        int firstBit = (int) (operation.offset() % 8);
        byte[] bytes = value.read(first, operation.lastByte() - first + 1);
        long former = numberAt(bytes, firstBit, width);
        if (operation.action() == Action.GET) return new Done(Reply.integer(former), false);
        BigInteger wanted = BigInteger.valueOf(operation.operand());
        if (operation.action() == Action.INCRBY) wanted = wanted.add(BigInteger.valueOf(former));
        else if (!width.isSigned()) wanted = new BigInteger(Long.toUnsignedString(operation.operand()));
        Long result = fitted(wanted, width, operation.overflow());
        if (result == null) return new Done(Reply.NULL, false);
        Reply reply = Reply.integer(operation.action() == Action.SET ? former : result);
        if (result == former) return new Done(reply, false);
        put(bytes, firstBit, width.bits(), result);
        value.write(first, bytes);
        return new Done(reply, true);
    }

    /// The result as it is stored and returned, after overflow handling; null if it does not fit and `FAIL` is set.
    private static @Nullable Long fitted(BigInteger wanted, Width width, Overflow overflow) {
        if (wanted.compareTo(width.min()) >= 0 && wanted.compareTo(width.max()) <= 0) return wanted.longValue();
        return switch (overflow) {
            case FAIL -> null;
            case SAT -> (wanted.signum() < 0 ? width.min() : width.max()).longValue();
            case WRAP -> extended(wanted.longValue(), width);
        };
    }

    /// The lowest bits of a number as a number of the given width.
    private static long extended(long bits, Width width) {
        int unused = 64 - width.bits();
        return width.isSigned() ? bits << unused >> unused : bits << unused >>> unused;
    }

    private static long numberAt(byte[] bytes, int firstBit, Width width) {
        long bits = 0;
        for (int at = firstBit; at < firstBit + width.bits(); at++) {
            bits = bits << 1 | ((bytes[at / 8] & 0x80 >> at % 8) == 0 ? 0 : 1);
        }
        return extended(bits, width);
    }

    private static void put(byte[] bytes, int firstBit, int bits, long number) {
        for (int i = 0; i < bits; i++) {
            int at = firstBit + i;
            int mask = 0x80 >> at % 8;
            if ((number >>> bits - 1 - i & 1) == 1) bytes[at / 8] |= (byte) mask;
            else bytes[at / 8] &= (byte) ~mask;
        }
    }

    private static void announce(Announcer run) {
        if (run.hasWritten() && hasChangedField(run.execution(), run.reply()))
            run.announce(KeyEvents.Type.STRING, "setbit", 1);
    }

    /// True if `BITFIELD` has changed a field. In its reply null stands for a change that would have
    /// overflowed.
    private static boolean hasChangedField(Execution execution, Reply reply) {
        if (!(reply instanceof Reply.Array(List<Reply> results))) return false;
        int result = 0;
        for (int i = 2; i < execution.count(); ) {
            if (execution.says(i, "OVERFLOW")) {
                i += 2;
                continue;
            }
            boolean isRead = execution.says(i, "GET");
            if (!isRead && !(results.get(result) instanceof Reply.Null)) return true;
            result++;
            i += isRead ? 3 : 4;
        }
        return false;
    }
}
