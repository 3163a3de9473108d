package io.quorate.core.shard.salt;

import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeyHash;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// The keys of the parts of a salted key: `| key | 0 u8 | { | tag | } |`. The tags put the parts into slots at equal
/// distances from that of the key, unless the key has a hash tag of its own.
///
/// @param count the table's `salt`
record Parts(byte[] key, int count) {
    private static final int TAG_BYTES = 4;
    private static final int SUFFIX_BYTES = TAG_BYTES + 3;

    /// For each slot the first number whose four digits in base 32 lie there. Part of the format on disk.
    private static final int[] TAGS = tags();

    private static int[] tags() {
        var tags = new int[HashSlot.COUNT];
        Arrays.fill(tags, -1);
        for (int number = 0, missing = tags.length; missing > 0; number++) {
            int slot = HashSlot.of(tag(number));
            if (tags[slot] >= 0) continue;
            tags[slot] = number;
            missing--;
        }
        return tags;
    }

    private static byte[] tag(int number) {
        var tag = new byte[TAG_BYTES];
        for (int i = 0; i < TAG_BYTES; i++) tag[i] = (byte) Character.forDigit(number >> 5 * i & 31, 32);
        return tag;
    }

    /// True if a key ends as a part does.
    static boolean isPart(byte[] key) {
        int at = key.length - SUFFIX_BYTES;
        return at > 0 && key[at] == 0 && key[at + 1] == '{' && key[key.length - 1] == '}';
    }

    /// The key to which a part belongs.
    static byte[] keyOf(byte[] part) {
        return Arrays.copyOf(part, part.length - SUFFIX_BYTES);
    }

    /// The share of one part if a number is spread evenly. It never falls as the number grows.
    BigInteger shareOf(BigInteger number, int index) {
        BigInteger divisor = BigInteger.valueOf(count);
        BigInteger rest = number.mod(divisor);
        BigInteger share = number.subtract(rest).divide(divisor);
        return index < rest.intValue() ? share.add(BigInteger.ONE) : share;
    }

    byte[] get(int index) {
        byte[] part = Arrays.copyOf(key, key.length + SUFFIX_BYTES);
        part[key.length + 1] = '{';
        int slot = (HashSlot.of(key) + index * HashSlot.COUNT / count) % HashSlot.COUNT;
        System.arraycopy(tag(TAGS[slot]), 0, part, key.length + 2, TAG_BYTES);
        part[part.length - 1] = '}';
        return part;
    }

    List<byte[]> all() {
        return IntStream.range(0, count).mapToObj(this::get).toList();
    }

    /// The index of the part that has a member of a set, or a field of a hash.
    int indexOf(byte[] member) {
        // Not the bits by which a collection orders its members.
        return Math.floorMod(KeyHash.of(member) >>> 8, count);
    }
}
