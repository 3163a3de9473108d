package io.quorate.core.control.metadata;

import io.quorate.core.codec.Fields;
import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.GatheredKeys;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.table.Spreading;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The keys that each partition of a placement owns. The spans cover all keys, and none overlap.
///
/// A placement by hash may also have a **common partition**, which owns its [GatheredKeys] in place of the owners of
/// their slots. Its span has all slots.
public final class Spans {
    /// The number of the common partition while there is none.
    public static final int NO_COMMON = -1;

    /// The share of one partition.
    ///
    /// @param span empty for a partition that is new, or was merged into its neighbour; a later split uses it
    /// @param version the metadata's index when the partition last gained or lost keys; 0 if it never has
    /// @param move the id of the [Move] that made this version; 0 if a move was given up
    /// @param keptUntilMillis the time until which no merge removes a lower bound that somebody has asked for
    /// @param pins nodes that come first in the partition's preference list
    public record Share(Optional<KeySpan> span, long version, long move, long keptUntilMillis, List<NodeId> pins) {
        public Share {
            pins = List.copyOf(pins);
        }

        static Share of(Optional<KeySpan> span) {
            return new Share(span, 0, 0, 0, List.of());
        }

        Share at(long index, long id) {
            return new Share(span, index, id, keptUntilMillis, pins);
        }

        Share owning(Optional<KeySpan> other, long untilMillis) {
            return new Share(other, version, move, untilMillis, pins);
        }

        public Share pinnedTo(List<NodeId> nodes) {
            return new Share(span, version, move, keptUntilMillis, nodes);
        }

        private void encode(ByteSink sink) {
            Fields.put(sink, span, KeySpan::encode);
            sink.putVarint(version);
            sink.putLong(move);
            sink.putVarint(keptUntilMillis);
            Fields.put(sink, pins, NodeId::encode);
        }

        private static Share decode(ByteSource source) {
            return new Share(
                    Fields.optional(source, KeySpan::decode),
                    source.getVarint(),
                    source.getLong(),
                    source.getVarint(),
                    Fields.list(source, NodeId.BYTES, NodeId::decode));
        }
    }

    /// A partition that owns keys.
    public record Owner(int number, KeySpan span) {}

    private final int bornCount;
    private final List<Share> shares;
    private final Spreading spreading;
    private final GatheredKeys gathered;
    private final int common;

    /// Made at the first lookup: most nodes apply many changes between two. The shards of a node share it.
    private volatile @Nullable List<Owner> owners;

    /// The first slot and the number of each owner, in turn. Made at the first lookup by slot.
    private volatile int @Nullable [] bySlot;

    private Spans(int bornCount, List<Share> shares) {
        this(bornCount, shares, Spreading.FROM_BIRTH, GatheredKeys.NONE, NO_COMMON);
    }

    private Spans(int bornCount, List<Share> shares, Spreading spreading, GatheredKeys gathered, int common) {
        if (common >= shares.size()) throw new IllegalArgumentException("common partition " + common);
        this.spreading = spreading;
        this.gathered = gathered;
        this.common = common;
        this.bornCount = bornCount;
        this.shares = List.copyOf(shares);
    }

    /// The slots in equal runs.
    static Spans equal(int count) {
        return new Spans(
                count,
                IntStream.range(0, count)
                        .mapToObj(number -> Share.of(Optional.of(KeySpan.share(number, count))))
                        .toList());
    }

    /// Number of partitions with which the placement began.
    public int bornCount() {
        return bornCount;
    }

    /// The shares by the numbers of their partitions.
    public List<Share> shares() {
        return shares;
    }

    public Spreading spreading() {
        return spreading;
    }

    public GatheredKeys gathered() {
        return gathered;
    }

    /// The number of the common partition, or [#NO_COMMON].
    public int common() {
        return common;
    }

    /// The [#owners], and then the common partition if there is one.
    public List<Owner> ownersWithCommon() {
        if (common == NO_COMMON) return owners();
        return Stream.concat(owners().stream(), Stream.of(new Owner(common, KeySpan.ALL)))
                .toList();
    }

    /// The partitions that own keys by their spans, in that order.
    public List<Owner> owners() {
        List<Owner> known = owners;
        if (known != null) return known;
        List<Owner> all = new ArrayList<>();
        for (int number = 0; number < shares.size(); number++) {
            Optional<KeySpan> span = shares.get(number).span();
            if (span.isPresent() && number != common) all.add(new Owner(number, span.get()));
        }
        all.sort(Comparator.comparing(Owner::span, KeySpan.ORDER));
        known = List.copyOf(all);
        owners = known;
        return known;
    }

    /// @param key as a [KeySpan#bound]; any text unless the placement is divided by ranges
    public Owner ownerOf(int slot, String key) {
        return owners().get(placeOf(slot, key));
    }

    /// The number of a slot's partition, in a placement that is not divided by ranges.
    public int numberOf(int slot) {
        int[] table = bySlot;
        if (table == null) {
            table = owners().stream()
                    .flatMapToInt(owner -> IntStream.of(owner.span().firstSlot(), owner.number()))
                    .toArray();
            bySlot = table;
        }
        int low = 0;
        for (int count = table.length / 2; count > 1; count -= count / 2) {
            if (table[2 * (low + count / 2)] <= slot) low += count / 2;
        }
        return table[2 * low + 1];
    }

    /// The partition whose range ends where another begins; empty for the first range of a bucket.
    public Optional<Owner> before(KeySpan span) {
        return span.from().isEmpty()
                ? Optional.empty()
                : Optional.of(owners().get(placeOf(span.firstSlot(), span.from()) - 1));
    }

    /// The partitions of a slot that may have keys between two bounds, in order.
    ///
    /// @param to not empty
    public List<Owner> between(int slot, String from, String to) {
        return owners().subList(placeOf(slot, from), placeOf(slot, to) + 1);
    }

    private int placeOf(int slot, String key) {
        List<Owner> all = owners();
        int low = 0;
        int high = all.size() - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            int side = all.get(middle).span().place(slot, key);
            if (side == 0) return middle;
            if (side < 0) high = middle - 1;
            else low = middle + 1;
        }
        return low;
    }

    /// The same spans with another share of a partition, or with one more partition.
    Spans with(int number, Share share) {
        var changed = new ArrayList<>(shares);
        if (number == changed.size()) changed.add(share);
        else changed.set(number, share);
        return new Spans(bornCount, changed, spreading, gathered, common);
    }

    /// Gives each bucket to its first range. The versions stay: no key moves, and a leader may have yet to settle its
    /// last move.
    Spans undivided() {
        List<Share> changed = shares.stream()
                .map(share -> share.owning(
                        share.span().filter(span -> span.from().isEmpty()).map(span -> span.between("", "")), 0))
                .toList();
        return new Spans(bornCount, changed, spreading, gathered, common);
    }

    Spans with(Spreading stage) {
        return new Spans(bornCount, shares, stage, gathered, common);
    }

    /// The same spans with other gathered keys, or with another common partition.
    Spans with(GatheredKeys keys, int number) {
        var changed = new ArrayList<>(shares);
        if (common != NO_COMMON) changed.set(common, shares.get(common).owning(Optional.empty(), 0));
        if (number != NO_COMMON) changed.set(number, shares.get(number).owning(Optional.of(KeySpan.ALL), 0));
        return new Spans(bornCount, changed, spreading, keys, number);
    }

    void encode(ByteSink sink) {
        sink.putVarint(bornCount);
        Fields.put(sink, shares, Share::encode);
        sink.putText(spreading.name());
        gathered.encode(sink);
        sink.putVarint(common + 1L);
    }

    static Spans decode(ByteSource source, int level) {
        int bornCount = Fields.smallNumber(source);
        List<Share> shares = Fields.list(source, Long.BYTES, Share::decode);
        if (level < FormerLevels.GATHERING) return new Spans(bornCount, shares);
        return new Spans(
                bornCount,
                shares,
                source.getOneOf(Spreading.values()),
                GatheredKeys.decode(source),
                Fields.smallNumber(source) - 1);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || other instanceof Spans its
                        && bornCount == its.bornCount
                        && shares.equals(its.shares)
                        && spreading == its.spreading
                        && gathered.equals(its.gathered)
                        && common == its.common;
    }

    @Override
    public int hashCode() {
        return shares.hashCode();
    }

    @Override
    public String toString() {
        return owners() + (gathered.isEmpty() ? "" : ", " + gathered + " in " + common);
    }
}
