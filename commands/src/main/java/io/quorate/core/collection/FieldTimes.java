package io.quorate.core.collection;

import io.quorate.core.store.Head;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The deadlines of a hash's fields.
///
/// If the fields lie in the head row, so do their deadlines, in the same order. Otherwise each deadline has two rows,
/// behind the rows of all fields:
///
/// ```
/// head:    (0 varint, or deadline - first deadline + 1 varint) ...     for fields in the head row
///          | beginning of the name with the first deadline, sized |    for fields in rows
/// element: | ffffffffffff | 0 | deadline u64 | name | -> nothing      finds the fields that are due
///          | ffffffffffff | 1 | name | -> deadline u64                 finds the deadline of a field
/// ```
///
/// A search for due fields begins at the first deadline and name, because it would take long to pass the store's
/// deletion marks of those that have expired before.
///
/// Fields lie in the order of hashes with 48 bits. One whose hash has all bits set is moved one place ahead.
final class FieldTimes {
    /// Where the rows of deadlines begin, and those of fields end.
    static final byte[] START = {-1, -1, -1, -1, -1, -1};

    /// Stands for a field that never expires.
    static final long NEVER = Head.NO_DEADLINE;

    private static final byte[] NO_BYTES = new byte[0];
    private static final byte BY_TIME = 0;
    private static final byte BY_NAME = 1;
    /// Most bytes of the first name that are kept: enough to begin a search near it.
    private static final int FIRST_NAME_BYTES_MAX = 32;

    private static final int TIME_PREFIX = START.length + 1 + Long.BYTES;

    /// By name, if they lie in the head row; else null.
    private @Nullable SortedMap<byte[], Long> few;

    private ElementRows rows;
    /// At most the first deadline; the first deadline itself unless [#isFirstGone].
    private long earliestMillis;
    /// No name with the first deadline comes before this one. Not used for deadlines in the head row.
    private byte[] firstName = NO_BYTES;

    private boolean isFirstGone;

    /// @param rows those of the hash
    /// @param areInHead whether the fields lie in the head row
    /// @param earliestMillis the first deadline, or [#NEVER]
    FieldTimes(ElementRows rows, boolean areInHead, long earliestMillis) {
        this.rows = rows;
        this.earliestMillis = earliestMillis;
        if (areInHead) few = new TreeMap<>(Arrays::compareUnsigned);
    }

    /// The element of a field in a hash with deadlines.
    static byte[] ahead(byte[] element) {
        if (Arrays.equals(element, 0, START.length, START, 0, START.length)) element[START.length - 1]--;
        return element;
    }

    /// Moves the fields that lie where the rows of deadlines will.
    void makeRoom() {
        for (Element element : rows.few(START, NO_BYTES)) {
            rows.remove(element.key());
            rows.put(ahead(element.key().clone()), element.value());
        }
    }

    /// The first deadline, or [#NEVER].
    long earliestMillis() {
        if (isFirstGone) findFirst();
        isFirstGone = false;
        return earliestMillis;
    }

    private void findFirst() {
        if (few != null) {
            earliestMillis = few.values().stream().min(Long::compare).orElse(NEVER);
            return;
        }
        List<Element> first = rows.range(timeKey(earliestMillis, firstName), key(BY_NAME, NO_BYTES), 1);
        earliestMillis = first.isEmpty() ? NEVER : millisOf(first.getFirst());
        firstName = first.isEmpty() ? NO_BYTES : beginningOf(nameOf(first.getFirst()));
    }

    private static byte[] beginningOf(byte[] name) {
        return name.length <= FIRST_NAME_BYTES_MAX ? name : Arrays.copyOf(name, FIRST_NAME_BYTES_MAX);
    }

    /// The deadline of a field, or [#NEVER].
    long of(byte[] name) {
        if (few != null) return few.getOrDefault(name, NEVER);
        if (earliestMillis == NEVER) return NEVER;
        byte[] value = rows.get(element(name));
        return value == null ? NEVER : new ByteSource(value).getLong();
    }

    /// The element that tells the deadline of a field.
    static byte[] element(byte[] name) {
        return key(BY_NAME, name);
    }

    /// The field whose deadline an element tells; null for any other element.
    static byte @Nullable [] fieldOf(byte[] element) {
        byte[] prefix = element(NO_BYTES);
        boolean tells =
                element.length >= prefix.length && Arrays.equals(element, 0, prefix.length, prefix, 0, prefix.length);
        return tells ? Arrays.copyOfRange(element, prefix.length, element.length) : null;
    }

    /// Sets or removes a deadline.
    ///
    /// @param millis the new deadline, or [#NEVER]
    void set(byte[] name, long millis) {
        long former = of(name);
        if (former == millis) return;
        if (former != NEVER) remove(name, former);
        if (millis != NEVER) add(name, millis);
    }

    private void remove(byte[] name, long former) {
        if (few != null) {
            few.remove(name);
        } else {
            rows.remove(timeKey(former, name));
            rows.remove(element(name));
        }
        if (former == earliestMillis) isFirstGone = true;
    }

    /// Adds the deadline of a field that has none.
    void add(byte[] name, long millis) {
        if (few == null) put(name, millis);
        else few.put(name, millis);
        if (millis < earliestMillis) {
            earliestMillis = millis;
            firstName = beginningOf(name);
        } else if (millis == earliestMillis && Arrays.compareUnsigned(name, firstName) < 0) {
            firstName = beginningOf(name);
        }
    }

    /// Fields whose deadlines lie before a time, the first deadlines first.
    ///
    /// @param countMax most names returned, at least 1
    List<byte[]> before(long millis, int countMax) {
        List<byte[]> names = new ArrayList<>();
        if (earliestMillis >= millis) return names;
        if (few == null) {
            for (Element element :
                    rows.range(timeKey(earliestMillis, firstName), timeKey(millis, NO_BYTES), countMax)) {
                names.add(nameOf(element));
            }
        } else {
            few.forEach((name, deadline) -> {
                if (deadline < millis && names.size() < countMax) names.add(name);
            });
        }
        return names;
    }

    // ---- In the head row or in rows of their own ----

    /// Moves the deadlines to rows, as the fields are.
    void spread(ElementRows into) {
        rows = into;
        SortedMap<byte[], Long> all = few;
        if (all == null) return;
        few = null;
        firstName = NO_BYTES;
        all.forEach(this::put);
    }

    private void put(byte[] name, long millis) {
        rows.put(timeKey(millis, name), NO_BYTES);
        rows.put(element(name), Scored.bytes(millis));
    }

    /// Reads the deadlines for the head row, to which the fields return.
    void gather() {
        SortedMap<byte[], Long> all = new TreeMap<>(Arrays::compareUnsigned);
        for (Element element : rows.few(timeKey(earliestMillis, firstName), key(BY_NAME, NO_BYTES))) {
            all.put(nameOf(element), millisOf(element));
        }
        few = all;
    }

    /// Writes the part of the head row.
    ///
    /// @param fields those that lie in the head row; null if they lie in rows
    void write(@Nullable InlineElements fields, ByteSink sink) {
        long first = earliestMillis();
        if (fields == null) {
            sink.putSized(firstName);
            return;
        }
        for (int i = 0; i < fields.count(); i++) {
            long millis = first == NEVER ? NEVER : of(fields.name(i));
            sink.putVarint(millis == NEVER ? 0 : millis - first + 1);
        }
    }

    /// Reads what [#write] wrote.
    void read(@Nullable InlineElements fields, ByteSource source) {
        if (fields == null) {
            firstName = source.getSized();
            return;
        }
        few = inHead(fields, earliestMillis, source);
    }

    /// Reads the deadlines of fields that lie in the head row, by name.
    static SortedMap<byte[], Long> inHead(InlineElements fields, long earliestMillis, ByteSource source) {
        SortedMap<byte[], Long> all = new TreeMap<>(Arrays::compareUnsigned);
        for (int i = 0; i < fields.count(); i++) {
            long behind = source.getVarint();
            if (behind != 0) all.put(fields.name(i), earliestMillis + behind - 1);
        }
        return all;
    }

    // ---- Rows ----

    private static byte[] key(byte kind, byte[] name) {
        byte[] key = Arrays.copyOf(START, START.length + 1 + name.length);
        key[START.length] = kind;
        System.arraycopy(name, 0, key, START.length + 1, name.length);
        return key;
    }

    private static byte[] timeKey(long millis, byte[] name) {
        return key(BY_TIME, ElementRows.join(Scored.bytes(millis), name));
    }

    private static long millisOf(Element byTime) {
        return Scored.number(byTime.key(), START.length + 1);
    }

    private static byte[] nameOf(Element byTime) {
        return Arrays.copyOfRange(byTime.key(), TIME_PREFIX, byTime.key().length);
    }
}
