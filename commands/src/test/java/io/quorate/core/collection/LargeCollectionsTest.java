package io.quorate.core.collection;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.store.Head;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Collections with more elements than one read returns.
class LargeCollectionsTest {
    private static final int ELEMENTS = 5_000;

    private final Shelf shelf = new Shelf();

    private static byte[] element(int number) {
        return ("element" + number).getBytes(StandardCharsets.US_ASCII);
    }

    private void fillSequence() {
        shelf.run((transaction, head) -> {
            var sequence = new Sequence(transaction, shelf.key(), head);
            for (int i = 0; i < ELEMENTS; i++) sequence.addLast(element(i));
            sequence.save();
            return true;
        });
    }

    @Test
    void aListOfOneElementKeepsItsSizeOverManyTurns() {
        var large = new byte[3_000];
        for (int turn = 0; turn < 100; turn++) {
            shelf.run((transaction, head) -> {
                var sequence = new Sequence(transaction, shelf.key(), head);
                if (sequence.count() > 0) sequence.trim(1, 1);
                sequence.addFirst(large);
                sequence.save();
                return true;
            });
        }
        long bytes = shelf.run((transaction, head) -> {
            var sequence = new Sequence(transaction, shelf.key(), head);
            assertThat(sequence.count()).isEqualTo(1);
            return sequence.bytes();
        });
        assertThat(bytes).isEqualTo(large.length);
    }

    @Test
    void aLongListIsTrimmedAtBothEnds() {
        fillSequence();
        List<byte[]> left = shelf.run((transaction, head) -> {
            var sequence = new Sequence(transaction, shelf.key(), head);
            sequence.trim(2_000, 4_500);
            sequence.save();
            return sequence.range(0, sequence.count());
        });
        assertThat(left).hasSize(2_500).startsWith(element(2_000)).endsWith(element(4_499));
    }

    @Test
    void aSortedSetThatWasMadeInOneGoCountsItsRanksThroughAllChanges() {
        var random = new SplittableRandom(5);
        SortedMap<Integer, Integer> expected = new TreeMap<>();
        for (int i = 0; i < ELEMENTS; i++) expected.put(i, random.nextInt(1_000));
        List<Scored> all = new ArrayList<>();
        expected.forEach((number, score) -> all.add(new Scored(element(number), score)));
        Walk<Scored> walk = (_, _) -> new Walk.Portion<>(all, null);
        shelf.run((transaction, _) -> {
            Making rest = RankRows.filling(shelf.key(), walk);
            for (Making.Progress done; rest != null; rest = done.rest()) {
                done = rest.next(transaction, 100);
                if (done.rest() == null) transaction.put(shelf.key(), Objects.requireNonNull(done.made()));
            }
            return true;
        });
        for (int i = 0; i < 3_000; i++) {
            int number = random.nextInt(ELEMENTS + 500);
            int score = random.nextInt(1_000);
            boolean removes = random.nextInt(3) == 0;
            if (removes) expected.remove(number);
            else expected.put(number, score);
            shelf.run((transaction, head) -> {
                var ranking = new Ranking(transaction, shelf.key(), head);
                if (removes) ranking.remove(element(number));
                else ranking.put(element(number), score);
                ranking.save();
                return true;
            });
        }
        List<Scored> sorted = new ArrayList<>();
        expected.forEach((number, score) -> sorted.add(new Scored(element(number), score)));
        Collections.sort(sorted);
        for (int rank = 0; rank < sorted.size(); rank += 97) {
            int from = rank;
            List<Scored> found =
                    shelf.run((transaction, head) -> new Ranking(transaction, shelf.key(), head).range(from, from + 1));
            assertThat(found).containsExactly(sorted.get(rank));
        }
    }

    @Test
    void removedMembersDoNotSlowDownTheNextRead() {
        shelf.run((transaction, head) -> {
            var ranking = new Ranking(transaction, shelf.key(), head);
            for (int i = 0; i < ELEMENTS; i++) ranking.put(element(i), i);
            ranking.save();
            return true;
        });
        List<Scored> first = shelf.run((transaction, head) -> {
            var ranking = new Ranking(transaction, shelf.key(), head);
            List<byte[]> gone = new ArrayList<>();
            for (Scored scored : ranking.range(0, 3_000)) gone.add(scored.member());
            for (byte[] member : gone) ranking.remove(member);
            ranking.save();
            return ranking.range(0, 1);
        });
        assertThat(first).extracting(Scored::score).containsExactly(3_000.0);
    }

    @Test
    void allOfManyMembersAreAnswered() {
        int count = shelf.run((transaction, head) -> {
            var members = new Members(transaction, shelf.key(), Head.SET, head);
            for (int i = 0; i < ELEMENTS; i++) members.put(element(i), new byte[0]);
            members.save();
            return members.all().size();
        });
        assertThat(count).isEqualTo(ELEMENTS);
        assertThat(shelf.<Integer>run((transaction, head) -> new Members(transaction, shelf.key(), Head.SET, head)
                        .all()
                        .size()))
                .isEqualTo(ELEMENTS);
    }
}
