package io.quorate.core.merge;

import io.quorate.core.rule.Invariant;
import io.quorate.core.time.HybridTime;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Last write wins: the value, or the tombstone, with the highest stamp.
///
/// The deadline has a stamp of its own, so that it can be changed without a new value. It belongs to that value: a
/// newer value resets the deadline, even one that was changed later.
///
/// A cell knows which earlier writes its write has replaced knowingly. So a merge can tell which values are
/// [thrown away][#isDiscardedBy] unseen.
///
/// ```
/// | flags u8 | stamp | origin's time, as difference | seen | deadline's stamp | deadline | value |
/// ```
public final class Latest extends Cell implements Comparable<Latest> {
    private static final int REMOVED = 1 << 1;
    private static final int RESTAMPED = 1 << 2;
    private static final int SEEN = 1 << 3;
    private static final int DEADLINE = 1 << 4;
    private static final int DEADLINE_CHANGED = 1 << 5;
    private static final int FLAGS = REMOVED | RESTAMPED | SEEN | DEADLINE | DEADLINE_CHANGED;

    private final Stamp stamp;
    /// Time of the first stamp that the write got. Invariant: origin <= stamp.time().
    private final long origin;
    /// The writes that this one has replaced.
    private final Seen seen;
    /// Null for a tombstone.
    private final byte @Nullable [] value;
    /// Stamp of the deadline: that of the value until the deadline is changed. Invariant: stamp <= deadlineStamp.
    private final Stamp deadlineStamp;

    private final long deadlineMillis;

    private Latest(
            Stamp stamp, long origin, Seen seen, byte @Nullable [] value, Stamp deadlineStamp, long deadlineMillis) {
        this.stamp = stamp;
        this.origin = origin;
        this.seen = seen;
        this.value = value;
        this.deadlineStamp = deadlineStamp;
        this.deadlineMillis = deadlineMillis;
    }

    /// A new value.
    ///
    /// @param replaced the cell that the coordinator holds; empty if there is none
    /// @param value kept, not copied; never changed afterwards
    /// @param deadlineMillis milliseconds since 1970; 0 for none
    public static Latest value(Stamp stamp, Optional<Latest> replaced, byte[] value, long deadlineMillis) {
        return new Latest(stamp, stamp.time(), seen(replaced), value, stamp, checkedDeadline(deadlineMillis));
    }

    /// A tombstone: the mark of a delete.
    ///
    /// @param replaced the cell that the coordinator holds; empty if there is none
    public static Latest tombstone(Stamp stamp, Optional<Latest> replaced) {
        return new Latest(stamp, stamp.time(), seen(replaced), null, stamp, 0);
    }

    /// Has all that the replaced cell has, so that a replica which merges both holds the same as the coordinator.
    private static Seen seen(Optional<Latest> replaced) {
        if (replaced.isEmpty()) return Seen.NONE;
        return replaced.get().seen.and(replaced.get().origin());
    }

    static long checkedDeadline(long deadlineMillis) {
        if (deadlineMillis < 0) throw new IllegalArgumentException("deadline " + deadlineMillis);
        return deadlineMillis;
    }

    /// The same write under a higher stamp of its writer. Both copies are one write.
    ///
    /// A deadline that was set on the earlier copy by another write is lost with that copy.
    ///
    /// @param met the highest stamp that the write has met, whose write it now replaces
    public Latest restamped(Stamp higher, Stamp met) {
        Invariant.check(
                "a write is stamped again by its writer", higher.writer().equals(stamp.writer()));
        Invariant.check("stamp < higher stamp", stamp.time() < higher.time());
        return new Latest(higher, origin, seen.and(met), value, higher, deadlineMillis);
    }

    /// This value with another deadline.
    ///
    /// @param at stamp of the change, above [#newest()]
    /// @param deadlineMillis milliseconds since 1970; 0 for none
    /// @return this cell itself if it has no value at that time
    public Latest withDeadline(Stamp at, long deadlineMillis) {
        if (isRemoved() || isPast(this.deadlineMillis, at.time())) return this;
        Invariant.check("deadline's stamp < stamp of its change", deadlineStamp.compareTo(at) < 0);
        return new Latest(stamp, origin, seen, value, at, checkedDeadline(deadlineMillis));
    }

    /// True if there is a deadline, and it has passed at a hybrid time.
    static boolean isPast(long deadlineMillis, long time) {
        return deadlineMillis != 0 && deadlineMillis < HybridTime.millis(time);
    }

    /// Stamp of the value or tombstone.
    public Stamp stamp() {
        return stamp;
    }

    /// The first stamp that this write got: [#stamp()], unless the write was stamped again.
    public Stamp origin() {
        return origin == stamp.time() ? stamp : new Stamp(origin, stamp.writer());
    }

    /// The value; empty for a tombstone. The array must not be changed.
    public Optional<byte[]> value() {
        return Optional.ofNullable(value);
    }

    /// Milliseconds since 1970; 0 for none.
    public long deadlineMillis() {
        return deadlineMillis;
    }

    /// True if a merge with another cell throws this value away although the other one's writer had not seen it.
    ///
    /// Never true for a tombstone: a lost delete loses no value. Nor for an earlier copy of the same write.
    public boolean isDiscardedBy(Latest other) {
        return !isRemoved() && compareTo(other) < 0 && !isSameWrite(other) && !other.hasSeen(origin());
    }

    /// True if the write got a higher stamp than its first one, because it had met another one.
    public boolean isStampedAgain() {
        return origin != stamp.time();
    }

    /// A copy of this cell with the first bytes of its value.
    public Latest shortened(int bytesMax) {
        if (value == null || value.length <= bytesMax) return this;
        return new Latest(stamp, origin, seen, Arrays.copyOf(value, bytesMax), deadlineStamp, deadlineMillis);
    }

    private boolean isSameWrite(Latest other) {
        return origin == other.origin && stamp.writer().equals(other.stamp.writer());
    }

    /// True if this write has replaced another one, or one that has done so, knowingly.
    ///
    /// @param other the first stamp that the other write got
    public boolean hasSeen(Stamp other) {
        boolean isOwn = stamp.writer().equals(other.writer());
        return isOwn && other.time() < origin || seen.has(other);
    }

    /// The higher one of two cells, with the earlier writes that either has seen.
    @Override
    public Latest merge(Cell other) {
        if (!(other instanceof Latest latest)) throw new IllegalArgumentException("a cell of another kind");
        Latest winner = compareTo(latest) >= 0 ? this : latest;
        return winner.with(winner.seen.and((isSameObject(winner, this) ? latest : this).seen));
    }

    @SuppressWarnings("ReferenceEquality") // two copies of one write may have seen different ones
    private static boolean isSameObject(Object one, Object other) {
        return one == other;
    }

    private Latest with(Seen more) {
        return isSameObject(more, seen) ? this : new Latest(stamp, origin, more, value, deadlineStamp, deadlineMillis);
    }

    @Override
    public Stamp newest() {
        return deadlineStamp;
    }

    @Override
    public boolean isRemoved() {
        return value == null;
    }

    @Override
    public Optional<Cell> prune(long stable) {
        boolean isGone = isRemoved() || isPast(deadlineMillis, stable);
        return isGone && deadlineStamp.time() <= stable ? Optional.empty() : Optional.of(this);
    }

    @Override
    public boolean isPrunable() {
        return isRemoved() || deadlineMillis != 0;
    }

    /// Orders cells by stamp, then by the deadline's stamp; the higher one survives a merge. All else but the
    /// writes that they have seen is compared as well, so that replicas agree even if two writes had the same
    /// stamp.
    @Override
    public int compareTo(Latest other) {
        if (this == other) return 0;
        int order = stamp.compareTo(other.stamp);
        if (order == 0) order = Long.compare(origin, other.origin);
        if (order == 0) order = Arrays.compareUnsigned(value, other.value);
        if (order == 0) order = deadlineStamp.compareTo(other.deadlineStamp);
        return order != 0 ? order : Long.compare(deadlineMillis, other.deadlineMillis);
    }

    @Override
    public void encode(ByteSink sink) {
        boolean isRestamped = origin != stamp.time();
        boolean isDeadlineChanged = !deadlineStamp.equals(stamp);
        sink.putByte((value == null ? REMOVED : 0)
                | (isRestamped ? RESTAMPED : 0)
                | (seen.size() > 0 ? SEEN : 0)
                | (deadlineMillis != 0 ? DEADLINE : 0)
                | (isDeadlineChanged ? DEADLINE_CHANGED : 0));
        stamp.encode(sink);
        if (isRestamped) sink.putVarint(stamp.time() - origin);
        if (seen.size() > 0) seen.encode(sink);
        if (isDeadlineChanged) deadlineStamp.encode(sink);
        if (deadlineMillis != 0) sink.putVarint(deadlineMillis);
        if (value != null) sink.putSized(value);
    }

    static Latest decodeLatest(ByteSource source) {
        int flags = source.getByte();
        if ((flags & ~FLAGS) != 0) throw new MalformedException("flags " + flags + " of a cell");
        Stamp stamp = Stamp.decode(source);
        long origin = stamp.time() - ((flags & RESTAMPED) != 0 ? source.getVarint() : 0);
        if (origin <= 0 || origin > stamp.time()) throw new MalformedException("origin " + origin + " of " + stamp);
        Seen seen = (flags & SEEN) != 0 ? Seen.decode(source) : Seen.NONE;
        Stamp deadlineStamp = (flags & DEADLINE_CHANGED) != 0 ? Stamp.decode(source) : stamp;
        if (deadlineStamp.compareTo(stamp) < 0) throw new MalformedException("a deadline older than its value");
        long deadlineMillis = (flags & DEADLINE) != 0 ? source.getVarint() : 0;
        if (deadlineMillis < 0) throw new MalformedException("deadline " + deadlineMillis);
        byte[] value = (flags & REMOVED) != 0 ? null : source.getSized();
        return new Latest(stamp, origin, seen, value, deadlineStamp, deadlineMillis);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Latest latest && compareTo(latest) == 0 && seen.equals(latest.seen);
    }

    @Override
    public int hashCode() {
        return Objects.hash(stamp, deadlineStamp);
    }

    @Override
    public String toString() {
        return (value == null ? "tombstone" : value.length + " bytes") + " of " + stamp + " by " + stamp.writer();
    }
}
