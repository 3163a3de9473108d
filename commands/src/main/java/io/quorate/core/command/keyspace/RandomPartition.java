package io.quorate.core.command.keyspace;

import io.quorate.core.command.Course;
import io.quorate.core.command.Layout;
import io.quorate.core.command.Reply;
import io.quorate.core.command.scatter.HalfWay;
import io.quorate.core.command.scatter.ScanPart;
import io.quorate.core.store.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// `RANDOMKEY` over several partitions: picks a partition with a probability proportional to its number of keys, then a
/// random place in it, then a random one of the next few keys, as [RandomKey] does.
final class RandomPartition implements Course {
    /// Keys that are read, one of which is returned.
    private static final int FEW_KEYS = 16;

    private static final byte[][] DBSIZE = {{'D', 'B', 'S', 'I', 'Z', 'E'}};
    private static final byte[] ALL = {'*'};

    private final List<Layout.Area> areas;
    private final SplittableRandom random;
    /// Number of keys in each partition; empty until the partitions have replied.
    private final List<Long> counts = new ArrayList<>();
    /// Index of the partition that is searched.
    private int chosen;
    /// Place at which the search began.
    private long start;
    /// True if the search has passed the end of the partition and continued at its first key.
    private boolean isAround;

    private boolean hasSearched;

    private final List<Reply> few = new ArrayList<>();

    private RandomPartition(Layout layout, long seed) {
        areas = layout.areas();
        random = new SplittableRandom(seed);
    }

    static Course of(byte[][] arguments, Layout layout, long seed) {
        return new RandomPartition(layout, seed);
    }

    @Override
    public Pace pace() {
        return Pace.ROUNDS;
    }

    /// A key that was found has existed, at some moment of the request. That there was none needs one moment.
    @Override
    public boolean needsOneMoment() {
        return !counts.isEmpty() && counts.stream().allMatch(count -> count == 0) && (areas.size() > 1 || hasSearched);
    }

    @Override
    public Step next(List<Reply> replies) {
        List<Reply> errors = HalfWay.firstError(replies);
        if (!errors.isEmpty()) return new Step.Answer(errors.getFirst());
        if (areas.isEmpty()) return new Step.Answer(Reply.NULL);
        if (replies.isEmpty()) {
            return new Step.Ask(areas.stream()
                    .map(area -> new Part(area.partition(), DBSIZE))
                    .toList());
        }
        if (counts.isEmpty()) {
            for (Reply reply : replies) counts.add(((Reply.Int) reply).value());
            return choose();
        }
        return look(ScanPart.of(replies.getFirst()));
    }

    private Step choose() {
        long sum = counts.stream().mapToLong(Long::longValue).sum();
        if (sum == 0) return new Step.Answer(Reply.NULL);
        long rest = random.nextLong(sum);
        chosen = 0;
        while (rest >= counts.get(chosen)) rest -= counts.get(chosen++);
        Layout.Area area = areas.get(chosen);
        start = random.nextLong(area.start(), area.end());
        isAround = false;
        hasSearched = true;
        return ask(start);
    }

    private Step ask(long from) {
        return new Step.Ask(List.of(ScanPart.of(areas.get(chosen).partition(), from, FEW_KEYS - few.size(), ALL)));
    }

    /// Continues once around the partition if all of the few keys have expired.
    private Step look(ScanPart page) {
        for (Reply key : page.keys()) {
            boolean isNew = !isAround || Key.placeOf(Key.of(ScanPart.bytes(key)).head()) < start;
            if (isNew && few.size() < FEW_KEYS) few.add(key);
        }
        boolean isAtEnd = page.next() == 0 || isAround && page.next() >= start;
        if (isAtEnd && !isAround && few.size() < FEW_KEYS) {
            isAround = true;
            return ask(areas.get(chosen).start());
        }
        if (!few.isEmpty()) return new Step.Answer(few.get(random.nextInt(few.size())));
        if (!isAtEnd) return ask(page.next());
        counts.set(chosen, 0L); // all of its keys were deleted meanwhile
        return choose();
    }
}
