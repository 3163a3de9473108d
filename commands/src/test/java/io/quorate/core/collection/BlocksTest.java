package io.quorate.core.collection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.store.Head;
import io.quorate.core.store.TooLargeException;
import io.quorate.core.store.WriteSet;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BlocksTest {
    private static final int STEPS = 1_000;
    private static final int LONGEST_BYTES = 64 << 20;

    /// Lengths below and above the limit of the head row.
    @ParameterizedTest
    @ValueSource(ints = {3_000, 5_000, 40_000})
    void writtenBytesAreRead(int bytesMax) {
        var random = new SplittableRandom(bytesMax);
        var shelf = new Shelf();
        byte[] expected = new byte[0];
        for (int step = 0; step < STEPS; step++) {
            int at = random.nextInt(random.nextInt(10) == 0 ? bytesMax : expected.length + 1);
            byte[] part = new byte[random.nextInt(Math.min(bytesMax - at, random.nextInt(20) == 0 ? 3_000 : 30) + 1)];
            random.nextBytes(part);
            boolean grows = random.nextInt(10) == 0;
            expected = Arrays.copyOf(expected, Math.max(expected.length, grows ? at : at + part.length));
            if (!grows) System.arraycopy(part, 0, expected, at, part.length);
            int length = shelf.run((transaction, head) -> {
                var blocks = new Blocks(transaction, shelf.key(), head);
                if (grows) blocks.grow(at);
                else blocks.write(at, part);
                blocks.save();
                return blocks.length();
            });
            assertThat(length).isEqualTo(expected.length);
            int from = random.nextInt(bytesMax);
            int count = random.nextInt(bytesMax - from + 1);
            byte[] followedByZeros = Arrays.copyOf(expected, bytesMax);
            assertThat(read(shelf, from, count)).isEqualTo(Arrays.copyOfRange(followedByZeros, from, from + count));
            if (step % 50 == 0) assertThat(whole(shelf)).isEqualTo(expected);
        }
    }

    private static byte[] read(Shelf shelf, int from, int count) {
        return shelf.run((transaction, head) -> new Blocks(transaction, shelf.key(), head).read(from, count));
    }

    private static byte[] whole(Shelf shelf) {
        return shelf.run((transaction, head) -> head == null
                ? new byte[0]
                : Blocks.whole(transaction, shelf.key(), head).value());
    }

    @Test
    void aBitOfALongStringCostsOneBlockWhateverItsLength() {
        var shelf = new Shelf();
        put(shelf, LONGEST_BYTES - 1);
        assertThat(put(shelf, LONGEST_BYTES / 2)).isLessThan(2_000);
    }

    /// @return bytes that were written
    private static long put(Shelf shelf, int at) {
        return shelf.run((transaction, head) -> {
            var blocks = new Blocks(transaction, shelf.key(), head);
            blocks.write(at, new byte[] {1});
            blocks.save();
            long bytes = 0;
            for (WriteSet.Change change : transaction.writeSet().changes()) {
                if (change instanceof WriteSet.Change.Put put) bytes += put.value().length;
            }
            return bytes;
        });
    }

    @Test
    void zerosThatNoRowHasCountAsRead() {
        var shelf = new Shelf();
        put(shelf, LONGEST_BYTES - 1);
        assertThatThrownBy(() -> shelf.run((transaction, head) -> {
                    assertThat(head).isNotNull();
                    for (int i = 0; i < 3; i++) Blocks.whole(transaction, shelf.key(), head);
                    return 0;
                }))
                .isInstanceOf(TooLargeException.class);
    }

    @Test
    void aStringThatIsSetLiesInItsHeadHoweverLongItIs() {
        var shelf = new Shelf();
        byte[] value = new byte[100_000];
        value[99_999] = 7;
        shelf.run((transaction, head) -> {
            var blocks = new Blocks(transaction, shelf.key(), head);
            blocks.write(0, value);
            blocks.save();
            return 0;
        });
        assertThat(shelf.<Long>run((transaction, head) -> head == null ? -1 : head.generation()))
                .isEqualTo(Head.NO_GENERATION);
        assertThat(whole(shelf)).isEqualTo(value);
    }
}
