package io.quorate.core.collection;

import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Long runs of members that were removed from a sorted set at once. Their rows in the order are deleted as a range.
/// Their rows by name lie all over the set, and stay hidden until the sweep has deleted them.
///
/// Cuts are numbered, and a member's row has the number of the last cut before it was written. So a member may return
/// to a range that was cut. The head keeps the cuts after the sweep: a transaction over partitions may have read a row
/// before that.
///
/// ```
/// in the head, and in the row for the sweep: | last number varint | (score u64 | member sized) ... |
/// ```
///
/// @param last the number of the last cut
/// @param ends the first and the last member of each of the latest cuts
public record Cuts(long last, List<Scored> ends) {

    static final Cuts NONE = new Cuts(0, List.of());

    /// The element in the key of the row for the sweep. It is in front of all members, and no buried range begins
    /// there.
    static final byte[] BURIED = {0};

    /// Most cuts that wait for the sweep. Each change of the set writes them with the head.
    private static final int COUNT_MAX = 4;

    /// The cuts of any value.
    static Cuts of(Head head) {
        if (head.type() != Head.SORTED_SET || head.generation() == Head.NO_GENERATION) return NONE;
        ByteSource source = Members.inHead(head);
        long _ = source.getVarint();
        long _ = source.getVarint();
        return read(source);
    }

    /// The cuts that a buried row has the sweep carry out; null if it names a whole generation or range.
    public static @Nullable Cuts of(RowKey buried, byte[] value) {
        byte[] row = buried.bytes();
        return Arrays.equals(row, Key.ELEMENT_PREFIX, row.length, BURIED, 0, BURIED.length)
                ? read(new ByteSource(value))
                : null;
    }

    /// The end of the rows that such a sweep reads.
    public static RowKey endOf(RowKey buried) {
        return Key.endOfBuried(buried, RankIndex.ELEMENTS);
    }

    static Cuts read(ByteSource source) {
        if (source.remaining() == 0) return NONE;
        long last = source.getVarint();
        List<Scored> ends = new ArrayList<>();
        while (source.remaining() > 0) {
            double score = Double.longBitsToDouble(source.getLong());
            ends.add(new Scored(source.getSized(), score));
        }
        return new Cuts(last, ends);
    }

    ByteSink write(ByteSink sink) {
        if (last > 0) sink.putVarint(last);
        for (Scored end : ends) {
            sink.putLong(Double.doubleToLongBits(end.score()));
            sink.putSized(end.member());
        }
        return sink;
    }

    /// The cuts after one more was made; null if the head would get too long.
    ///
    /// @param areSwept true if no rows of the earlier cuts are left
    @Nullable
    Cuts with(Scored lowest, Scored highest, boolean areSwept) {
        List<Scored> more = new ArrayList<>(areSwept ? List.of() : ends);
        more.addAll(List.of(lowest, highest));
        int nameBytes = lowest.member().length + highest.member().length;
        return more.size() > 2 * COUNT_MAX || nameBytes > 2 * Traits.SHORT_BYTES_MAX ? null : new Cuts(last + 1, more);
    }

    /// The value of a member's row.
    byte[] value(double score) {
        if (last == 0) return Scored.bytes(Double.doubleToLongBits(score));
        var sink = new ByteSink(Long.BYTES + 1);
        sink.putLong(Double.doubleToLongBits(score));
        sink.putVarint(last);
        return sink.toByteArray();
    }

    /// True for the row of a member that was removed.
    ///
    /// @param element any element of the set
    public boolean hide(byte[] element, byte[] value) {
        byte[] member = last == 0 ? null : Ranking.memberOf(element);
        return member != null && hideMember(member, value);
    }

    /// As [#hide], for the value of a member's row.
    boolean hideMember(byte[] member, byte[] value) {
        if (last == 0) return false;
        var source = new ByteSource(value);
        var scored = new Scored(member, Double.longBitsToDouble(source.getLong()));
        long laterCount = last - (source.remaining() == 0 ? 0 : source.getVarint());
        for (int at = ends.size() - 2; at >= 0 && laterCount-- > 0; at -= 2)
            if (ends.get(at).compareTo(scored) <= 0 && scored.compareTo(ends.get(at + 1)) <= 0) return true;
        return false;
    }
}
