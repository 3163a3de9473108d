package io.quorate.core.store;

import io.quorate.core.partition.HashSlot;
import io.quorate.core.partition.KeyHash;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A client's key, with its place in the order of rows.
///
/// - Head row: `| 1 u8 | slot u16 | hash u48 | key |`.
/// - Deadline row: `| 2 u8 | slot group u8 | deadline u64 | slot u16 | hash u48 | key |`. A slot group is 256
///   slots, so the deadlines of a partition are one run of rows, or part of one.
/// - Element row: `| 4 u8 | slot u16 | generation u64 | element |`.
/// - Row of a buried generation: `| 5 u8 | slot u16 | generation u64 |`. Of a buried range of a generation that a key
///   still uses: `| 5 u8 | slot u16 | generation u64 | first element | -> element behind the last`.
///
/// The database and the slot of the last two are those of the key under which the collection was made: see
/// [Head#home()].
///
/// In database n, 8 n is added to the first byte: see [RowKey].
public final class Key {
    /// Bits of a slot number.
    private static final int SLOT_BITS = 14;
    /// Bits of the hash by which rows are ordered. With the bits of the slot, a cursor stays below 2^62.
    private static final int HASH_BITS = 48;

    private static final long HASH_MASK = (1L << HASH_BITS) - 1;
    /// Slots that share one run of the deadline index.
    private static final int SLOTS_IN_GROUP = 256;
    /// Number of runs of the deadline index.
    public static final int SLOT_GROUPS = HashSlot.COUNT / SLOTS_IN_GROUP;

    /// Length of a head row's key in front of the client's key, bytes.
    public static final int HEAD_PREFIX = RowKey.HEAD_PREFIX;

    private static final int DEADLINE_PREFIX = 1 + 1 + 8 + 2 + 6;
    /// Length of an element row's key in front of the element, bytes.
    public static final int ELEMENT_PREFIX = 1 + 2 + 8;

    /// Number of places in the order of keys.
    public static final long PLACES = 1L << SLOT_BITS + HASH_BITS;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final byte[] NO_BYTES = new byte[0];

    private final byte[] bytes;
    private final RowKey head;
    /// The database and the slot in the keys of element rows, as a [Head#home()] in database 0 has them.
    private final int home;

    private Key(byte[] bytes, RowKey head, int home) {
        this.bytes = bytes;
        this.head = head;
        this.home = home;
    }

    /// A key in database 0.
    ///
    /// @param bytes the key; kept, not copied; never changed afterwards
    public static Key of(byte[] bytes) {
        return of(0, bytes);
    }

    /// @param database 0 to [RowKey#DATABASES_MAX] - 1
    /// @param bytes the key; kept, not copied; never changed afterwards
    public static Key of(int database, byte[] bytes) {
        byte[] row = new byte[HEAD_PREFIX + bytes.length];
        row[0] = space(database, RowKey.HEAD_SPACE);
        long place = placeOf(bytes, 0, bytes.length);
        putLong(row, 1, place);
        System.arraycopy(bytes, 0, row, HEAD_PREFIX, bytes.length);
        return new Key(bytes, new RowKey(row), database << SLOT_BITS | (int) (place >>> HASH_BITS));
    }

    /// The hash code of the head row of the key that has the bytes with `from <= index < to`.
    public static int hashOfHead(int database, byte[] bytes, int from, int to) {
        return RowKey.hashOfHead(space(database, RowKey.HEAD_SPACE), placeOf(bytes, from, to));
    }

    private static long placeOf(byte[] bytes, int from, int to) {
        return (long) HashSlot.of(bytes, from, to) << HASH_BITS | KeyHash.of(bytes, from, to) & HASH_MASK;
    }

    private static byte space(int database, int kind) {
        return (byte) (database * RowKey.SPACES_EACH + kind);
    }

    /// The key that a head row belongs to.
    public static Key ofHead(RowKey head) {
        byte[] row = head.bytes();
        return of(head.database(), Arrays.copyOfRange(row, HEAD_PREFIX, row.length));
    }

    /// The key that a deadline row belongs to.
    public static Key ofDeadline(RowKey deadline) {
        byte[] row = deadline.bytes();
        return of(deadline.database(), Arrays.copyOfRange(row, DEADLINE_PREFIX, row.length));
    }

    /// The bytes of a key, taken from its head row.
    public static byte[] bytesOfHead(byte[] headRow) {
        return Arrays.copyOfRange(headRow, HEAD_PREFIX, headRow.length);
    }

    /// The bytes of the key that a head, a deadline or a lock is of; null for any other row.
    public static byte @Nullable [] bytesOfAny(RowKey row) {
        if (row.kind() == RowKey.HEAD_SPACE) return bytesOfHead(row.bytes());
        if (row.kind() == RowKey.DEADLINE_SPACE)
            return Arrays.copyOfRange(row.bytes(), DEADLINE_PREFIX, row.bytes().length);
        return KeptRows.isLock(row) ? KeptRows.nameOfLock(row.bytes()) : null;
    }

    /// The first possible element row of the generation of an element row, or of a buried one.
    public static RowKey generationRow(RowKey row) {
        return elementsOf(new RowKey(Arrays.copyOf(row.bytes(), ELEMENT_PREFIX)), false);
    }

    /// The bytes that the client sent, not to be changed.
    public byte[] bytes() {
        return bytes;
    }

    /// The database that the key belongs to.
    public int database() {
        return head.database();
    }

    /// The key of the head row.
    public RowKey head() {
        return head;
    }

    /// The hash slot, 0 to 16,383.
    public int slot() {
        return slotOfHead(head);
    }

    /// The key's row in the index of deadlines.
    ///
    /// @param deadlineMillis milliseconds since 1970
    public RowKey deadline(long deadlineMillis) {
        byte[] row = new byte[DEADLINE_PREFIX + bytes.length];
        row[0] = space(database(), RowKey.DEADLINE_SPACE);
        row[1] = (byte) (slot() / SLOTS_IN_GROUP);
        putLong(row, 2, deadlineMillis);
        System.arraycopy(head.bytes(), 1, row, 10, row.length - 10);
        return new RowKey(row);
    }

    /// The key that names the [#element] rows of a value. Those of a renamed or moved value may lie elsewhere.
    public Key holding(Head value) {
        int named = value.home();
        int its = (named == Head.NO_HOME ? slot() : named) ^ database() << SLOT_BITS;
        return its == home ? this : new Key(bytes, head, its);
    }

    /// The row that would [bury][#buried(long)] the elements of one of this key's values, and so names them. Values in
    /// different slots may have the same generation.
    public RowKey buried(Head value) {
        return holding(value).buried(value.generation());
    }

    /// The head that a holder needs for a value whose element rows this key names.
    public Head valueFor(Key holder, Head value) {
        int its = home ^ holder.database() << SLOT_BITS;
        boolean isAway = its != holder.slot() && value.generation() != Head.NO_GENERATION;
        return value.withHome(isAway ? its : Head.NO_HOME);
    }

    /// The row of an element of this key's collection.
    ///
    /// @param generation the generation of the collection's element rows
    /// @param element distinguishes the element from the others of the collection, and orders them
    public RowKey element(long generation, byte[] element) {
        return inGeneration(RowKey.ELEMENT_SPACE, generation, element);
    }

    /// The row that marks a generation of this key's elements as buried: no key uses it any more.
    public RowKey buried(long generation) {
        return inGeneration(RowKey.BURIED_SPACE, generation, NO_BYTES);
    }

    /// The row that marks a range of this key's elements as buried. Its value is the element behind the range.
    ///
    /// @param from the first element of the range, not empty
    public RowKey buried(long generation, byte[] from) {
        return inGeneration(RowKey.BURIED_SPACE, generation, from);
    }

    private RowKey inGeneration(int kind, long generation, byte[] element) {
        byte[] row = new byte[ELEMENT_PREFIX + element.length];
        row[0] = space(home >>> SLOT_BITS, kind);
        row[1] = (byte) (home % HashSlot.COUNT >>> Byte.SIZE);
        row[2] = (byte) home;
        putLong(row, 3, generation);
        System.arraycopy(element, 0, row, ELEMENT_PREFIX, element.length);
        return new RowKey(row);
    }

    /// The generation of an element row, or of the row of a buried generation.
    public static long generationOf(RowKey row) {
        return getLong(row.bytes(), 3);
    }

    /// The same row, which is an element or a buried generation, under another generation.
    public static RowKey inGeneration(RowKey row, long generation) {
        byte[] moved = row.bytes().clone();
        putLong(moved, 3, generation);
        return new RowKey(moved);
    }

    /// An element row or a buried one, moved to the database, the slot and the generation of another such row.
    public static RowKey inGenerationOf(RowKey row, RowKey other) {
        byte[] moved = row.bytes().clone();
        moved[0] = space(other.database(), row.kind());
        System.arraycopy(other.bytes(), 1, moved, 1, ELEMENT_PREFIX - 1);
        return new RowKey(moved);
    }

    /// The first possible element row of a buried generation or range, or the end of its element rows.
    ///
    /// @param buried the row that names the generation or the range
    /// @param isEnd true for the end of the element rows of the generation
    public static RowKey elementsOf(RowKey buried, boolean isEnd) {
        byte[] row = isEnd
                ? Arrays.copyOf(buried.bytes(), ELEMENT_PREFIX)
                : buried.bytes().clone();
        row[0] = space(buried.database(), RowKey.ELEMENT_SPACE);
        if (isEnd) putLong(row, 3, getLong(row, 3) + 1); // a generation is a time, far below the highest number
        return new RowKey(row);
    }

    /// The end of the element rows that a buried row stands for.
    ///
    /// @param value of the buried row
    public static RowKey endOfBuried(RowKey buried, byte[] value) {
        if (value.length == 0) return elementsOf(buried, true);
        byte[] row = Arrays.copyOf(buried.bytes(), ELEMENT_PREFIX + value.length);
        row[0] = space(buried.database(), RowKey.ELEMENT_SPACE);
        System.arraycopy(value, 0, row, ELEMENT_PREFIX, value.length);
        return new RowKey(row);
    }

    /// The end of the rows that name buried ranges of the same generation as a given one.
    public static RowKey endOfRanges(RowKey buried) {
        byte[] row = Arrays.copyOf(buried.bytes(), ELEMENT_PREFIX);
        putLong(row, 3, getLong(row, 3) + 1);
        return new RowKey(row);
    }

    /// The first deadline row of a database's slot group whose deadline is at or after a time.
    ///
    /// @param group 0 to [#SLOT_GROUPS] - 1, or that bound itself for the end of the index
    public static RowKey deadlinesFrom(int database, int group, long deadlineMillis) {
        byte[] row = new byte[1 + 1 + 8];
        row[0] = space(database, RowKey.DEADLINE_SPACE);
        row[1] = (byte) group;
        putLong(row, 2, deadlineMillis);
        return new RowKey(row);
    }

    /// The slot group of a deadline row.
    public static int groupOfDeadline(RowKey deadline) {
        return deadline.bytes()[1] & 0xff;
    }

    /// True if a slot group and a run of slots overlap.
    ///
    /// @param firstSlot the lowest slot of the run
    public static boolean isInGroup(int group, int firstSlot, int slotCount) {
        int firstOfGroup = group * SLOTS_IN_GROUP;
        return firstSlot < firstOfGroup + SLOTS_IN_GROUP && firstOfGroup < firstSlot + slotCount;
    }

    /// The deadline of a deadline row, milliseconds since 1970.
    public static long millisOfDeadline(RowKey deadline) {
        return getLong(deadline.bytes(), 2);
    }

    /// A key's place among all keys: (slot, hash), 62 bits. Several keys may share one.
    public static long placeOf(RowKey head) {
        byte[] row = head.bytes();
        return getLong(row, 1);
    }

    /// The slot of a head row's key. An element row has its slot in the same place.
    public static int slotOfHead(RowKey head) {
        return (int) (placeOf(head) >>> HASH_BITS);
    }

    /// The first possible row of a buried generation or range in a database.
    public static RowKey buriedFrom(int database) {
        return new RowKey(new byte[] {space(database, RowKey.BURIED_SPACE)});
    }

    /// The end of the rows of a database's buried generations and ranges.
    public static RowKey endOfBuried(int database) {
        return new RowKey(new byte[] {space(database, RowKey.BURIED_SPACE + 1)});
    }

    /// The first possible head row of a database at a place.
    ///
    /// @param place 0 to [#PLACES]; the bound itself is behind every key
    public static RowKey headsFrom(int database, long place) {
        byte[] row = new byte[HEAD_PREFIX];
        row[0] = space(database, RowKey.HEAD_SPACE);
        putLong(row, 1, place);
        return new RowKey(row);
    }

    /// The first possible head row of a slot in a database.
    ///
    /// @param slot 0 to 16,384; the bound itself is behind every key
    public static RowKey headsOfSlot(int database, int slot) {
        return headsFrom(database, (long) slot << HASH_BITS);
    }

    @Override
    public String toString() {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static void putLong(byte[] row, int at, long value) {
        LONG.set(row, at, value);
    }

    private static long getLong(byte[] row, int at) {
        return (long) LONG.get(row, at);
    }
}
