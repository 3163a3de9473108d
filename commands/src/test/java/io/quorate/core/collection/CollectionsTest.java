package io.quorate.core.collection;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.store.Head;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Random changes, each compared with a collection of the JDK.
class CollectionsTest {
    /// Number of changes in a test.
    private static final int STEPS = 1_500;

    @ParameterizedTest
    @ValueSource(ints = {20, 400})
    void membersAgreeWithAMap(int nameCount) {
        var random = new SplittableRandom(nameCount);
        var shelf = new Shelf();
        Map<String, String> expected = new TreeMap<>();
        for (int step = 0; step < STEPS; step++) {
            String name = "name" + random.nextInt(nameCount);
            String value = "value" + random.nextInt(100);
            boolean puts = random.nextInt(3) > 0;
            boolean isNews = shelf.run((transaction, head) -> {
                var members = new Members(transaction, shelf.key(), Head.HASH, head);
                boolean changed = puts ? members.put(bytes(name), bytes(value)) : members.remove(bytes(name));
                members.save();
                return changed;
            });
            assertThat(isNews).isEqualTo(puts != expected.containsKey(name));
            if (puts) expected.put(name, value);
            else expected.remove(name);
            if (step % 50 != 0) continue;
            assertThat(all(shelf)).isEqualTo(expected);
            assertThat(walked(shelf, 1 + random.nextInt(20))).isEqualTo(expected);
        }
    }

    private static Map<String, String> all(Shelf shelf) {
        return shelf.run((transaction, head) -> {
            var members = new Members(transaction, shelf.key(), Head.HASH, head);
            assertThat(members.all()).hasSize((int) members.count());
            return mapOf(members.all());
        });
    }

    private static Map<String, String> walked(Shelf shelf, int countMax) {
        Map<String, String> found = new TreeMap<>();
        long place = 0;
        do {
            long from = place;
            Members.Portion portion = shelf.run(
                    (transaction, head) -> new Members(transaction, shelf.key(), Head.HASH, head).from(from, countMax));
            found.putAll(mapOf(portion.members()));
            place = portion.next();
        } while (place != 0);
        return found;
    }

    private static Map<String, String> mapOf(List<Members.Member> members) {
        Map<String, String> map = new TreeMap<>();
        for (Members.Member member : members) map.put(text(member.name()), text(member.value()));
        return map;
    }

    @ParameterizedTest
    @CsvSource({"20, true", "300, true", "300, false"})
    void aSequenceAgreesWithAList(int usualCount, boolean isUpgraded) {
        var random = new SplittableRandom(usualCount);
        var shelf = new Shelf();
        if (!isUpgraded) shelf.keepWayBack();
        List<String> expected = new ArrayList<>();
        for (int step = 0; step < STEPS; step++) {
            int kind = random.nextInt(10);
            boolean isLarge = expected.size() > usualCount;
            int at = random.nextInt(expected.size() + 1);
            int end = at + random.nextInt(expected.size() - at + 1);
            String value = "value" + step;
            List<String> changed = new ArrayList<>(expected);
            shelf.run((transaction, head) -> {
                var sequence = new Sequence(transaction, shelf.key(), head);
                changed.clear();
                changed.addAll(expected);
                if (isLarge && kind == 0) {
                    sequence.trim(at, end);
                    changed.retainAll(expected.subList(at, end));
                } else if (kind < (isLarge ? 7 : 3)) {
                    List<Long> indices = new ArrayList<>();
                    for (int i = at; i < end && indices.size() < 5; i += 1 + i % 3) indices.add((long) i);
                    sequence.remove(indices);
                    for (long index : indices.reversed()) changed.remove((int) index);
                } else if (kind == 7 && at < expected.size()) {
                    sequence.set(at, bytes(value));
                    changed.set(at, value);
                } else {
                    int index = kind == 8 ? 0 : kind == 9 ? expected.size() : at;
                    sequence.insert(index, bytes(value));
                    changed.add(index, value);
                }
                sequence.save();
                return true;
            });
            expected.clear();
            expected.addAll(changed);
            assertThat(elements(shelf)).isEqualTo(expected);
        }
    }

    private static List<String> elements(Shelf shelf) {
        return shelf.run((transaction, head) -> {
            var sequence = new Sequence(transaction, shelf.key(), head);
            List<String> texts = new ArrayList<>();
            for (byte[] element : sequence.range(0, sequence.count())) texts.add(text(element));
            return texts;
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 600})
    void aRankingIsInOrder(int nameCount) {
        var random = new SplittableRandom(nameCount);
        var shelf = new Shelf();
        Map<String, Double> expected = new TreeMap<>();
        for (int step = 0; step < 2 * STEPS; step++) {
            String name = "name" + random.nextInt(nameCount);
            double score = random.nextInt(-20, 20) / 2.0;
            boolean isShrinking = step / 500 % 2 == 1;
            boolean puts = random.nextInt(4) > (isShrinking ? 2 : 0);
            shelf.run((transaction, head) -> {
                var ranking = new Ranking(transaction, shelf.key(), head, 4);
                if (puts) ranking.put(bytes(name), score);
                else ranking.remove(bytes(name));
                ranking.save();
                return true;
            });
            if (puts) expected.put(name, score);
            else expected.remove(name);
            if (step % 20 != 0) continue;
            List<Scored> order = new ArrayList<>();
            expected.forEach((member, its) -> order.add(new Scored(bytes(member), its)));
            Collections.sort(order);
            int from = random.nextInt(order.size() + 1);
            int to = from + random.nextInt(order.size() - from + 1);
            shelf.run((transaction, head) -> {
                var ranking = new Ranking(transaction, shelf.key(), head, 4);
                assertThat(ranking.count()).isEqualTo(order.size());
                assertThat(texts(ranking.range(from, to))).isEqualTo(texts(order.subList(from, to)));
                assertThat(ranking.countBelow(Bound.before(score)))
                        .isEqualTo(order.stream()
                                .filter(one -> one.score() < score)
                                .count());
                assertThat(ranking.countBelow(Bound.after(score)))
                        .isEqualTo(order.stream()
                                .filter(one -> one.score() <= score)
                                .count());
                if (from < order.size()) {
                    Scored one = order.get(from);
                    assertThat(ranking.score(one.member())).isEqualTo(one.score());
                    assertThat(ranking.countBelow(Bound.before(one))).isEqualTo(from);
                }
                return true;
            });
        }
    }

    /// A leaderboard: its members stay, and their scores change, by little or by much.
    @ParameterizedTest
    @CsvSource({"4,3", "4,1000", "16,3", "16,1000"})
    void everyRankIsRightWhileScoresChange(int countedTogetherMax, int changeMax) {
        var random = new SplittableRandom((long) countedTogetherMax + changeMax);
        var shelf = new Shelf();
        Map<String, Double> expected = new TreeMap<>();
        int nameCount = 400;
        for (int step = 0; step < 8 * nameCount; step++) {
            String name = "name" + (step < nameCount ? step : random.nextInt(nameCount));
            double score = expected.getOrDefault(name, (double) step) + random.nextInt(-changeMax, changeMax + 1);
            expected.put(name, score);
            shelf.run((transaction, head) -> {
                var ranking = new Ranking(transaction, shelf.key(), head, countedTogetherMax);
                ranking.put(bytes(name), score);
                ranking.save();
                return true;
            });
            if (step % nameCount != nameCount - 1) continue;
            List<Scored> order = new ArrayList<>();
            expected.forEach((member, its) -> order.add(new Scored(bytes(member), its)));
            Collections.sort(order);
            for (int place = 0; place < nameCount; place++) {
                int rank = place;
                shelf.run((transaction, head) -> {
                    var ranking = new Ranking(transaction, shelf.key(), head, countedTogetherMax);
                    Scored one = order.get(rank);
                    assertThat(ranking.countBelow(Bound.before(one))).isEqualTo(rank);
                    assertThat(ranking.score(one.member())).isEqualTo(one.score());
                    assertThat(texts(ranking.range(rank, rank + 1))).isEqualTo(texts(List.of(one)));
                    return true;
                });
            }
        }
    }

    @Test
    void aNewScoreWritesOnlyTheCountsThatChange() {
        var shelf = new Shelf();
        shelf.run((transaction, head) -> {
            var ranking = new Ranking(transaction, shelf.key(), head);
            for (int i = 0; i < 2_000; i++) ranking.put(bytes("name" + i), i);
            ranking.save();
            return true;
        });
        assertThat(rowsWritten(shelf, 11))
                .as("head, member, old and new element")
                .isEqualTo(4);
        assertThat(rowsWritten(shelf, 3_000)).as("and two buckets").isEqualTo(6);
    }

    private static int rowsWritten(Shelf shelf, double score) {
        return shelf.run((transaction, head) -> {
            var ranking = new Ranking(transaction, shelf.key(), head);
            ranking.put(bytes("name10"), score);
            ranking.save();
            return transaction.writeSet().changes().size();
        });
    }

    /// Random names, some of them twice: from one to several hundred.
    private static List<byte[]> several(SplittableRandom random, int nameCount) {
        List<byte[]> names = new ArrayList<>();
        for (int left = 1 + random.nextInt(1 << random.nextInt(10)); left > 0; left--) {
            names.add(bytes("name" + random.nextInt(nameCount)));
        }
        return names;
    }

    @ParameterizedTest
    @ValueSource(ints = {60, 2_000})
    void manyMembersAreChangedAtATime(int nameCount) {
        var random = new SplittableRandom(nameCount);
        var shelf = new Shelf();
        Map<String, String> expected = new TreeMap<>();
        for (int step = 0; step < 200; step++) {
            List<byte[]> names = several(random, nameCount);
            boolean puts = random.nextInt(5) > 1;
            List<byte[]> values = new ArrayList<>();
            for (int i = 0; i < names.size(); i++) values.add(bytes("value" + random.nextInt(1_000)));
            long changedCount = shelf.run((transaction, head) -> {
                var members = new Members(transaction, shelf.key(), Head.HASH, head);
                long count = puts ? members.putAll(names, values) : members.removeAll(names);
                members.save();
                return count;
            });
            int before = expected.size();
            for (int i = 0; i < names.size(); i++) {
                if (puts) expected.put(text(names.get(i)), text(values.get(i)));
                else expected.remove(text(names.get(i)));
            }
            assertThat(changedCount).isEqualTo(Math.abs(expected.size() - before));
            assertThat(all(shelf)).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {60, 2_000})
    @Tag("seeds")
    void manyScoresAreChangedAtATime(int nameCount) {
        var random = new SplittableRandom(nameCount);
        var shelf = new Shelf();
        Map<String, Double> expected = new TreeMap<>();
        for (int step = 0; step < 300; step++) {
            List<byte[]> names = several(random, nameCount);
            boolean puts = random.nextInt(8) > (step / 50 % 2 == 0 ? 1 : 4);
            double lowest = random.nextInt(-50, 50);
            double widest = random.nextInt(1, 100);
            List<Double> scores = new ArrayList<>();
            for (int i = 0; i < names.size(); i++) scores.add(lowest + random.nextInt((int) widest) / 2.0);
            shelf.run((transaction, head) -> {
                var ranking = new Ranking(transaction, shelf.key(), head, 4);
                if (puts) ranking.putAll(names, (place, _) -> scores.get(place));
                else
                    assertThat(ranking.removeAll(names))
                            .isEqualTo(names.stream()
                                    .map(CollectionsTest::text)
                                    .distinct()
                                    .filter(expected::containsKey)
                                    .count());
                ranking.save();
                return true;
            });
            for (int i = 0; i < names.size(); i++) {
                if (puts) expected.put(text(names.get(i)), scores.get(i));
                else expected.remove(text(names.get(i)));
            }
            List<Scored> order = new ArrayList<>();
            expected.forEach((member, its) -> order.add(new Scored(bytes(member), its)));
            Collections.sort(order);
            shelf.run((transaction, head) -> {
                var ranking = new Ranking(transaction, shelf.key(), head, 4);
                assertThat(texts(ranking.range(0, ranking.count()))).isEqualTo(texts(order));
                for (int rank = 0; rank < order.size(); rank += 1 + order.size() / 20) {
                    assertThat(ranking.countBelow(Bound.before(order.get(rank))))
                            .isEqualTo(rank);
                    assertThat(texts(ranking.range(rank, rank + 1))).isEqualTo(texts(order.subList(rank, rank + 1)));
                }
                return true;
            });
        }
    }

    /// Runs of members are taken from the ends and the middle: within a bucket, over several, and many at once.
    @ParameterizedTest
    @ValueSource(ints = {4, 16, 512})
    void membersAreTakenByTheirRanks(int countedTogetherMax) {
        var random = new SplittableRandom(countedTogetherMax);
        var shelf = new Shelf();
        List<Scored> order = new ArrayList<>();
        for (int i = 0; i < 1_500; i++) order.add(new Scored(bytes("name" + i), random.nextInt(300)));
        shelf.run((transaction, head) -> {
            var ranking = new Ranking(transaction, shelf.key(), head, countedTogetherMax);
            order.forEach(scored -> ranking.put(scored.member(), scored.score()));
            ranking.save();
            return true;
        });
        Collections.sort(order);
        while (!order.isEmpty()) {
            int count = Math.min(order.size(), random.nextInt(10) == 0 ? 40 : random.nextInt(6));
            int from = Math.clamp(random.nextInt(-order.size(), 2 * order.size()), 0, order.size() - count);
            List<Scored> taken = shelf.run((transaction, head) -> {
                var ranking = new Ranking(transaction, shelf.key(), head, countedTogetherMax);
                List<Scored> found = ranking.take(from, from + count);
                ranking.save();
                return found;
            });
            assertThat(texts(taken)).isEqualTo(texts(order.subList(from, from + count)));
            order.subList(from, from + count).clear();
            shelf.run((transaction, head) -> {
                var ranking = new Ranking(transaction, shelf.key(), head, countedTogetherMax);
                assertThat(ranking.count()).isEqualTo(order.size());
                for (Scored gone : taken)
                    assertThat(ranking.score(gone.member())).isNull();
                // The index is asked itself, because the cached order would hide its counts.
                boolean hasIndex = head != null && head.generation() != Head.NO_GENERATION;
                for (int rank = 0; hasIndex && rank < order.size(); rank += 1 + order.size() / 7) {
                    byte[] place = order.get(rank).order();
                    assertThat(ranking.index().countBelow(place, order.size())).isEqualTo(rank);
                    assertThat(ranking.index().at(rank)).isEqualTo(place);
                }
                return true;
            });
        }
    }

    private static List<String> texts(List<Scored> all) {
        return all.stream().map(one -> text(one.member()) + " " + one.score()).toList();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
