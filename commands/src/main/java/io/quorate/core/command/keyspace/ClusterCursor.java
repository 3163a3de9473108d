package io.quorate.core.command.keyspace;

import io.quorate.core.command.Course;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Layout;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Reply;
import io.quorate.core.command.scatter.HalfWay;
import io.quorate.core.command.scatter.ScanPart;
import io.quorate.core.store.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/// `SCAN` over several partitions.
///
/// Cursors are the same as on a single node: a [ScanCursor] consists of a key's slot and hash, and depends neither on
/// leaders nor on the key's partition. Several partitions may have the same slots, for tables of different placement
/// classes; they are read together, up to the last cursor that all of them have reached. So a key that exists from the
/// first call to the last is returned, even if leaders change meanwhile, and the cursor holds nothing but a place.
///
/// If the next slots have fewer keys than were asked for, further slots are read in the same call, twice as many each
/// time: a small cluster is listed in a few calls, and a call to a large one is a single request.
final class ClusterCursor implements Course {
    /// Partitions that have the same slots, in the order of the layout. Some may have more slots than these.
    private record Run(Layout.Area slots, List<Integer> partitions) {}

    private static final byte[] COUNT = {'C', 'O', 'U', 'N', 'T'};

    private final byte[][] arguments;
    private final int count;
    private final List<Run> runs = new ArrayList<>();
    private final List<Reply> found = new ArrayList<>();
    private final long from;
    /// Place up to which all keys are found; the next run may begin after it.
    private long reached;
    /// Index of the first of [#runs] that is not read to its end.
    private int next;
    /// Number of runs read in the last round.
    private int asked;

    private ClusterCursor(byte[][] arguments, Layout layout) {
        this.arguments = arguments;
        from = ScanCursor.placeOf(arguments[1]);
        reached = from;
        count = countOf(arguments);
        // A run ends wherever a partition begins or ends.
        NavigableMap<Integer, List<Integer>> byFirstSlot = new TreeMap<>();
        for (Layout.Area area : layout.areas()) {
            byFirstSlot.putIfAbsent(area.firstSlot(), new ArrayList<>());
            byFirstSlot.putIfAbsent(area.lastSlot() + 1, new ArrayList<>());
        }
        for (Layout.Area area : layout.areas()) {
            byFirstSlot
                    .subMap(area.firstSlot(), area.lastSlot() + 1)
                    .values()
                    .forEach(its -> its.add(area.partition()));
        }
        byFirstSlot.forEach((first, partitions) -> {
            if (partitions.isEmpty()) return;
            var slots = new Layout.Area(
                    partitions.getFirst(), first, Objects.requireNonNull(byFirstSlot.higherKey(first)) - first);
            if (slots.end() > from) runs.add(new Run(slots, partitions));
        });
    }

    static Course of(byte[][] arguments, Layout layout, long seed) {
        return new ClusterCursor(arguments, layout);
    }

    /// The value of `COUNT`. The partitions refuse invalid options.
    private static int countOf(byte[][] arguments) {
        int count = KeyCursor.COUNT_DEFAULT;
        for (int place = 2; place + 1 < arguments.length; place += 2) {
            byte[] value = arguments[place + 1];
            boolean isCount = Errors.quoted(arguments[place]).equalsIgnoreCase("COUNT");
            if (!isCount || !Numbers.isInteger(value, 0, value.length)) continue;
            count = Math.clamp(Numbers.integer(value, 0, value.length), 1, KeyCursor.COUNT_MAX);
        }
        return count;
    }

    @Override
    public Pace pace() {
        return Pace.ROUNDS;
    }

    @Override
    public Step next(List<Reply> replies) {
        List<Reply> errors = HalfWay.firstError(replies);
        if (!errors.isEmpty()) return new Step.Answer(errors.getFirst());
        int part = 0;
        for (int last = next + asked; next < last; next++) {
            int parts = runs.get(next).partitions().size();
            long end = runs.get(next).slots().end();
            boolean isWhole = take(replies.subList(part, part + parts), end);
            if (!isWhole) return ScanCursor.floor(reached) > from ? answer(reached) : askForMore();
            part += parts;
            if (found.size() >= count) {
                next++;
                break;
            }
        }
        if (next == runs.size()) return answer(0);
        if (found.size() >= count) return answer(runs.get(next).slots().start());
        asked = Math.min(Math.max(1, 2 * asked), runs.size() - next);
        return ask();
    }

    private Step ask() {
        return ask(arguments);
    }

    /// Asks again with the largest `COUNT`: more keys than the client asked for share its cursor.
    private Step askForMore() {
        byte[][] request = Arrays.copyOf(arguments, arguments.length + 2);
        request[arguments.length] = COUNT;
        request[arguments.length + 1] = Numbers.bytes(KeyCursor.COUNT_MAX); // the last `COUNT` wins
        asked = 1;
        return ask(request);
    }

    private Step ask(byte[][] options) {
        List<Part> parts = new ArrayList<>();
        for (Run run : runs.subList(next, next + asked)) {
            byte[][] request = options.clone();
            request[1] = Numbers.bytes(Math.max(reached, run.slots().start()));
            for (int partition : run.partitions()) parts.add(new Part(partition, request));
        }
        return new Step.Ask(parts);
    }

    /// Takes the replies of partitions that have the same slots.
    ///
    /// Keys are taken up to the last cursor that all of these partitions have reached or, if the client already has
    /// that cursor, up to the exact place.
    ///
    /// @param until the place after the last key of the run
    /// @return whether these partitions have no more keys in the run
    private boolean take(List<Reply> replies, long until) {
        List<ScanPart> pages =
                replies.stream().map(reply -> before(until, ScanPart.of(reply))).toList();
        long least = 0;
        for (ScanPart page : pages) {
            if (page.next() != 0 && (least == 0 || page.next() < least)) least = page.next();
        }
        if (least == 0) {
            for (ScanPart page : pages) found.addAll(page.keys());
            return true;
        }
        long end = ScanCursor.floor(least);
        reached = end > from ? end : least;
        for (ScanPart page : pages) {
            int count = page.keys().size();
            while (count > 0 && placeOf(page.keys().get(count - 1)) >= reached) count--;
            found.addAll(page.keys().subList(0, count));
        }
        return false;
    }

    /// A page without the keys that belong to later runs, which a partition with more slots has returned.
    private static ScanPart before(long end, ScanPart page) {
        List<Reply> keys = page.keys();
        int count = keys.size();
        while (count > 0 && placeOf(keys.get(count - 1)) >= end) count--;
        return new ScanPart(count < keys.size() || page.next() >= end ? 0 : page.next(), keys.subList(0, count));
    }

    private static long placeOf(Reply key) {
        return Key.placeOf(Key.of(ScanPart.bytes(key)).head());
    }

    private Step answer(long place) {
        Reply cursor = Reply.bulk(Numbers.bytes(ScanCursor.of(place)));
        return new Step.Answer(Reply.array(List.of(cursor, Reply.array(found))));
    }
}
