package io.quorate.core.store;

import io.quorate.core.partition.HashSlot;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.MalformedException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/// The head row of a key: type, deadline, and the value of a string.
///
/// `| type u8 | deadline u64 if bit 7 of the type is set | arrival u64 if bit 6 is set | payload |`. The payload of
/// a string is its value. The payload of a collection is `| generation u64 | rest |`: its elements have rows of
/// their own under the generation. If the generation is 0, the elements are few and lie in the rest. A long
/// string is stored in rows in the same way, under a type number of its own.
///
/// A hash whose fields expire has a type number of its own, too, and the payload `| generation u64 | first deadline of
/// a field u64 | rest |`. A hash keeps this form once one of its fields has had a deadline.
///
/// If the highest bit of the generation is set, the rest is preceded by the [#home()]: `| 0 u1 | home u15 |`, or
/// `| 1 u1 | home u23 |`.
public final class Head {
    /// The type of a string.
    public static final int STRING = 1;
    /// The type of a hash.
    public static final int HASH = 2;
    /// The type of a list.
    public static final int LIST = 3;
    /// The type of a set.
    public static final int SET = 4;
    /// The type of a sorted set.
    public static final int SORTED_SET = 5;
    /// The type of a stream. The numbers 6, 8 and 9 are taken by other forms of strings, hashes and lists.
    public static final int STREAM = 7;
    /// The highest code of a type: the two bits above it are flags.
    public static final int TYPE_MAX = 63;
    /// Generation of a key that has no rows beside its head.
    public static final long NO_GENERATION = 0;
    /// Deadline of a key that never expires.
    public static final long NO_DEADLINE = Long.MAX_VALUE;

    /// Home of a value whose rows, if any, lie in the database and the slot of its key.
    public static final int NO_HOME = -1;

    /// Arrival of a value that was written without one.
    public static final long NO_ARRIVAL = 0;

    /// Most bytes in front of the content: type, deadline, arrival, generation, first deadline of a field, and home.
    public static final int PREFIX_BYTES_MAX = 1 + 4 * Long.BYTES + 3;

    private static final long HOME_FLAG = Long.MIN_VALUE;
    private static final int LONG_HOME_FLAG = 1 << 23;

    private static final int DEADLINE_FLAG = 0x80;
    private static final int ARRIVAL_FLAG = 0x40;
    /// Stored instead of [#STRING] if the bytes lie in rows of their own.
    private static final int STRING_IN_ROWS = 6;
    /// Stored instead of [#HASH] if fields expire.
    private static final int HASH_WITH_TIMES = 8;

    /// Stored instead of [#LIST] if the positions have gaps, so that the last release cannot misread them.
    private static final int LIST_WITH_GAPS = 9;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final byte[] row;
    private final int rowLength;
    private final long deadlineMillis;

    private Head(byte[] row, int rowLength, long deadlineMillis) {
        this.row = row;
        this.rowLength = rowLength;
        this.deadlineMillis = deadlineMillis;
    }

    /// A string without a deadline.
    public static Head string(byte[] value) {
        return string(value, NO_DEADLINE);
    }

    /// A string that expires.
    ///
    /// @param deadlineMillis milliseconds since 1970, or [#NO_DEADLINE]
    public static Head string(byte[] value, long deadlineMillis) {
        return of(STRING, deadlineMillis, 0, value);
    }

    /// Writes the bytes of a string into its head row, from index `at`.
    public interface Filler {
        void fill(byte[] row, int at);
    }

    /// A string whose bytes are written by a callback, which saves a copy.
    ///
    /// @param length in bytes
    /// @param filler called once; bytes that it does not write are 0
    public static Head string(int length, long deadlineMillis, Filler filler) {
        Head head = withPrefix(STRING, deadlineMillis, NO_ARRIVAL, length);
        filler.fill(head.row, head.valueOffset());
        return head;
    }

    /// A collection, or a string whose bytes lie in rows.
    ///
    /// @param generation the generation of its element rows, or [#NO_GENERATION]
    /// @param rest further properties of the collection, or its elements
    public static Head collection(int type, long deadlineMillis, long generation, byte[] rest) {
        Head head = of(type == STRING ? STRING_IN_ROWS : type, deadlineMillis, Long.BYTES, rest);
        putLong(head.row, head.valueOffset(), generation);
        return head;
    }

    /// A list whose positions have gaps. Parameters as of [#collection].
    public static Head listWithGaps(long deadlineMillis, long generation, byte[] rest) {
        return collection(LIST_WITH_GAPS, deadlineMillis, generation, rest);
    }

    /// A hash whose fields may have deadlines.
    ///
    /// @param generation as of [#collection]
    /// @param fieldDeadlineMillis the first deadline of a field, or [#NO_DEADLINE]
    /// @param rest as of [#collection]
    public static Head hashWithTimes(long deadlineMillis, long generation, long fieldDeadlineMillis, byte[] rest) {
        Head head = of(HASH_WITH_TIMES, deadlineMillis, 2 * Long.BYTES, rest);
        putLong(head.row, head.valueOffset(), generation);
        putLong(head.row, head.valueOffset() + Long.BYTES, fieldDeadlineMillis);
        return head;
    }

    /// A head whose payload is some zeros and then `rest`.
    private static Head of(int form, long deadlineMillis, int zeroCount, byte[] rest) {
        Head head = withPrefix(form, deadlineMillis, NO_ARRIVAL, zeroCount + rest.length);
        System.arraycopy(rest, 0, head.row, head.valueOffset() + zeroCount, rest.length);
        return head;
    }

    /// A head with zeros for its payload.
    private static Head withPrefix(int form, long deadlineMillis, long arrival, int length) {
        boolean expires = deadlineMillis != NO_DEADLINE;
        boolean hasArrival = arrival != NO_ARRIVAL;
        byte[] row = new byte[prefix(expires) + (hasArrival ? Long.BYTES : 0) + length];
        row[0] = (byte) (form | (expires ? DEADLINE_FLAG : 0) | (hasArrival ? ARRIVAL_FLAG : 0));
        if (expires) putLong(row, 1, deadlineMillis);
        if (hasArrival) putLong(row, prefix(expires), arrival);
        return new Head(row, row.length, deadlineMillis);
    }

    /// Reads a head row.
    ///
    /// @param row kept, not copied; for the type and the deadline, the first [#PREFIX_BYTES_MAX] bytes suffice
    /// @throws MalformedException if the row is not a head row
    public static Head decode(byte[] row) {
        return decode(row, row.length);
    }

    /// Reads the type and the deadline from the beginning of a row.
    ///
    /// @param row the first [#PREFIX_BYTES_MAX] bytes of the row or more; kept, not copied
    /// @param rowLength length of the whole row in bytes
    /// @return a head with its type, its deadline and the length of its value
    /// @throws MalformedException if the row is not a head row
    public static Head decode(byte[] row, int rowLength) {
        if (row.length == 0) throw new MalformedException("an empty head row");
        if ((row[0] & DEADLINE_FLAG) == 0) return new Head(row, rowLength, NO_DEADLINE);
        if (row.length < prefix(true)) throw new MalformedException("a head row of " + row.length + " bytes");
        return new Head(row, rowLength, (long) LONG.get(row, 1));
    }

    /// The bytes of the row, not to be changed.
    public byte[] row() {
        return row;
    }

    /// True if a type may have this code.
    public static boolean isType(int code) {
        return 0 < code && code <= TYPE_MAX && typeOf(code) == code;
    }

    /// The code of the value's type, such as [#HASH].
    public int type() {
        return typeOf(form());
    }

    private static int typeOf(int form) {
        return switch (form) {
            case STRING_IN_ROWS -> STRING;
            case HASH_WITH_TIMES -> HASH;
            case LIST_WITH_GAPS -> LIST;
            default -> form;
        };
    }

    private int form() {
        return row[0] & ~(DEADLINE_FLAG | ARRIVAL_FLAG) & 0xff;
    }

    /// Milliseconds since 1970, or [#NO_DEADLINE].
    public long deadlineMillis() {
        return deadlineMillis;
    }

    /// True if the key has a deadline.
    public boolean expires() {
        return deadlineMillis != NO_DEADLINE;
    }

    /// The hybrid time of the last write to the value, or [#NO_ARRIVAL]: see [Transaction#stamping].
    public long arrival() {
        return hasArrival() ? number(prefix(expires())) : NO_ARRIVAL;
    }

    private boolean hasArrival() {
        return (row[0] & ARRIVAL_FLAG) != 0;
    }

    /// True for a value that may have named fields: a hash, or a string that may be a JSON object.
    public boolean mayHaveFields() {
        int form = form();
        if (form != STRING) return form == HASH || form == HASH_WITH_TIMES || form == STRING_IN_ROWS;
        for (int i = valueOffset(); i < row.length; i++) {
            if (row[i] != ' ' && row[i] != '\t' && row[i] != '\n' && row[i] != '\r') return row[i] == '{';
        }
        return row.length < rowLength;
    }

    /// The generation of the rows that hold a collection's elements or a string's bytes; [#NO_GENERATION] if
    /// the key has no rows beside this one.
    public long generation() {
        return form() == STRING ? NO_GENERATION : number(valueOffset()) & ~HOME_FLAG;
    }

    /// The place of these rows, if `RENAME` or `MOVE` has left them behind; else [#NO_HOME]. The low 14 bits are their
    /// slot, and the others their database XOR that of the key.
    public int home() {
        int bytes = homeBytes();
        if (bytes == 0) return NO_HOME;
        return (int) number(homeOffset() + bytes - Long.BYTES) & (1 << Byte.SIZE * bytes - 1) - 1;
    }

    /// True if the rows lie in another database than the key: see [Loans].
    public boolean isBorrowed() {
        return home() >= HashSlot.COUNT;
    }

    private int homeOffset() {
        return valueOffset() + (hasTimes() ? 2 : 1) * Long.BYTES;
    }

    private int homeBytes() {
        if (form() == STRING || number(valueOffset()) >= 0) return 0;
        return (byte) number(homeOffset() + 1 - Long.BYTES) < 0 ? 3 : 2;
    }

    /// True if another value of the same key has the same rows beside its head, or both have none.
    public boolean hasRowsOf(Head other) {
        return generation() == other.generation() && home() == other.home();
    }

    /// The same value with another [#home()].
    public Head withHome(int home) {
        if (home == home()) return this;
        var changed = new ByteSink(row.length + 3);
        changed.putBytes(row, 0, homeOffset());
        if (home > Short.MAX_VALUE) changed.putByte((home | LONG_HOME_FLAG) >>> Short.SIZE);
        if (home != NO_HOME) changed.putBytes(new byte[] {(byte) (home >>> Byte.SIZE), (byte) home});
        changed.putBytes(row, restOffset(), row.length - restOffset());
        putLong(changed.array(), valueOffset(), home == NO_HOME ? generation() : generation() | HOME_FLAG);
        return decode(changed.toByteArray());
    }

    /// True for a hash whose fields have or had deadlines.
    public boolean hasTimes() {
        return form() == HASH_WITH_TIMES;
    }

    /// True for a list whose positions have gaps.
    public boolean hasGaps() {
        return form() == LIST_WITH_GAPS;
    }

    /// The first deadline of a hash's field, milliseconds since 1970; [#NO_DEADLINE] if no field has one.
    public long fieldDeadlineMillis() {
        return hasTimes() ? number(valueOffset() + Long.BYTES) : NO_DEADLINE;
    }

    private long number(int from) {
        if (row.length < from + Long.BYTES) throw new MalformedException("a head row is cut off");
        return (long) LONG.get(row, from);
    }

    /// The part of a collection's head behind the generation, the first deadline of a field, and the home.
    public byte[] rest() {
        return Arrays.copyOfRange(row, restOffset(), row.length);
    }

    /// Index in [#row()] at which the [#rest()] begins.
    public int restOffset() {
        return homeOffset() + homeBytes();
    }

    /// The same collection with its rows under another generation.
    public Head withGeneration(long generation) {
        byte[] moved = row.clone();
        putLong(moved, valueOffset(), homeBytes() > 0 ? generation | HOME_FLAG : generation);
        return new Head(moved, rowLength, deadlineMillis);
    }

    /// The same value under another deadline.
    ///
    /// @param millis milliseconds since 1970, or [#NO_DEADLINE]
    public Head withDeadline(long millis) {
        return millis == deadlineMillis ? this : with(millis, arrival());
    }

    /// The same value with another arrival.
    ///
    /// @param time a hybrid time, or [#NO_ARRIVAL]
    Head withArrival(long time) {
        return time == arrival() ? this : with(deadlineMillis, time);
    }

    private Head with(long millis, long arrival) {
        Head head = withPrefix(form(), millis, arrival, valueLength());
        System.arraycopy(row, valueOffset(), head.row, head.valueOffset(), valueLength());
        return head;
    }

    /// Index in [#row()] at which the value begins.
    public int valueOffset() {
        return prefix(expires()) + (hasArrival() ? Long.BYTES : 0);
    }

    /// Length of the value in bytes.
    public int valueLength() {
        return rowLength - valueOffset();
    }

    /// A copy of the value. Not for a string that is stored in rows of its own.
    public byte[] value() {
        return Arrays.copyOfRange(row, valueOffset(), row.length);
    }

    private static void putLong(byte[] bytes, int at, long value) {
        LONG.set(bytes, at, value);
    }

    private static int prefix(boolean expires) {
        return expires ? 1 + Long.BYTES : 1;
    }
}
