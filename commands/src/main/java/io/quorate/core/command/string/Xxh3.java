package io.quorate.core.command.string;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HexFormat;

/// The hash behind `DIGEST`: XXH3 with 64 bits, seed 0 and the default secret.
///
/// @see <a href="https://github.com/Cyan4973/xxHash/blob/dev/doc/xxhash_spec.md">xxHash specification, XXH3</a>
public final class Xxh3 {
    private static final byte[] SECRET = HexFormat.of()
            .parseHex(
                    "b8fe6c3923a44bbe7c01812cf721ad1cded46de9839097db7240a4a4b7b3671fcb79e64eccc0e578825ad07dccff7221"
                            + "b8084674f743248ee03590e6813a264c3c2852bb91c300cb88d0658b1b532ea371644897a20df94e3819ef46a9deacd8"
                            + "a8fa763fe39c343ff9dcbbc7c70b4f1d8a51e04bcdb45931c89f7ec9d9787364eac5ac8334d3ebc3c581a0fffa1363eb"
                            + "170ddd51b7f0da49d316552629d4689e2b16be587d47a1fc8ff8b8d17ad031ce45cb3a8f95160428afd7fbcabb4b407e");

    private static final long SHORT_1 = 0x9E3779B1L;
    private static final long SHORT_2 = 0x85EBCA77L;
    private static final long SHORT_3 = 0xC2B2AE3DL;
    private static final long PRIME_1 = 0x9E3779B185EBCA87L;
    private static final long PRIME_2 = 0xC2B2AE3D27D4EB4FL;
    private static final long PRIME_3 = 0x165667B19E3779F9L;
    private static final long PRIME_4 = 0x85EBCA77C2B2AE63L;
    private static final long PRIME_5 = 0x27D4EB2F165667C5L;
    private static final long MIXER_1 = 0x165667919E3779F9L;
    private static final long MIXER_2 = 0x9FB21C651E98DF25L;

    private static final int MEDIUM_BYTES_MAX = 240;
    private static final int STRIPE_BYTES = 64;
    private static final int STRIPES_OF_BLOCK = 16;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    private Xxh3() {}

    /// The hash of the bytes from an index on.
    static long of(byte[] input, int from) {
        return input.length - from > MEDIUM_BYTES_MAX
                ? ofLong(input, from)
                : of(Arrays.copyOfRange(input, from, input.length));
    }

    public static long of(byte[] input) {
        int length = input.length;
        if (length == 0) return spread(word(SECRET, 56) ^ word(SECRET, 64));
        if (length <= 3) return ofThree(input);
        if (length <= 8) return ofEight(input);
        if (length <= 16) return ofSixteen(input);
        return length <= MEDIUM_BYTES_MAX ? ofMedium(input) : ofLong(input, 0);
    }

    private static long ofThree(byte[] input) {
        int length = input.length;
        long joined = (input[length - 1] & 0xffL)
                | (long) length << 8
                | (input[0] & 0xffL) << 16
                | (input[length / 2] & 0xffL) << 24;
        return spread(joined ^ half(SECRET, 0) ^ half(SECRET, 4));
    }

    private static long ofEight(byte[] input) {
        long value = (half(input, input.length - 4) | half(input, 0) << 32) ^ word(SECRET, 8) ^ word(SECRET, 16);
        value = (value ^ Long.rotateLeft(value, 49) ^ Long.rotateLeft(value, 24)) * MIXER_2;
        value = (value ^ (value >>> 35) + input.length) * MIXER_2;
        return value ^ value >>> 28;
    }

    private static long ofSixteen(byte[] input) {
        long low = word(input, 0) ^ word(SECRET, 24) ^ word(SECRET, 32);
        long high = word(input, input.length - 8) ^ word(SECRET, 40) ^ word(SECRET, 48);
        return finish(input.length + Long.reverseBytes(low) + high + folded(low, high));
    }

    private static long ofMedium(byte[] input) {
        int length = input.length;
        long sum = length * PRIME_1;
        if (length <= 128) {
            for (int i = 0; i <= (length - 1) / 32; i++) {
                sum += mixed(input, 16 * i, 32 * i) + mixed(input, length - 16 * (i + 1), 32 * i + 16);
            }
            return finish(sum);
        }
        for (int i = 0; i < 8; i++) sum += mixed(input, 16 * i, 16 * i);
        sum = finish(sum);
        for (int i = 8; i < length / 16; i++) sum += mixed(input, 16 * i, 16 * (i - 8) + 3);
        return finish(sum + mixed(input, length - 16, 119));
    }

    private static long ofLong(byte[] input, int from) {
        int length = input.length - from;
        long[] lanes = {SHORT_3, PRIME_1, PRIME_2, PRIME_3, PRIME_4, SHORT_2, PRIME_5, SHORT_1};
        int lastKey = SECRET.length - STRIPE_BYTES;
        for (int stripe = 0; stripe < (length - 1) / STRIPE_BYTES; stripe++) {
            add(lanes, input, from + stripe * STRIPE_BYTES, stripe % STRIPES_OF_BLOCK * Long.BYTES);
            if ((stripe + 1) % STRIPES_OF_BLOCK != 0) continue;
            for (int i = 0; i < lanes.length; i++) {
                lanes[i] = (lanes[i] ^ lanes[i] >>> 47 ^ word(SECRET, lastKey + Long.BYTES * i)) * SHORT_1;
            }
        }
        add(lanes, input, input.length - STRIPE_BYTES, lastKey - 7);
        long sum = length * PRIME_1;
        for (int i = 0; i < lanes.length; i += 2) {
            sum += folded(lanes[i] ^ word(SECRET, 11 + 8 * i), lanes[i + 1] ^ word(SECRET, 19 + 8 * i));
        }
        return finish(sum);
    }

    private static void add(long[] lanes, byte[] input, int at, int keyAt) {
        for (int i = 0; i < lanes.length; i++) {
            long value = word(input, at + Long.BYTES * i);
            long keyed = value ^ word(SECRET, keyAt + Long.BYTES * i);
            lanes[i ^ 1] += value;
            lanes[i] += (keyed & 0xffffffffL) * (keyed >>> 32);
        }
    }

    private static long mixed(byte[] input, int at, int keyAt) {
        return folded(word(input, at) ^ word(SECRET, keyAt), word(input, at + 8) ^ word(SECRET, keyAt + 8));
    }

    private static long folded(long one, long other) {
        return one * other ^ Math.unsignedMultiplyHigh(one, other);
    }

    private static long finish(long sum) {
        long value = (sum ^ sum >>> 37) * MIXER_1;
        return value ^ value >>> 32;
    }

    private static long spread(long bits) {
        long value = (bits ^ bits >>> 33) * PRIME_2;
        value = (value ^ value >>> 29) * PRIME_3;
        return value ^ value >>> 32;
    }

    private static long word(byte[] bytes, int at) {
        return (long) LONG.get(bytes, at);
    }

    private static long half(byte[] bytes, int at) {
        return (int) INT.get(bytes, at) & 0xffffffffL;
    }
}
