package io.quorate.core.collection;

import io.quorate.core.collection.RankIndex.Span;
import io.quorate.core.store.NotResidentException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Many changes to a [RankIndex] at a time: each bucket is read and written once, and not for each element in it.
///
/// Everything is read before the first write. What is not in memory is fetched in three steps, whatever the number of
/// changes: groups, buckets, elements.
final class RankChanges {
    /// Changes in a range of elements.
    ///
    /// @param gone elements to be removed, in order
    /// @param come new elements, in order
    private record Part(List<byte[]> gone, List<byte[]> come) {
        boolean isEmpty() {
            return gone.isEmpty() && come.isEmpty();
        }

        byte[] first() {
            if (gone.isEmpty()) return come.getFirst();
            if (come.isEmpty()) return gone.getFirst();
            return Arrays.compareUnsigned(gone.getFirst(), come.getFirst()) < 0 ? gone.getFirst() : come.getFirst();
        }

        /// The changes up to an element, with it.
        Part upTo(byte[] upper) {
            return new Part(gone.subList(0, countUpTo(gone, upper)), come.subList(0, countUpTo(come, upper)));
        }

        /// The changes that are left without the first ones.
        Part without(Part first) {
            return new Part(gone.subList(first.gone.size(), gone.size()), come.subList(first.come.size(), come.size()));
        }

        private static int countUpTo(List<byte[]> orders, byte[] upper) {
            int found = Collections.binarySearch(orders, upper, Arrays::compareUnsigned);
            return found >= 0 ? found + 1 : -found - 1;
        }
    }

    /// A range of elements and what changes in it.
    private record Touched(Span span, Part part) {
        long countAfter() {
            return span.count() - part.gone().size() + part.come().size();
        }

        /// True if the bucket's elements have to be read, to split it or to find its new first element.
        boolean needsElements(int sizeMax) {
            if (part.isEmpty() || countAfter() == 0 || span.count() == 0) return false;
            boolean isFirstGone =
                    !part.gone().isEmpty() && Arrays.equals(part.gone().getFirst(), span.first());
            return isFirstGone || countAfter() > sizeMax;
        }
    }

    private final RankIndex index;
    private final int sizeMax;

    /// Reads that have found rows missing in memory, to be fetched together.
    private final List<NotResidentException> missing = new ArrayList<>();

    RankChanges(RankIndex index, int sizeMax) {
        this.index = index;
        this.sizeMax = sizeMax;
    }

    /// Carries changes out. The elements' own rows are neither written nor deleted yet.
    ///
    /// @param gone elements that are there, in order
    /// @param come elements that are not there or in `gone`, in order
    void carryOut(List<byte[]> gone, List<byte[]> come) {
        var all = new Part(gone, come);
        if (all.isEmpty()) return;
        List<Touched> groups = touched(index.groupsFrom(all.first()), all);
        groups.removeIf(group -> group.part().isEmpty());
        List<List<Touched>> buckets = new ArrayList<>();
        for (Touched group : groups) {
            List<Span> found = read(() -> index.bucketsOf(group.span()));
            if (found != null) buckets.add(touched(found, group.part()));
        }
        fetchMissing();
        List<List<List<byte[]>>> elements = new ArrayList<>();
        for (List<Touched> each : buckets) elements.add(elementsOf(each));
        fetchMissing();
        for (int i = 0; i < groups.size(); i++) {
            change(groups.get(i).span(), buckets.get(i), elements.get(i));
        }
    }

    /// Assigns changes to the ranges in which they lie.
    private static List<Touched> touched(List<Span> spans, Part changes) {
        List<Touched> touched = new ArrayList<>(spans.size());
        Part left = changes;
        for (Span span : spans) {
            Part part = left.upTo(span.upper());
            touched.add(new Touched(span, part));
            left = left.without(part);
        }
        return touched;
    }

    /// The elements of each bucket; an empty list for a bucket whose elements are not needed.
    private List<List<byte[]>> elementsOf(List<Touched> buckets) {
        List<List<byte[]>> all = new ArrayList<>(buckets.size());
        for (Touched bucket : buckets) {
            List<byte[]> found = bucket.needsElements(sizeMax) ? read(() -> index.elementsOf(bucket.span())) : null;
            all.add(found == null ? List.of() : found);
        }
        return all;
    }

    private <T> @Nullable T read(Supplier<T> read) {
        try {
            return read.get();
        } catch (NotResidentException notHere) {
            missing.add(notHere);
            return null;
        }
    }

    private void fetchMissing() {
        if (missing.isEmpty()) return;
        throw new NotResidentException(
                missing.stream().flatMap(each -> each.rows().stream()).toList(),
                missing.stream().flatMap(each -> each.scans().stream()).toList());
    }

    // ---- Writing ----

    private void change(Span group, List<Touched> buckets, List<List<byte[]>> elements) {
        List<Span> now = new ArrayList<>();
        for (int i = 0; i < buckets.size(); i++) {
            Touched bucket = buckets.get(i);
            if (bucket.part().isEmpty()) now.add(bucket.span());
            else now.addAll(changed(bucket, elements.get(i), i == buckets.size() - 1));
        }
        long count = countOf(now);
        if (count == 0 && !group.isLast()) {
            index.removeGroup(group);
            return;
        }
        int from = 0;
        for (; now.size() - from > sizeMax; from += sizeMax / 2) {
            List<Span> part = now.subList(from, from + sizeMax / 2);
            index.putGroup(part.getFirst().first(), part.getLast().upper(), countOf(part), part.size(), 0);
        }
        List<Span> last = now.subList(from, now.size());
        long narrow = from == 0 ? Math.min(group.narrow(), last.size()) : 0;
        index.putGroup(last.getFirst().first(), group.upper(), countOf(last), last.size(), narrow);
    }

    private static long countOf(List<Span> spans) {
        long count = 0;
        for (Span span : spans) count += span.count();
        return count;
    }

    /// Writes a bucket after its changes: none, one, or several after a split.
    ///
    /// @param elements of the bucket, if they are needed
    /// @param endsGroup whether it stays even without elements
    private List<Span> changed(Touched bucket, List<byte[]> elements, boolean endsGroup) {
        Span span = bucket.span();
        List<byte[]> come = bucket.part().come();
        if (bucket.countAfter() == 0 && !endsGroup) {
            index.removeBucket(span);
            return List.of();
        }
        List<Span> now = new ArrayList<>();
        if (bucket.countAfter() == 0) {
            now.add(Span.bucket(new byte[0], span.upper(), 0));
        } else if (span.count() > 0 && elements.isEmpty()) {
            boolean beginsEarlier = !come.isEmpty() && !span.beginsBefore(come.getFirst());
            now.add(Span.bucket(beginsEarlier ? come.getFirst() : span.first(), span.upper(), bucket.countAfter()));
        } else {
            deal(merged(elements, bucket.part()), span.upper(), now);
        }
        now.forEach(index::putBucket);
        return now;
    }

    private static List<byte[]> merged(List<byte[]> elements, Part part) {
        List<byte[]> all = new ArrayList<>(elements.size() + part.come().size());
        int gone = 0;
        for (byte[] element : elements) {
            if (gone < part.gone().size() && Arrays.equals(element, part.gone().get(gone))) gone++;
            else all.add(element);
        }
        all.addAll(part.come());
        all.sort(Arrays::compareUnsigned); // two runs, which are merged
        return all;
    }

    /// Divides elements into half-full buckets, so that there is room for more; the last one may be fuller.
    private void deal(List<byte[]> elements, byte[] upper, List<Span> buckets) {
        int from = 0;
        for (; elements.size() - from > sizeMax; from += sizeMax / 2) {
            int end = from + sizeMax / 2;
            buckets.add(Span.bucket(elements.get(from), elements.get(end - 1), sizeMax / 2));
        }
        buckets.add(Span.bucket(elements.get(from), upper, elements.size() - from));
    }
}
