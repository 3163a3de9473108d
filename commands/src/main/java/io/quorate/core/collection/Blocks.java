package io.quorate.core.collection;

import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowReader;
import io.quorate.core.store.TooLargeException;
import io.quorate.core.store.Transaction;
import io.quorate.core.wire.ByteSink;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A string that is read and changed in places, as bitmaps are.
///
/// A string lies in the head row while it is short or was set as a whole. A long string that is changed in places is
/// split into blocks with a row each, so that a change writes one block, whatever the length:
///
/// ```
/// rest of the head: | 0 u8 | count of blocks varint | length varint |    same beginning as a collection: see Extent
/// block:            | index u32 | -> bytes; missing blocks, and missing bytes at the end of a block, are zeros
/// ```
///
/// Changes to blocks are part of the transaction at once; [#save()] adds the changed head.
public final class Blocks {
    static final int BLOCK_BYTES = 1_024;
    /// Most bytes of a string that is changed in the head row: each change writes all of them.
    static final int COMPACT_BYTES_MAX = 4_096;

    private static final byte[] NO_BYTES = new byte[0];
    private static final byte[] ZEROS = new byte[BLOCK_BYTES];
    private static final VarHandle INDEX = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final Transaction transaction;
    private final Key key;
    private final long deadlineMillis;
    private ElementRows rows;
    private int length;

    /// A row with all bytes of the string from `wholeAt` on; changed in place only if `isOwn`. Null if the string is in
    /// blocks.
    private byte @Nullable [] whole;

    private int wholeAt;
    private boolean isOwn;

    /// Reads the string of a key.
    ///
    /// @param head of a string; null if the key does not exist: then [#save()] creates it
    public Blocks(Transaction transaction, Key key, @Nullable Head head) {
        this.transaction = transaction;
        this.key = key;
        deadlineMillis = head == null ? Head.NO_DEADLINE : head.deadlineMillis();
        rows = ElementRows.of(transaction, key, head);
        if (head == null) {
            whole = NO_BYTES;
        } else if (rows.generation() == Head.NO_GENERATION) {
            whole = head.row();
            wholeAt = head.valueOffset();
            length = head.valueLength();
        } else {
            length = (int) Extent.of(head).bytes();
        }
    }

    /// A head with all bytes of the string, for commands that read the whole value.
    ///
    /// @param head of any type; only that of a string in blocks is replaced
    /// @throws TooLargeException if it is more than a transaction may read
    public static Head whole(Transaction transaction, Key key, Head head) {
        if (head.type() != Head.STRING || head.generation() == Head.NO_GENERATION) return head;
        var blocks = new Blocks(transaction, key, head);
        int length = blocks.length;
        Function<Head.Filler, Head> made = filler -> Head.string(length, head.deadlineMillis(), filler);
        if (blocks.areCached(0, length)) return made.apply((row, at) -> blocks.copyCached(0, length, row, at));
        // The blocks are read first: a read that has to be repeated must not have allocated the value.
        List<Element> found = blocks.inRows(0, length);
        return made.apply((row, at) -> copy(found, 0, length, row, at));
    }

    /// Length in bytes.
    public int length() {
        return length;
    }

    /// Reads bytes.
    ///
    /// @param from at least 0; bytes behind the end are zeros
    public byte[] read(int from, int count) {
        int there = Math.clamp(length - (long) from, 0, count);
        if (whole != null) {
            byte[] bytes = new byte[count];
            if (there > 0) System.arraycopy(whole, wholeAt + from, bytes, 0, there);
            return bytes;
        }
        if (areCached(from, there)) {
            byte[] bytes = new byte[count];
            copyCached(from, there, bytes, 0);
            return bytes;
        }
        List<Element> found = inRows(from, there);
        byte[] bytes = new byte[count];
        copy(found, from, there, bytes, 0);
        return bytes;
    }

    /// A string whose [#copy] never fetches: this one if all its blocks are cached, otherwise a copy in memory.
    public Blocks resident() {
        if (whole != null || areCached(0, length)) return this;
        return new Blocks(transaction, key, Head.string(read(0, length)));
    }

    /// Fills an array with the bytes from an index on, and with zeros behind the end.
    public void copy(int from, byte[] into) {
        int there = Math.clamp(length - (long) from, 0, into.length);
        Arrays.fill(into, there, into.length, (byte) 0);
        if (there == 0) return;
        if (whole == null) copyCached(from, there, into, 0);
        else System.arraycopy(whole, wholeAt + from, into, 0, there);
    }

    /// Number of bits that are set in some bytes, which are not copied.
    ///
    /// @param from at least 0, and `from + count` at most the length
    public long bitCount(int from, int count) {
        if (whole != null) return bitCount(whole, wholeAt + from, wholeAt + from + count);
        if (count == 0) return 0;
        int first = from / BLOCK_BYTES;
        int end = (from + count - 1) / BLOCK_BYTES + 1;
        long sum = 0;
        for (long bits : rows.range(name(first), name(end), end - first, row -> bitCount(row, from, from + count)))
            sum += bits;
        return sum;
    }

    /// The bits of a block that lie between two indices of the string.
    private static long bitCount(RowReader.Row block, int from, int to) {
        int start = index(block.keyBytes(), block.keyFrom() + Key.ELEMENT_PREFIX) * BLOCK_BYTES;
        int begin = Math.clamp(from - start, 0, block.valueLength());
        int behind = Math.clamp(to - start, begin, block.valueLength());
        return bitCount(block.valueBytes(), block.valueFrom() + begin, block.valueFrom() + behind);
    }

    private static long bitCount(byte[] bytes, int from, int to) {
        int wordCount = (to - from) / Long.BYTES;
        long count = 0;
        for (int i = 0; i < wordCount; i++) count += Long.bitCount((long) WORD.get(bytes, from + i * Long.BYTES));
        for (int at = from + wordCount * Long.BYTES; at < to; at++) count += Integer.bitCount(bytes[at] & 0xff);
        return count;
    }

    /// True if a range of bytes spans several blocks, which can be read without a fetch.
    private boolean areCached(int from, int count) {
        if (count <= BLOCK_BYTES) return false;
        transaction.requireReadable(count);
        return rows.cachedCount(name(from / BLOCK_BYTES), name((from + count - 1) / BLOCK_BYTES + 1)) >= 0;
    }

    /// Copies bytes straight from their rows, and the zeros between these.
    private void copyCached(int from, int count, byte[] into, int at) {
        var copier = new RowReader<Boolean>() {
            // The index of the string up to which the array is filled.
            int done = from;

            long zeroCount;

            @Override
            public Boolean read(RowReader.Row block) {
                int start = index(block.keyBytes(), block.keyFrom() + Key.ELEMENT_PREFIX) * BLOCK_BYTES;
                if (done < start) fillTo(start);
                int length = Math.min(from + count, start + block.valueLength()) - done;
                if (length <= 0) return false;
                System.arraycopy(block.valueBytes(), block.valueFrom() + done - start, into, at + done - from, length);
                done += length;
                return true;
            }

            void fillTo(int index) {
                Arrays.fill(into, at + done - from, at + index - from, (byte) 0);
                zeroCount += index - done;
                done = index;
            }
        };
        int first = from / BLOCK_BYTES;
        int end = (from + count - 1) / BLOCK_BYTES + 1;
        var _ = rows.range(name(first), name(end), end - first, copier);
        copier.fillTo(from + count);
        transaction.countRead(copier.zeroCount); // as in inRows
    }

    /// The blocks that overlap a range of bytes.
    private List<Element> inRows(int from, int count) {
        if (count == 0) return List.of();
        // Bytes without a row count as read, too: in the reply they take as much memory.
        transaction.requireReadable(count);
        List<Element> found = between(from / BLOCK_BYTES, (from + count - 1) / BLOCK_BYTES + 1);
        long bytes = 0;
        for (Element block : found) bytes += block.value().length;
        transaction.countRead(Math.max(0, count - bytes));
        return found;
    }

    private List<Element> between(int first, int end) {
        if (end - first > 1) return rows.range(name(first), name(end), end - first);
        byte[] block = rows.get(name(first));
        return block == null ? List.of() : List.of(new Element(name(first), block));
    }

    private static void copy(List<Element> blocks, int from, int count, byte[] into, int at) {
        for (Element block : blocks) {
            int start = index(block.key(), 0) * BLOCK_BYTES;
            int begin = Math.max(from, start);
            int behind = Math.min(from + count, start + block.value().length);
            if (begin < behind) System.arraycopy(block.value(), begin - start, into, at + begin - from, behind - begin);
        }
    }

    /// Makes sure that some bytes are in memory; missing blocks are fetched together.
    ///
    /// @param places indices of bytes, from 0
    public void require(IntStream places) {
        if (whole != null) return;
        rows.require(places.map(place -> place / BLOCK_BYTES)
                .distinct()
                .mapToObj(Blocks::name)
                .toList());
    }

    /// Overwrites bytes. A gap behind the former end is filled with zeros.
    ///
    /// @param at 0 or more
    public void write(int at, byte[] bytes) {
        if (bytes.length == 0 && at <= length) return;
        int end = Math.max(length, at + bytes.length);
        // The first write to an empty string sets the value as a whole.
        if (whole != null && (end <= COMPACT_BYTES_MAX || length == 0 && at == 0)) {
            System.arraycopy(bytes, 0, ownWhole(whole, end), at, bytes.length);
            return;
        }
        spread();
        length = end;
        if (bytes.length == 0) return;
        int first = at / BLOCK_BYTES;
        int behind = (at + bytes.length + BLOCK_BYTES - 1) / BLOCK_BYTES;
        // A block that is overwritten completely need not be read.
        if (behind - first > 1)
            require(IntStream.of(at, at + bytes.length - 1).filter(place -> !isWithin(place / BLOCK_BYTES, at, bytes)));
        for (int index = first; index < behind; index++) {
            int start = index * BLOCK_BYTES;
            int from = Math.max(at, start);
            int to = Math.min(at + bytes.length, start + BLOCK_BYTES);
            byte[] former = isWithin(index, at, bytes) ? null : rows.get(name(index));
            byte[] block = Arrays.copyOf(former == null ? NO_BYTES : former, Math.max(to - start, lengthOf(former)));
            System.arraycopy(bytes, from - at, block, from - start, to - from);
            rows.put(name(index), block);
        }
    }

    private static boolean isWithin(int index, int at, byte[] bytes) {
        return at <= index * BLOCK_BYTES && (index + 1) * BLOCK_BYTES <= at + bytes.length;
    }

    private static int lengthOf(byte @Nullable [] block) {
        return block == null ? 0 : block.length;
    }

    /// Lengthens the string with zeros.
    ///
    /// @param count the least length afterwards
    public void grow(int count) {
        if (count > length) write(count, NO_BYTES);
    }

    /// A copy of all bytes that may be changed in place, with zeros up to `end`.
    private byte[] ownWhole(byte[] former, int end) {
        if (isOwn && length == end) return former;
        byte[] grown = new byte[end];
        System.arraycopy(former, wholeAt, grown, 0, length);
        whole = grown;
        wholeAt = 0;
        length = end;
        isOwn = true;
        return grown;
    }

    /// Gives each block a row of its own, unless it has one.
    void spread() {
        byte[] bytes = whole;
        if (bytes == null) return;
        rows = new ElementRows(transaction, key, transaction.newGeneration());
        whole = null;
        for (int start = 0; start < length; start += BLOCK_BYTES) {
            int from = wholeAt + start;
            byte[] block = Arrays.copyOfRange(bytes, from, from + Math.min(BLOCK_BYTES, length - start));
            boolean isZeros = Arrays.equals(block, 0, block.length, ZEROS, 0, block.length);
            if (!isZeros) rows.put(name(start / BLOCK_BYTES), block);
        }
    }

    /// Writes the head.
    public void save() {
        if (whole != null) {
            byte[] bytes = wholeAt == 0 ? whole : Arrays.copyOfRange(whole, wholeAt, wholeAt + length);
            transaction.put(key, Head.string(bytes, deadlineMillis));
            return;
        }
        var rest = new ByteSink(16);
        rest.putByte(0);
        rest.putVarint((length + BLOCK_BYTES - 1) / BLOCK_BYTES);
        rest.putVarint(length);
        transaction.put(
                key, rows.named(Head.collection(Head.STRING, deadlineMillis, rows.generation(), rest.toByteArray())));
    }

    private static byte[] name(int index) {
        return new byte[] {(byte) (index >>> 24), (byte) (index >>> 16), (byte) (index >>> 8), (byte) index};
    }

    private static int index(byte[] name, int at) {
        return (int) INDEX.get(name, at);
    }
}
