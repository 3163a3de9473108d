package io.quorate.core.shard.move;

import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.shard.load.Sample;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// A place at which a span can be divided.
///
/// @param lower the part before the place
/// @param upper the part from the place on
record Cut(KeySpan lower, KeySpan upper) {
    /// The cut in front of a key, or in front of its slot; empty if a part would have no keys.
    static Optional<Cut> before(KeySpan span, byte[] key, boolean isRanged) {
        if (!isRanged) return before(span, HashSlot.of(key));
        String bound = KeySpan.bound(Arrays.copyOf(key, Math.min(key.length, KeySpan.BOUND_BYTES_MAX)));
        if (bound.compareTo(span.from()) <= 0 || !KeySpan.isBelow(bound, span.to())) return Optional.empty();
        return Optional.of(new Cut(span.between(span.from(), bound), span.between(bound, span.to())));
    }

    private static Optional<Cut> before(KeySpan span, int slot) {
        if (slot == span.firstSlot() || !span.hasSlot(slot)) return Optional.empty();
        return Optional.of(new Cut(span.inSlots(span.firstSlot(), slot), span.inSlots(slot, span.endSlot())));
    }

    static Optional<Cut> middle(KeySpan span) {
        return before(span, span.firstSlot() + span.slotCount() / 2);
    }

    /// The cut that divides a sample most evenly; empty if it leaves the smaller part less than a share.
    static Optional<Cut> even(KeySpan span, List<Sample.Entry> sample, boolean isRanged, double shareMin) {
        Optional<Cut> middle = isRanged ? Optional.empty() : middle(span);
        // A sample of slots is coarse, and keys without hash tags are spread evenly.
        if (middle.filter(cut -> cut.smallerShare(sample) >= 1 / 3.0).isPresent()) return middle;
        Comparator<byte[]> order = isRanged ? Arrays::compareUnsigned : Comparator.comparingInt(HashSlot::of);
        List<Sample.Entry> sorted = sample.stream()
                .sorted(Comparator.comparing(Sample.Entry::key, order))
                .toList();
        long left = Sample.bytesOf(sorted) / 2;
        int median = 0;
        while (median < sorted.size() - 1 && left >= sorted.get(median).bytes())
            left -= sorted.get(median++).bytes();
        int behind = median;
        while (behind < sorted.size()
                && order.compare(sorted.get(behind).key(), sorted.get(median).key()) == 0) behind++;
        return IntStream.of(median, behind)
                .filter(place -> place < sorted.size())
                .boxed()
                .flatMap(place -> before(span, sorted.get(place).key(), isRanged).stream())
                .max(Comparator.comparingDouble(cut -> cut.smallerShare(sample)))
                .filter(cut -> cut.smallerShare(sample) >= shareMin);
    }

    /// The share of a sample's bytes in the upper part; a half if it has none.
    double upperShare(List<Sample.Entry> sample) {
        long all = Sample.bytesOf(sample);
        return all == 0
                ? 0.5
                : (double) Sample.bytesOf(sample.stream()
                                .filter(each -> upper.contains(each.key()))
                                .toList())
                        / (double) all;
    }

    private double smallerShare(List<Sample.Entry> sample) {
        return sample.isEmpty() ? 0 : 0.5 - Math.abs(0.5 - upperShare(sample));
    }
}
