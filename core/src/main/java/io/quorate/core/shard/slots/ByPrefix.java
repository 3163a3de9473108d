package io.quorate.core.shard.slots;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Values by key prefix, which is the part before the first colon. Looked up for every key of a request.
public final class ByPrefix<T> {
    private static final byte COLON = ':';

    private final SortedMap<byte[], T> byName = new TreeMap<>(Arrays::compareUnsigned);

    /// @param name consists of letters, digits, `.`, `_` and `-`
    public void put(String name, T value) {
        byName.put(name.getBytes(StandardCharsets.US_ASCII), value);
    }

    /// The value for a key's prefix; null if there is none.
    @Nullable
    public T find(byte[] key) {
        if (byName.isEmpty()) return null;
        for (int i = 0; i < key.length; i++) {
            if (key[i] == COLON) return byName.get(Arrays.copyOf(key, i));
        }
        return null;
    }

    /// True if the key that begins at an index has the prefix of a table.
    public static boolean isOf(byte[] key, int from, String table) {
        byte[] start = (table + ':').getBytes(StandardCharsets.US_ASCII);
        int end = from + start.length;
        return key.length >= end && Arrays.equals(key, from, end, start, 0, start.length);
    }
}
