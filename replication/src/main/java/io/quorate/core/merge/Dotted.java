package io.quorate.core.merge;

import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Invariant;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Concurrent values and increments: a write replaces what its coordinator had seen, and all else survives.
///
/// The operations make it a register, a set's member or a counter. Each returns a new cell; [#since] is the part of it
/// that other replicas need.
///
/// `| number of parts * 2 + 1 | parts, ascending by writer |`
///
/// @see <a href="https://arxiv.org/abs/1011.5808">Preguiça et al. 2010, "Dotted Version Vectors"</a>
public final class Dotted extends Cell {
    /// The cell before the first write. It has no stamp and is never stored.
    public static final Dotted EMPTY = new Dotted(new Part[0]);

    /// Most concurrent values that a write may leave in a cell. A merge may exceed it: nothing is dropped.
    public static final int SIBLINGS_MAX = 100;

    /// Most bytes of all concurrent values that a write may leave in a cell if there are several.
    public static final long SIBLING_BYTES_MAX = 64L << 20;

    /// Lowest bit of an encoded cell's first byte: set for this kind.
    static final int KIND = 1;

    private static final Comparator<Value> NEWEST_FIRST =
            Comparator.comparing(Value::stamp).reversed();

    /// A live value.
    ///
    /// @param stamp of the write
    /// @param value must not be changed
    /// @param deadlineMillis milliseconds since 1970; 0 for none
    public record Value(Stamp stamp, byte[] value, long deadlineMillis) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Value same
                    && stamp.equals(same.stamp)
                    && deadlineMillis == same.deadlineMillis
                    && Arrays.equals(value, same.value);
        }

        @Override
        public int hashCode() {
            return stamp.hashCode();
        }
    }

    /// Ascending by writer, each with one part.
    private final Part[] parts;

    private Dotted(Part[] parts) {
        this.parts = parts;
    }

    /// Replaces all values and increments that this cell has.
    ///
    /// @param stamp above all stamps of its writer in this cell
    /// @param value kept, not copied; never changed afterwards
    /// @param deadlineMillis milliseconds since 1970; 0 for none
    public Dotted put(Stamp stamp, byte[] value, long deadlineMillis) {
        return replaced(stamp, new Register(stamp.time(), value, Latest.checkedDeadline(deadlineMillis)));
    }

    /// Removes all values and increments that this cell has. Concurrent writes survive.
    ///
    /// @param stamp above all stamps of its writer in this cell
    /// @return this cell itself if it has nothing to remove
    public Dotted remove(Stamp stamp) {
        return isRemoved() ? this : replaced(stamp);
    }

    /// Removes the value of one write, if it was not replaced.
    ///
    /// @param stamp above all stamps of its writer in this cell
    /// @param write stamp of the write
    /// @return this cell itself if the value is gone
    public Dotted remove(Stamp stamp, Stamp write) {
        int place = place(write.writer());
        if (place < 0) return this;
        Part rest = parts[place].without(write.time(), stamp.time());
        return rest == parts[place] ? this : new Dotted(with(rest));
    }

    private Dotted replaced(Stamp stamp, Register... values) {
        Part own = ownPart(stamp).replaced(stamp.time(), values);
        Part[] next = with(own);
        for (int i = 0; i < next.length; i++) if (next[i] != own) next[i] = next[i].removed(stamp.time());
        return new Dotted(next);
    }

    /// Replaces exactly the values that a client was shown, also those that this copy does not have yet.
    ///
    /// @param stamp above all stamps of its writer in this cell, and above [Context#newest()]
    /// @param value kept, not copied; never changed afterwards
    /// @param deadlineMillis milliseconds since 1970; 0 for none
    /// @throws LimitException if too many values, or too large ones, would be left
    /// @throws IllegalStateException if the cell has increments, which a context does not cover
    public Dotted put(Stamp stamp, byte[] value, long deadlineMillis, Context seen) {
        Invariant.check("context < stamp", seen.newest() < stamp.time());
        for (Part part : parts) if (part.sum != Sum.NONE) throw new IllegalStateException("a cell with increments");
        Dotted rest = merge(new Dotted(seen.replaced(stamp.time())));
        var register = new Register(stamp.time(), value, Latest.checkedDeadline(deadlineMillis));
        var next = new Dotted(rest.with(rest.ownPart(stamp).plus(register)));
        next.checkLimits(this);
        return next;
    }

    private void checkLimits(Dotted before) {
        int count = count();
        if (count > SIBLINGS_MAX && count > before.count()) {
            throw new LimitException("more than " + SIBLINGS_MAX + " concurrent values: replace them with one first");
        }
        if (count > 1 && valueBytes() > SIBLING_BYTES_MAX && valueBytes() > before.valueBytes()) {
            throw new LimitException(
                    "concurrent values of more than " + SIBLING_BYTES_MAX + " bytes: replace them with one first");
        }
    }

    private int count() {
        int count = 0;
        for (Part part : parts) count += part.live.length;
        return count;
    }

    private long valueBytes() {
        long bytes = 0;
        for (Part part : parts) for (Register register : part.live) bytes += register.value().length;
        return bytes;
    }

    /// Adds to the sum. Values stay.
    ///
    /// @param stamp above all stamps of its writer in this cell
    /// @throws LimitException if the writer's sum gets too many digits
    public Dotted add(Stamp stamp, BigDecimal amount) {
        return new Dotted(with(ownPart(stamp).plus(stamp.time(), amount)));
    }

    /// Adds a whole number to the sum.
    public Dotted add(Stamp stamp, long amount) {
        return add(stamp, BigDecimal.valueOf(amount));
    }

    /// The part of a stamp's writer before the write, or a new one.
    private Part ownPart(Stamp stamp) {
        int place = place(stamp.writer());
        if (place < 0) return new Part(stamp.writer(), 0, 0, Register.NONE, Sum.NONE);
        Invariant.check("writer's last stamp < stamp", parts[place].seen < stamp.time());
        return parts[place];
    }

    /// A copy of the parts with one of them replaced or inserted.
    private Part[] with(Part part) {
        int place = place(part.writer);
        if (place >= 0) {
            Part[] next = parts.clone();
            next[place] = part;
            return next;
        }
        int before = -place - 1;
        var next = new Part[parts.length + 1];
        System.arraycopy(parts, 0, next, 0, before);
        next[before] = part;
        System.arraycopy(parts, before, next, before + 1, parts.length - before);
        return next;
    }

    /// Index of a writer's part; if it has none, `-index - 1` of where it belongs.
    private int place(ProcessId writer) {
        int place = 0;
        while (place < parts.length) {
            int order = Stamp.order(parts[place].writer, writer);
            if (order == 0) return place;
            if (order > 0) break;
            place++;
        }
        return -place - 1;
    }

    /// The parts that differ from those of an earlier state: all that a replica with that state needs.
    public Dotted since(Dotted earlier) {
        var changed = new ArrayList<Part>(1);
        for (Part part : parts) {
            int place = earlier.place(part.writer);
            if (place < 0 || earlier.parts[place] != part) changed.add(part);
        }
        return new Dotted(changed.toArray(new Part[0]));
    }

    boolean hasPartOf(ProcessId writer) {
        return place(writer) >= 0;
    }

    /// Number of live values.
    public int liveCount() {
        int count = 0;
        for (Part part : parts) count += part.live.length;
        return count;
    }

    /// All live values, newest first.
    public List<Value> live() {
        var live = new ArrayList<Value>(1);
        for (Part part : parts) {
            for (Register register : part.live) {
                live.add(new Value(
                        new Stamp(register.time(), part.writer), register.value(), register.deadlineMillis()));
            }
        }
        if (live.size() > 1) live.sort(NEWEST_FIRST);
        return live;
    }

    /// The bytes of all live values, newest first.
    public List<byte[]> values() {
        return live().stream().map(Value::value).toList();
    }

    /// The bytes of the newest live value.
    public Optional<byte[]> value() {
        return live().stream().findFirst().map(Value::value);
    }

    /// The exact sum of all increments that were not removed; empty if there are none.
    public Optional<BigDecimal> amount() {
        BigDecimal amount = null;
        for (Part part : parts) {
            if (!part.sum.isLive(part.seen)) continue;
            amount = amount == null ? part.sum.amount() : amount.add(part.sum.amount());
        }
        return Optional.ofNullable(amount);
    }

    /// Names the live values, for a write that replaces exactly them.
    public Context context() {
        return new Context(Arrays.stream(parts)
                .filter(part -> part.live.length > 0)
                .map(part -> new Stamp(part.live[0].time(), part.writer))
                .toArray(Stamp[]::new));
    }

    @Override
    public Dotted merge(Cell other) {
        if (!(other instanceof Dotted dotted)) throw new IllegalArgumentException("a cell of another kind");
        Part[] others = dotted.parts;
        var merged = new Part[parts.length + others.length];
        int count = 0;
        int i = 0;
        int j = 0;
        while (i < parts.length && j < others.length) {
            int order = Stamp.order(parts[i].writer, others[j].writer);
            if (order < 0) merged[count++] = parts[i++];
            else if (order > 0) merged[count++] = others[j++];
            else merged[count++] = parts[i++].merge(others[j++]);
        }
        while (i < parts.length) merged[count++] = parts[i++];
        while (j < others.length) merged[count++] = others[j++];
        if (isSame(merged, count, parts)) return this;
        return isSame(merged, count, others) ? dotted : new Dotted(Arrays.copyOf(merged, count));
    }

    private static boolean isSame(Part[] merged, int count, Part[] parts) {
        return Arrays.equals(merged, 0, count, parts, 0, parts.length);
    }

    @Override
    public Stamp newest() {
        if (parts.length == 0) throw new IllegalStateException("a cell before its first write has no stamp");
        Part newest = parts[0];
        for (Part part : parts) if (part.seen >= newest.seen) newest = part;
        return new Stamp(newest.seen, newest.writer);
    }

    @Override
    public boolean isRemoved() {
        for (Part part : parts) if (part.isLive()) return false;
        return true;
    }

    @Override
    public Optional<Cell> prune(long stable) {
        var kept = new Part[parts.length];
        int count = 0;
        for (Part part : parts) {
            Part pruned = part.pruned(stable);
            if (pruned != null) kept[count++] = pruned;
        }
        if (count == 0) return Optional.empty();
        return Optional.of(isSame(kept, count, parts) ? this : new Dotted(Arrays.copyOf(kept, count)));
    }

    @Override
    public boolean isPrunable() {
        for (Part part : parts) if (part.isPrunable()) return true;
        return false;
    }

    @Override
    public void encode(ByteSink sink) {
        sink.putVarint(parts.length * 2L + KIND);
        for (Part part : parts) part.encode(sink);
    }

    static Dotted decodeDotted(ByteSource source) {
        long count = source.getVarint() >>> 1;
        if (count > source.remaining() / Part.BYTES_MIN) throw new MalformedException("a cell of " + count + " parts");
        var parts = new Part[(int) count];
        for (int i = 0; i < parts.length; i++) {
            parts[i] = Part.decode(source);
            if (i > 0 && Stamp.order(parts[i - 1].writer, parts[i].writer) >= 0) {
                throw new MalformedException("writers out of order");
            }
        }
        return new Dotted(parts);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        if (this == other) return true;
        if (!(other instanceof Dotted dotted) || parts.length != dotted.parts.length) return false;
        for (int i = 0; i < parts.length; i++) if (!parts[i].isEqualTo(dotted.parts[i])) return false;
        return true;
    }

    @Override
    public int hashCode() {
        int hash = parts.length;
        for (Part part : parts) hash = 31 * hash + Long.hashCode(part.changed);
        return hash;
    }

    @Override
    public String toString() {
        return Arrays.toString(parts);
    }
}
