package io.quorate.core.collection;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;

/// The elements of a small collection, in the bytes that they have in its head row. They are searched and changed as
/// bytes, so a command decodes only those that it returns.
///
/// An element is found by walking to it. The walk goes on from the element that was found last, so a pass from the
/// front takes linear time.
final class InlineElements {
    /// The parts of an element. Each has a name, which is the whole element of a list.
    enum Form {
        /// `| name sized |`
        NAME(0),
        /// `| name sized | value sized |`
        NAME_AND_VALUE(0),
        /// `| number u64 | name sized |`
        NUMBER_AND_NAME(Long.BYTES);

        private final int numberBytes;

        Form(int numberBytes) {
            this.numberBytes = numberBytes;
        }
    }

    private static final byte[] NO_BYTES = new byte[0];

    /// Room for further elements in a copy of the row.
    private static final int SPARE_BYTES = 64;

    private final Form form;

    /// The elements are the bytes with `start <= index < end`.
    private byte[] bytes = NO_BYTES;

    private int start;
    private int end;
    private int count;

    /// False while the bytes are the stored row, which must not change.
    private boolean isCopy;

    /// The element that was found last, and its first byte.
    private int foundIndex;

    private int foundAt;

    /// No elements.
    InlineElements(Form form) {
        this.form = form;
    }

    /// The elements of a head row.
    ///
    /// @param rest reads the row, and is moved from the first element to the end of the last
    /// @param endsRow true if no bytes follow the elements, which spares a walk
    InlineElements(Form form, byte[] row, ByteSource rest, int count, boolean endsRow) {
        this.form = form;
        this.count = count;
        bytes = row;
        start = rest.position();
        foundAt = start;
        end = endsRow ? row.length : find(count);
        rest.skip(end - start);
    }

    int count() {
        return count;
    }

    /// Size of all elements as they are written.
    int bytes() {
        return end - start;
    }

    // ---- Reading ----

    /// The index of the first element with a name; -1 if there is none.
    int indexOf(byte[] name) {
        for (int index = 0, at = start; index < count; index++, at = next(at)) {
            int sized = at + form.numberBytes;
            int to = behind(sized);
            int from = content(sized);
            // Names often differ only at the end.
            if (to - from != name.length || from < to && bytes[to - 1] != name[name.length - 1]) continue;
            if (!Arrays.equals(bytes, from, to, name, 0, name.length)) continue;
            foundIndex = index;
            foundAt = at;
            return index;
        }
        return -1;
    }

    byte[] name(int index) {
        return part(find(index) + form.numberBytes);
    }

    byte[] value(int index) {
        return part(behind(find(index)));
    }

    long number(int index) {
        return Scored.number(bytes, find(index));
    }

    /// Compares the name of an element with the bytes of an array from an index on.
    int compareName(int index, byte[] other, int from) {
        int sized = find(index) + form.numberBytes;
        return Arrays.compareUnsigned(bytes, content(sized), behind(sized), other, from, other.length);
    }

    /// The elements with `from <= index < to`, in a list that may be changed.
    <T> List<T> list(int from, int to, IntFunction<T> reader) {
        List<T> all = new ArrayList<>(to - from);
        for (int index = from; index < to; index++) all.add(reader.apply(index));
        return all;
    }

    void writeTo(ByteSink sink) {
        sink.putBytes(bytes, start, bytes());
    }

    // ---- Changing ----

    /// Inserts an element. The parts that its form lacks are ignored.
    ///
    /// @param index 0 to [#count()]
    void insert(int index, long number, byte[] name, byte[] value) {
        var element = new ByteSink(Long.BYTES + name.length + value.length + 2 * ByteSink.VARINT_BYTES_MAX);
        if (form == Form.NUMBER_AND_NAME) element.putLong(number);
        element.putSized(name);
        if (form == Form.NAME_AND_VALUE) element.putSized(value);
        splice(index, index, element.size());
        System.arraycopy(element.array(), 0, bytes, foundAt, element.size());
        count++;
    }

    /// Removes the elements with `from <= index < to`.
    void remove(int from, int to) {
        splice(from, to, 0);
        count -= to - from;
    }

    /// Replaces the elements with `from <= index < to` by room for bytes, which begins at [#foundAt].
    private void splice(int from, int to, int room) {
        int front = (from == count ? end : find(from)) - start;
        int back = to == count ? end : find(to);
        int size = front + room + end - back;
        byte[] old = bytes;
        if (!isCopy || size > old.length) {
            bytes = new byte[(isCopy ? 2 * size : size) + SPARE_BYTES];
            System.arraycopy(old, start, bytes, 0, front);
            isCopy = true;
        }
        System.arraycopy(old, back, bytes, front + room, end - back);
        start = 0;
        end = size;
        foundIndex = from;
        foundAt = front;
    }

    // ---- Walking ----

    /// The first byte of an element.
    private int find(int index) {
        int at = index < foundIndex ? start : foundAt;
        for (int passed = index < foundIndex ? 0 : foundIndex; passed < index; passed++) at = next(at);
        foundIndex = index;
        foundAt = at;
        return at;
    }

    private int next(int element) {
        int behindName = behind(element + form.numberBytes);
        return form == Form.NAME_AND_VALUE ? behind(behindName) : behindName;
    }

    private byte[] part(int sized) {
        return bytes[sized] == 0 ? NO_BYTES : Arrays.copyOfRange(bytes, content(sized), behind(sized));
    }

    /// The first byte of a sized part behind its length.
    private int content(int sized) {
        int at = sized;
        while (bytes[at] < 0) at++;
        return at + 1;
    }

    /// The end of a sized part.
    private int behind(int sized) {
        if (bytes[sized] >= 0) return sized + 1 + bytes[sized];
        var source = new ByteSource(bytes, sized, bytes.length - sized);
        int length = source.getCount(1);
        return source.position() + length;
    }
}
