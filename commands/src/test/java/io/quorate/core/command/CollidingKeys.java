package io.quorate.core.command;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// Keys with the same slot and the same hash, as an attacker would craft them: XXH64 without a secret can be inverted.
public final class CollidingKeys {
    private static final long PRIME_1 = 0x9E3779B185EBCA87L;
    private static final long PRIME_2 = 0xC2B2AE3D27D4EB4FL;
    private static final long PRIME_3 = 0x165667B19E3779F9L;
    private static final long PRIME_4 = 0x85EBCA77C2B2AE63L;
    private static final long PRIME_5 = 0x27D4EB2F165667C5L;
    private static final int LENGTH = 16;
    /// Hash of the first key.
    private static final long BASE = 0x1234_5678_9a00_0000L;

    private CollidingKeys() {}

    /// @param count at most 100,000
    public static List<byte[]> of(int count) {
        return near(count, 0);
    }

    /// Keys of one slot whose hashes are `step` apart.
    ///
    /// @param count at most 100,000
    public static List<byte[]> near(int count, long step) {
        List<byte[]> keys = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            // The hash tag decides the slot, whatever follows it.
            byte[] first = String.format("{a}%05d", i).getBytes(StandardCharsets.US_ASCII);
            long state = Long.rotateLeft(PRIME_5 + LENGTH ^ round(littleEndian(first)), 27) * PRIME_1 + PRIME_4;
            // The second half is mixed into the state and moves it to the wanted one.
            long wanted = Long.rotateRight((inverseEnd(BASE + i * step) - PRIME_4) * inverse(PRIME_1), 27);
            byte[] second = ByteBuffer.allocate(8)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putLong(inverseRound(state ^ wanted))
                    .array();
            keys.add(ByteBuffer.allocate(LENGTH).put(first).put(second).array());
        }
        return keys;
    }

    private static long littleEndian(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getLong();
    }

    private static long round(long lane) {
        return Long.rotateLeft(lane * PRIME_2, 31) * PRIME_1;
    }

    private static long inverseRound(long mixed) {
        return Long.rotateRight(mixed * inverse(PRIME_1), 31) * inverse(PRIME_2);
    }

    /// The state that the final mix of the algorithm turns into a hash.
    private static long inverseEnd(long hash) {
        long state = (hash ^ hash >>> 32) * inverse(PRIME_3);
        state = (state ^ state >>> 29 ^ state >>> 58) * inverse(PRIME_2);
        return state ^ state >>> 33;
    }

    private static long inverse(long odd) {
        return BigInteger.valueOf(odd).modInverse(BigInteger.ONE.shiftLeft(64)).longValue();
    }
}
