package io.quorate.core.store;

import io.quorate.core.partition.KeyHash;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/// The key of a row: bytes in unsigned order. The first byte is the row's space.
///
/// The spaces named here are those of database 0. Each further database has the next [#SPACES_EACH] spaces for the same
/// [kinds][#kind()] of rows, so that its rows lie together.
public final class RowKey implements Comparable<RowKey> {
    /// Space of the marks that say which records are applied.
    public static final int META_SPACE = 0;
    /// Space of the head rows, one for each key.
    public static final int HEAD_SPACE = 1;
    /// Space of the index of deadlines, with one row for each key that has a deadline.
    public static final int DEADLINE_SPACE = 2;
    /// Space of a state that does not consist of keys: that of the `system` partition, and the [KeptRows].
    public static final int STATE_SPACE = 3;
    /// Space of the elements of collections. Each element has a row under the generation of its collection.
    public static final int ELEMENT_SPACE = 4;
    /// Space of the buried generations: those that no key uses any more, and whose elements are still to be
    /// deleted.
    public static final int BURIED_SPACE = 5;
    /// Space of the [OrderIndex].
    public static final int ORDER_SPACE = 7;

    /// End of the spaces with clients' data. `FLUSHALL` deletes from [#HEAD_SPACE] up to here, but no [KeptRows].
    public static final int END_OF_DATA_SPACES = 128;

    /// Number of spaces that each database has.
    public static final int SPACES_EACH = 8;
    /// Number of databases that there are spaces for.
    public static final int DATABASES_MAX = END_OF_DATA_SPACES / SPACES_EACH;

    /// Bytes in front of the client's key in a head row: space, slot and hash.
    static final int HEAD_PREFIX = 1 + 2 + 6;

    /// 2^64 divided by the golden ratio.
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final byte[] bytes;
    /// The first eight bytes as an unsigned number; a shorter key is padded with zeros. Nearly always enough to
    /// compare two keys without reading their bytes, which lie elsewhere in memory.
    private final long prefix;

    /// 0 until it is needed: the ends of ranges are never hashed. Threads that race here compute the same number.
    private int hash;

    /// @param bytes those of a row; kept, not copied; never changed afterwards
    public RowKey(byte[] bytes) {
        this(bytes, 0);
    }

    private RowKey(byte[] bytes, int hash) {
        this.bytes = bytes;
        this.prefix = prefixOf(bytes);
        this.hash = hash;
    }

    /// A client's bytes as the key of a map that has no rows. They may look like a head row without holding its hash.
    public static RowKey ofName(byte[] name) {
        return new RowKey(name, (int) (KeyHash.of(name) >>> 32));
    }

    /// The [#hashCode()] of the key that has the bytes with `from <= index < to`.
    public static int hashOf(byte[] bytes, int from, int to) {
        int space = to - from < HEAD_PREFIX ? META_SPACE : bytes[from] & 0xff;
        boolean isHead = space < END_OF_DATA_SPACES && space % SPACES_EACH == HEAD_SPACE;
        return isHead
                ? hashOfHead(space, (long) LONG.get(bytes, from + 1))
                : (int) (KeyHash.of(bytes, from, to) >>> 32);
    }

    /// A head row holds the hash of its client's key, which need not be computed again.
    ///
    /// @param place the slot and that hash
    static int hashOfHead(int space, long place) {
        return (int) ((place + space) * SPREAD >>> 32);
    }

    /// The first possible key of a space.
    public static RowKey startOf(int space) {
        return new RowKey(new byte[] {(byte) space});
    }

    /// The bytes, not to be changed.
    public byte[] bytes() {
        return bytes;
    }

    /// The space, 0 to 255.
    public int space() {
        return bytes[0] & 0xff;
    }

    /// The space that the row would have in database 0.
    public int kind() {
        return (int) (prefix >>> 56) % SPACES_EACH;
    }

    /// The database in whose spaces the row lies.
    public int database() {
        return (int) (prefix >>> 56) / SPACES_EACH;
    }

    /// The first eight bytes as an unsigned number; a shorter key is padded with zeros.
    public long prefix() {
        return prefix;
    }

    @Override
    public int compareTo(RowKey other) {
        int byPrefix = Long.compareUnsigned(prefix, other.prefix);
        return byPrefix != 0 ? byPrefix : compareRest(bytes, other.bytes);
    }

    /// Compares keys with equal prefixes, as all elements of a collection have. Words are faster than a library call.
    private static int compareRest(byte[] one, byte[] other) {
        int last = Math.min(one.length, other.length) - Long.BYTES;
        if (last <= 0) return Integer.compare(one.length, other.length);
        for (int at = Math.min(Long.BYTES, last); ; at = Math.min(at + Long.BYTES, last)) {
            long word = (long) LONG.get(one, at);
            long otherWord = (long) LONG.get(other, at);
            if (word != otherWord) return Long.compareUnsigned(word, otherWord);
            if (at == last) return Integer.compare(one.length, other.length);
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RowKey that && prefix == that.prefix && Arrays.equals(bytes, that.bytes);
    }

    static long prefixOf(byte[] bytes) {
        if (bytes.length >= Long.BYTES) return (long) LONG.get(bytes, 0);
        long prefix = 0;
        for (int i = 0; i < bytes.length; i++) prefix |= (bytes[i] & 0xffL) << 56 - 8 * i;
        return prefix;
    }

    @Override
    public int hashCode() {
        int known = hash;
        if (known == 0) hash = known = hashOf(bytes, 0, bytes.length);
        return known;
    }

    @Override
    public String toString() {
        var text = new StringBuilder(2 * bytes.length);
        for (byte b : bytes) text.append(Character.forDigit(b >> 4 & 0xf, 16)).append(Character.forDigit(b & 0xf, 16));
        return text.toString();
    }
}
