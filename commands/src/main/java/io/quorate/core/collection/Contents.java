package io.quorate.core.collection;

import io.quorate.core.store.Head;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The elements of a stored value as clients know them, from its rows alone.
///
/// Elements are flat lists of parts, such as a field and its value: each type chooses its own. The deadlines of
/// a hash's fields are parts, too: a field, and eight bytes of milliseconds, or no bytes if it has lost its
/// deadline.
///
/// @param assigned the parts of the elements that were added or changed
/// @param removed the names of the removed elements
/// @param end further bytes of a patch, which only its type reads
public record Contents(List<byte[]> assigned, List<byte[]> removed, byte[] end) {
    private static final byte[] NO_BYTES = {};

    /// An element row that a transaction has changed.
    ///
    /// @param element the row's key within its generation
    /// @param value null if the row is deleted
    public record Row(byte[] element, byte @Nullable [] value) {}

    public static Contents of(List<byte[]> assigned) {
        return new Contents(assigned, List.of(), NO_BYTES);
    }

    /// The changes to elements that have names.
    ///
    /// @param names gives the name in an element's key; null for a row that only indexes or counts elements
    /// @param hasValues whether the row's value follows each assigned name
    public static Contents of(List<Row> rows, Function<byte[], byte @Nullable []> names, boolean hasValues) {
        var contents = new Contents(new ArrayList<>(), new ArrayList<>(), NO_BYTES);
        for (Row row : rows) {
            byte[] name = names.apply(row.element());
            if (name == null) continue;
            (row.value() == null ? contents.removed : contents.assigned).add(name);
            if (row.value() != null && hasValues) contents.assigned.add(row.value());
        }
        return contents;
    }

    /// The parts of a collection that has no rows beside its head.
    ///
    /// @param reader reads one element, and adds its parts
    public static List<byte[]> inHead(Head head, BiConsumer<ByteSource, List<byte[]>> reader) {
        ByteSource source = Members.inHead(head);
        long count = source.getVarint();
        long _ = source.getVarint();
        List<byte[]> parts = new ArrayList<>();
        for (; count > 0; count--) reader.accept(source, parts);
        return parts;
    }

    /// The deadlines of the fields of a value that has no rows beside its head.
    public static List<byte[]> deadlinesInHead(Head head) {
        if (!head.hasTimes()) return List.of();
        ByteSource source = Members.inHead(head);
        long count = source.getVarint();
        long _ = source.getVarint();
        var fields = new InlineElements(InlineElements.Form.NAME_AND_VALUE, head.row(), source, (int) count, false);
        List<byte[]> parts = new ArrayList<>();
        FieldTimes.inHead(fields, head.fieldDeadlineMillis(), source).forEach((name, millis) -> {
            parts.add(name);
            parts.add(Scored.bytes(millis));
        });
        return parts;
    }

    /// The deadlines of fields that some rows set or remove.
    public static List<byte[]> deadlinesIn(Head head, List<Row> rows) {
        if (!head.hasTimes()) return List.of();
        List<byte[]> parts = new ArrayList<>();
        for (Row row : rows) {
            byte[] field = FieldTimes.fieldOf(row.element());
            if (field != null) Collections.addAll(parts, field, row.value() == null ? NO_BYTES : row.value());
        }
        return parts;
    }
}
