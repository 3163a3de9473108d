package io.quorate.core.collection;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.store.Head;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Edits in the middle of a long list.
class ListGapsTest {
    private static final int COUNT = 6_000;

    private final Shelf shelf = new Shelf();
    private final List<String> expected = new ArrayList<>();
    private int madeCount;

    ListGapsTest() {
        while (madeCount < COUNT) expected.add("e" + madeCount++);
        change(list -> expected.forEach(text -> list.addLast(text.getBytes(US_ASCII))));
    }

    /// @return the number of rows that are written
    private int change(Consumer<Sequence> edit) {
        return shelf.run((transaction, head) -> {
            var list = new Sequence(transaction, shelf.key(), head);
            edit.accept(list);
            list.save();
            return transaction.writeSet().changes().size();
        });
    }

    private int insert(int index) {
        String text = "e" + madeCount++;
        expected.add(index, text);
        return change(list -> list.insert(index, text.getBytes(US_ASCII)));
    }

    private int remove(List<Long> indices) {
        for (long index : indices.reversed()) expected.remove((int) index);
        return change(list -> list.remove(indices));
    }

    private void assertAgrees(int from, int to) {
        List<byte[]> found = shelf.run((transaction, head) -> {
            var list = new Sequence(transaction, shelf.key(), head);
            assertThat(list.count()).isEqualTo(expected.size());
            return list.range(from, to);
        });
        assertThat(found.stream().map(bytes -> new String(bytes, US_ASCII)).toList())
                .isEqualTo(expected.subList(from, to));
    }

    private byte[] headRow() {
        return shelf.run((_, head) -> Objects.requireNonNull(head).row());
    }

    @Test
    void anEditWritesItsElementAndTheHead() {
        assertThat(insert(2_000)).isEqualTo(2);
        assertThat(remove(List.of(1_000L, 4_000L))).isEqualTo(3);
        assertAgrees(0, expected.size());
        assertThat(Head.decode(headRow()).type()).isEqualTo(Head.LIST);
    }

    @Test
    void beforeTheEndOfAnUpgradeTheListKeepsTheFormOfTheLastRelease() {
        shelf.keepWayBack();
        assertThat(insert(2_000)).isEqualTo(2_002);
        assertThat(remove(List.of(1_000L, 1_010L))).isEqualTo(1_012);
        assertAgrees(0, expected.size());
        assertThat(headRow()[0]).isEqualTo((byte) Head.LIST);
    }

    @Test
    void aListWhoseGapsHaveLeftHasTheOldFormAgain() {
        insert(100);
        remove(List.of(200L));
        assertThat(Head.decode(headRow()).hasGaps()).isTrue();
        change(list -> list.trim(200, COUNT));
        assertThat(headRow()[0]).isEqualTo((byte) Head.LIST);
    }

    @Test
    void manyRemovalsKeepTheHeadSmallAndMoveFewElements() {
        var random = new SplittableRandom(1);
        for (int i = 0; i < 1_000; i++)
            assertThat(remove(List.of(random.nextLong(expected.size())))).isLessThan(COUNT / 30);
        assertAgrees(0, expected.size());
        assertThat(headRow()).hasSizeLessThan(1_000);
    }

    /// The fractions at one place run out, from either side.
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void anyNumberOfElementsFitsBetweenTwo(int step) {
        for (int i = 0; i < 150; i++) insert(500 + step * i);
        assertAgrees(0, expected.size());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void allEditsAgreeWithAList(long seed) {
        var random = new SplittableRandom(seed);
        int last = COUNT / 2;
        for (int step = 0; step < 600; step++) {
            int size = expected.size();
            int at =
                    Math.clamp(random.nextBoolean() ? last + random.nextInt(-2, 3) : random.nextInt(size), 0, size - 1);
            last = at;
            switch (random.nextInt(8)) {
                case 0, 1, 2 -> insert(at);
                case 3 -> insert(random.nextBoolean() ? 0 : size);
                case 4, 5 -> remove(List.of((long) at));
                case 6 ->
                    remove(random.longs(random.nextInt(25), at, Math.min(size, at + 300))
                            .distinct()
                            .sorted()
                            .boxed()
                            .toList());
                default -> {
                    int from = random.nextInt(30);
                    int to = size - random.nextInt(30);
                    change(list -> list.trim(from, to));
                    expected.subList(to, size).clear();
                    expected.subList(0, from).clear();
                }
            }
            int from = random.nextInt(expected.size());
            assertAgrees(from, Math.min(expected.size(), from + 1 + random.nextInt(step % 20 == 0 ? COUNT : 40)));
        }
        assertAgrees(0, expected.size());
    }
}
