package io.quorate.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RowKeyTest {
    @Test
    void keysAreOrderedByTheirBytesUnsigned() {
        var random = new Random(1);
        for (int i = 0; i < 100_000; i++) {
            byte[] a = bytes(random);
            byte[] b = bytes(random);
            assertThat(Integer.signum(new RowKey(a).compareTo(new RowKey(b))))
                    .isEqualTo(Integer.signum(Arrays.compareUnsigned(a, b)));
        }
    }

    /// Random bytes that make short and similar keys, some with zeros and some with the upper bit set.
    private static byte[] bytes(Random random) {
        byte[] bytes = new byte[1 + random.nextInt(12)];
        for (int i = 0; i < bytes.length; i++) bytes[i] = (byte) (random.nextInt(3) - 1);
        return bytes;
    }

    @Test
    void keysWithLongCommonBeginningsAreInTheOrderOfTheirBytes() {
        var random = new Random(2);
        for (int i = 0; i < 50_000; i++) {
            byte[] one = new byte[1 + random.nextInt(40)];
            for (int at = 0; at < one.length; at++) one[at] = (byte) (random.nextInt(3) - 1);
            byte[] other = Arrays.copyOf(one, 1 + random.nextInt(40));
            other[random.nextInt(other.length)] = (byte) (random.nextInt(3) - 1);
            assertThat(Integer.signum(new RowKey(one).compareTo(new RowKey(other))))
                    .isEqualTo(Integer.signum(Arrays.compareUnsigned(one, other)));
        }
    }

    @Test
    void aKeyInsideAnArrayHasTheHashOfItsCopy() {
        var random = new Random(3);
        for (int i = 0; i < 20_000; i++) {
            byte[] all = new byte[100];
            for (int at = 0; at < all.length; at++) all[at] = (byte) "\1\4{}ab".charAt(random.nextInt(6));
            int from = random.nextInt(20);
            int to = from + 1 + random.nextInt(70);
            byte[] copy = Arrays.copyOfRange(all, from, to);
            assertThat(RowKey.hashOf(all, from, to)).isEqualTo(new RowKey(copy).hashCode());
            assertThat(Key.hashOfHead(i % 3, all, from, to))
                    .isEqualTo(Key.of(i % 3, copy).head().hashCode());
        }
    }

    @Test
    void namesThatLookLikeHeadRowsAreHashedWhole() {
        assertThat(IntStream.range(0, 100)
                        .mapToObj(i -> RowKey.ofName(("account:1000" + i).getBytes(StandardCharsets.US_ASCII))
                                .hashCode()))
                .doesNotHaveDuplicates();
    }
}
