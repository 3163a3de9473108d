package io.quorate.core.merge;

import io.quorate.core.identity.ProcessId;
import io.quorate.core.time.HybridTime;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.math.BigDecimal;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// One writer's part of a [Dotted] cell: how far its events are known, and which of them are live.
///
/// An event that is known and not live was replaced or removed. So of two copies, each tells which of the other's
/// values are gone and which are new.
///
/// ```
/// | writer | flags u8 | seen u64 | changed, as difference | values | sum |
/// ```
final class Part {
    /// Least size of an encoded part.
    static final int BYTES_MIN = Stamp.BYTES_MIN + 1;

    /// One value, stamped with the last event, without a deadline.
    private static final int ONE_VALUE = 1;

    private static final int VALUES = 2;
    private static final int SUM = 4;
    private static final int SUM_REMOVED = 8;
    private static final int CHANGED = 16;

    final ProcessId writer;
    /// Time of the writer's last event that is known. All its earlier events are known as well.
    final long seen;
    /// Time of the last event, of any writer, that changed this part. Invariant: seen <= changed.
    final long changed;
    /// Values that were not replaced, newest first.
    final Register[] live;

    final Sum sum;

    Part(ProcessId writer, long seen, long changed, Register[] live, Sum sum) {
        this.writer = writer;
        this.seen = seen;
        this.changed = changed;
        // One array for all parts without values, because merges compare references.
        this.live = live.length == 0 ? Register.NONE : live;
        this.sum = sum;
    }

    boolean isLive() {
        return live.length > 0 || sum.isLive(seen);
    }

    /// This part after its writer replaced all that it holds.
    Part replaced(long at, Register... values) {
        return new Part(writer, at, Math.max(changed, at), values, Sum.NONE);
    }

    /// This part after its writer added a value to those that it holds.
    Part plus(Register value) {
        var more = new Register[live.length + 1];
        more[0] = value;
        System.arraycopy(live, 0, more, 1, live.length);
        return new Part(writer, value.time(), Math.max(changed, value.time()), more, sum);
    }

    /// This part after its writer added to its sum.
    Part plus(long at, BigDecimal amount) {
        return new Part(writer, at, Math.max(changed, at), live, sum.plus(amount, seen, at));
    }

    /// This part after another writer removed all that it holds.
    Part removed(long at) {
        return isLive() ? new Part(writer, seen, Math.max(changed, at), Register.NONE, sum.removedAt(seen)) : this;
    }

    /// This part after one of its values was removed.
    Part without(long value, long at) {
        Register[] rest =
                Arrays.stream(live).filter(each -> each.time() != value).toArray(Register[]::new);
        return rest.length == live.length ? this : new Part(writer, seen, Math.max(changed, at), rest, sum);
    }

    /// @param other another copy of the same writer's part
    /// @return one of the two parts, if it is the result
    Part merge(Part other) {
        if (this == other) return this;
        var merged = new Part(
                writer,
                Math.max(seen, other.seen),
                Math.max(changed, other.changed),
                Register.merge(live, seen, other.live, other.seen),
                sum.merge(seen, other.sum, other.seen));
        if (merged.hasFieldsOf(this)) return this;
        return merged.hasFieldsOf(other) ? other : merged;
    }

    @SuppressWarnings("ReferenceEquality") // what did not change is the same object
    private boolean hasFieldsOf(Part other) {
        return seen == other.seen && changed == other.changed && live == other.live && sum == other.sum;
    }

    /// This part without what may be forgotten; see [Cell#prune].
    ///
    /// @return null if nothing is left
    @Nullable
    Part pruned(long stable) {
        Register[] values = withoutExpired(stable);
        if (values.length == 0 && !sum.isLive(seen) && changed <= stable) return null;
        return values.length == live.length ? this : new Part(writer, seen, changed, values, sum);
    }

    boolean isPrunable() {
        if (!isLive()) return true;
        for (Register register : live) if (register.deadlineMillis() != 0) return true;
        return false;
    }

    private Register[] withoutExpired(long stable) {
        int count = 0;
        for (Register register : live) if (!isGone(register, stable)) count++;
        if (count == live.length) return live;
        var rest = new Register[count];
        int next = 0;
        for (Register register : live) if (!isGone(register, stable)) rest[next++] = register;
        return rest;
    }

    private static boolean isGone(Register register, long stable) {
        return register.time() <= stable && Latest.isPast(register.deadlineMillis(), stable);
    }

    void encode(ByteSink sink) {
        boolean isOneValue = live.length == 1 && live[0].time() == seen && live[0].deadlineMillis() == 0;
        int valuesFlag = isOneValue ? ONE_VALUE : live.length > 0 ? VALUES : 0;
        int sumFlag = sum == Sum.NONE ? 0 : sum.removed.signum() == 0 ? SUM : SUM | SUM_REMOVED;
        writer.encode(sink);
        sink.putByte(valuesFlag | sumFlag | (changed > seen ? CHANGED : 0));
        sink.putLong(seen);
        if (changed > seen) sink.putVarint(changed - seen);
        if (isOneValue) sink.putSized(live[0].value());
        else if (live.length > 0) encodeValues(sink);
        if (sumFlag != 0) encodeSum(sink);
    }

    private void encodeValues(ByteSink sink) {
        sink.putVarint(live.length);
        for (Register register : live) {
            sink.putVarint(seen - register.time());
            sink.putVarint(register.deadlineMillis());
            sink.putSized(register.value());
        }
    }

    private void encodeSum(ByteSink sink) {
        sink.putVarint(seen - sum.removedUpTo);
        Decimal.encode(sink, sum.total);
        if (sum.removed.signum() != 0) Decimal.encode(sink, sum.removed);
    }

    static Part decode(ByteSource source) {
        ProcessId writer = ProcessId.decode(source);
        int flags = source.getByte();
        long seen = Stamp.decodeTime(source);
        long changed = (flags & CHANGED) != 0 ? seen + source.getVarint() : seen;
        if (changed < seen) throw new MalformedException("a change before " + HybridTime.toString(seen));
        Register[] live = Register.NONE;
        if ((flags & ONE_VALUE) != 0) live = new Register[] {new Register(seen, source.getSized(), 0)};
        else if ((flags & VALUES) != 0) live = decodeValues(source, seen);
        return new Part(writer, seen, changed, live, (flags & SUM) != 0 ? decodeSum(source, flags, seen) : Sum.NONE);
    }

    private static Register[] decodeValues(ByteSource source, long seen) {
        var values = new Register[source.getCount(3)];
        long newer = Long.MAX_VALUE;
        for (int i = 0; i < values.length; i++) {
            long time = earlier(source, seen);
            long deadlineMillis = source.getVarint();
            if (time >= newer || deadlineMillis < 0) throw new MalformedException("values out of order");
            newer = time;
            values[i] = new Register(time, source.getSized(), deadlineMillis);
        }
        return values;
    }

    private static Sum decodeSum(ByteSource source, int flags, long seen) {
        long removedUpTo = earlier(source, seen);
        BigDecimal total = Decimal.decode(source);
        return new Sum(total, removedUpTo, (flags & SUM_REMOVED) != 0 ? Decimal.decode(source) : BigDecimal.ZERO);
    }

    /// Reads a time as its difference to a later one.
    private static long earlier(ByteSource source, long later) {
        long time = later - source.getVarint();
        if (time < 0 || time > later) throw new MalformedException("a time after " + HybridTime.toString(later));
        return time;
    }

    boolean isEqualTo(Part other) {
        return seen == other.seen
                && changed == other.changed
                && writer.equals(other.writer)
                && Arrays.equals(live, other.live)
                && sum.isEqualTo(other.sum);
    }

    @Override
    public String toString() {
        return writer + " up to " + HybridTime.toString(seen) + ": " + Arrays.toString(live) + " " + sum;
    }
}
