package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The keys of a range table between two bounds, in the order of their bytes. Bounds are whole keys.
///
/// ```java
/// KeyRange day = KeyRange.of("readings").from("readings:2026-12-01").before("readings:2026-12-02");
/// for (RangeReader.Entry entry : client.range(day)) System.out.println(entry.keyText());
/// ```
public final class KeyRange {
    private final String table;
    private final byte[] min;
    private final byte[] max;
    private final boolean isReversed;
    private final boolean hasValues;

    private KeyRange(String table, byte[] min, byte[] max, boolean isReversed, boolean hasValues) {
        this.table = table;
        this.min = min;
        this.max = max;
        this.isReversed = isReversed;
        this.hasValues = hasValues;
    }

    /// All keys of a table, ascending and without values.
    public static KeyRange of(String table) {
        return new KeyRange(table, new byte[] {'-'}, new byte[] {'+'}, false, false);
    }

    /// Only this key and higher ones. Each bound narrows the range.
    public KeyRange from(String key) {
        return from(key.getBytes(UTF_8));
    }

    public KeyRange from(byte[] key) {
        boolean isNarrower = min[0] == '-' || Arrays.compareUnsigned(key, 0, key.length, min, 1, min.length) > 0;
        return isNarrower ? new KeyRange(table, bound('[', key), max, isReversed, hasValues) : this;
    }

    /// Only higher keys.
    public KeyRange after(String key) {
        return from(key + '\0');
    }

    /// Only lower keys.
    public KeyRange before(String key) {
        return before(key.getBytes(UTF_8));
    }

    public KeyRange before(byte[] key) {
        boolean isNarrower = max[0] == '+' || Arrays.compareUnsigned(key, 0, key.length, max, 1, max.length) < 0;
        return isNarrower ? new KeyRange(table, min, bound('(', key), isReversed, hasValues) : this;
    }

    /// Only this key and lower ones.
    public KeyRange through(String key) {
        return before(key + '\0');
    }

    /// Only the keys that begin with a text.
    public KeyRange startingWith(String prefix) {
        byte[] first = prefix.getBytes(UTF_8);
        if (first.length == 0) return this;
        byte[] end = first.clone();
        end[end.length - 1]++; // UTF-8 has no byte 255
        return from(first).before(end);
    }

    /// The same keys, the highest first.
    public KeyRange reversed() {
        return new KeyRange(table, min, max, true, hasValues);
    }

    /// The same keys, strings with their values.
    public KeyRange withValues() {
        return new KeyRange(table, min, max, isReversed, true);
    }

    private static byte[] bound(char kind, byte[] key) {
        var bound = new byte[key.length + 1];
        bound[0] = (byte) kind;
        System.arraycopy(key, 0, bound, 1, key.length);
        return bound;
    }

    /// The keys that follow one that was read.
    KeyRange behind(byte[] key) {
        return isReversed ? before(key) : from(Arrays.copyOf(key, key.length + 1));
    }

    /// True if the bounds leave no key. `RANGE` would swap them when it reads backwards.
    boolean isEmpty() {
        return min[0] != '-' && max[0] != '+' && Arrays.compareUnsigned(min, 1, min.length, max, 1, max.length) >= 0;
    }

    boolean hasValues() {
        return hasValues;
    }

    Request page(int count) {
        List<Object> words = new ArrayList<>(List.of(table, min, max, "LIMIT", count));
        if (isReversed) words.add("REV");
        if (hasValues) words.add("WITHVALUES");
        return Request.of("RANGE", words);
    }

    /// The option of `BULK PLAN`.
    List<Object> option() {
        return List.of("RANGE", min, max);
    }
}
