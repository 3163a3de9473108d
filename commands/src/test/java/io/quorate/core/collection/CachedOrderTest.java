package io.quorate.core.collection;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.store.Head;
import io.quorate.core.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The order of a collection that is asked often comes from the cache, and gives the answers of the rows.
class CachedOrderTest {
    private static final int COUNT = 2_000;

    private Shelf shelf = new Shelf();
    private final Map<String, Double> expected = new TreeMap<>();

    private static Scored scored(String name, double score) {
        return new Scored(name.getBytes(US_ASCII), score);
    }

    private void fill() {
        for (int i = 0; i < COUNT; i++) expected.put("m" + i, (double) (i % 500));
        shelf.run((transaction, head) -> {
            var ranking = new Ranking(transaction, shelf.key(), head, 16);
            expected.forEach((name, score) -> ranking.put(name.getBytes(US_ASCII), score));
            ranking.save();
            return true;
        });
    }

    private boolean isCached(Transaction transaction, Head head) {
        var rows = new ElementRows(transaction, shelf.key(), head.generation());
        return rows.cachedCount(RankIndex.ELEMENTS, RankIndex.BUCKETS) >= 0;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void ranksAgreeWithAListWhileTheSetIsWrittenAndCached(long seed) {
        assertThat(countCachedSteps(seed)).isBetween(100, 398);
    }

    @Test
    void ranksAgreeWithAListIfNothingIsCached() {
        shelf = new Shelf(0);
        assertThat(countCachedSteps(3)).isZero();
    }

    /// Changes the set and compares it with a list, in 400 steps.
    private int countCachedSteps(long seed) {
        fill();
        var random = new SplittableRandom(seed);
        int cachedSteps = 0;
        for (int step = 0; step < 400; step++) {
            String name = "m" + random.nextInt(2 * COUNT);
            double score = random.nextInt(-step - 1, 600);
            boolean puts = random.nextBoolean();
            boolean writes = random.nextBoolean();
            // A run that is not saved must leave no trace.
            boolean isKept = random.nextInt(4) > 0;
            Map<String, Double> seen = new TreeMap<>(expected);
            if (writes && puts) seen.put(name, score);
            if (writes && !puts) seen.remove(name);
            List<Scored> all = new ArrayList<>();
            seen.forEach((member, its) -> all.add(scored(member, its)));
            var model = new RankedList(all);
            Bound bound = Bound.after(scored(name, random.nextInt(-50, 650)));
            Bound low = step % 5 == 0 ? Bound.before(Double.NEGATIVE_INFINITY) : Bound.before(step * 7 % 650 - 50);
            Bound high = step % 3 == 0 ? Bound.after(Double.POSITIVE_INFINITY) : bound;
            boolean isLate = step >= 40;
            shelf.keepCold(step < 10); // only the pages that are read are cached
            int from = random.nextInt(all.size());
            int to = Math.min(all.size(), from + 1 + random.nextInt(3) * random.nextInt(100));
            boolean wasCached = shelf.run((transaction, head) -> {
                var ranking = new Ranking(transaction, shelf.key(), head, 16);
                if (writes && puts) ranking.put(name.getBytes(US_ASCII), score);
                if (writes && !puts) ranking.remove(name.getBytes(US_ASCII));
                assertThat(ranking.countBelow(bound)).isEqualTo(model.countBelow(bound));
                assertThat(ranking.range(from, to)).isEqualTo(model.range(from, to));
                assertThat(ranking.first(low, high, 1 + to - from)).isEqualTo(model.first(low, high, 1 + to - from));
                assertThat(ranking.countBelow(high) - ranking.countBelow(low))
                        .isEqualTo(model.countBelow(high) - model.countBelow(low));
                // A long read would cache all rows before the ranks have.
                if (isLate)
                    assertThat(ranking.between(low, high))
                            .isEqualTo(model.range(
                                    model.countBelow(low), Math.max(model.countBelow(low), model.countBelow(high))));
                ranking.save();
                boolean is = head != null && isCached(transaction, head);
                if (!isKept) transaction.refuse();
                return is;
            });
            if (wasCached) cachedSteps++;
            if (!isKept) continue;
            expected.clear();
            expected.putAll(seen);
        }
        return cachedSteps;
    }

    private void fillSet() {
        shelf.run((transaction, head) -> {
            var members = new Members(transaction, shelf.key(), Head.SET, head);
            for (int i = 0; i < COUNT; i++) members.put(("m" + i).getBytes(US_ASCII), new byte[0]);
            members.save();
            return true;
        });
    }

    @Test
    void theSecondLongReadCachesItsRows() {
        fillSet();
        shelf.run((transaction, _) -> {
            transaction.recordTime(); // has the store apply the members
            return true;
        });
        List<Long> cachedCounts = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            cachedCounts.add(shelf.run((transaction, head) -> {
                assertThat(new Members(transaction, shelf.key(), Head.SET, head).all())
                        .hasSize(COUNT);
                return new ElementRows(transaction, shelf.key(), head == null ? 0 : head.generation())
                        .cachedCount(new byte[0], new byte[0]);
            }));
        }
        assertThat(cachedCounts).containsExactly(-1L, (long) COUNT);
    }

    @Test
    void theEntriesInFrontOfAReaderThatIsBehindAreCached() {
        addEntries(1, 400);
        addEntries(401, 399);
        addEntries(800, 1); // the reads find the store warm
        List<Long> read = new ArrayList<>();
        while (read.size() < 200) {
            var last = id(read.size());
            shelf.run((transaction, head) -> new StreamEntries(transaction, shelf.key(), head).behind(last, 2))
                    .forEach(entry -> read.add(entry.id().millis() / 1_000));
        }

        assertThat(read).isEqualTo(LongStream.rangeClosed(1, 200).boxed().toList());
        assertThat(cachedEntries(200, 500)).isEqualTo(300);
    }

    private static StreamId id(long second) {
        return new StreamId(1_000 * second, 0);
    }

    private void addEntries(long first, int count) {
        shelf.run((transaction, head) -> {
            var stream = new StreamEntries(transaction, shelf.key(), head);
            for (int i = 0; i < count; i++) stream.add(id(first + i), List.of(new byte[1], new byte[1]));
            stream.save();
            return true;
        });
    }

    private long cachedEntries(long from, long to) {
        return shelf.run(
                (transaction, head) -> new ElementRows(transaction, shelf.key(), head == null ? 0 : head.generation())
                        .cachedCount(StreamEntries.elementOf(id(from)), StreamEntries.elementOf(id(to))));
    }

    @Test
    void aSingleWalkCachesNothing() {
        fillSet();
        long last = 0;
        for (int i = 0; i < 50; i++) {
            long place = last;
            last = shelf.run((transaction, head) -> new Members(transaction, shelf.key(), Head.SET, head)
                    .from(place, 20)
                    .next());
            boolean isCached = shelf.run((transaction, head) -> head != null
                    && new ElementRows(transaction, shelf.key(), head.generation())
                                    .cachedCount(Places.bytes(place), Places.bytes(place + 1))
                            >= 0);
            assertThat(isCached).isFalse();
        }
    }
}
