package io.quorate.core.lua;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A walk over the objects that can be reached. It adds up their memory, and clears weak tables. Java's collector
/// frees the rest.
@SuppressWarnings("ReferenceEquality") // a mark is only itself
final class Census {
    /// The memory of a number in a table.
    static final int NUMBER_BYTES = 16;

    private final Object mark;
    private final ArrayDeque<HeapObject> due = new ArrayDeque<>();
    private final List<Table> unswept = new ArrayList<>();
    private long bytes;
    private boolean hasVariables;

    /// @param mark a new object; or [HeapObject#FROZEN], to freeze all that is reached
    Census(Object mark) {
        this.mark = mark;
    }

    void reach(@Nullable Object value) {
        if (value instanceof Double) bytes += NUMBER_BYTES;
        if (value instanceof HeapObject object && !isReached(object)) {
            object.mark = mark;
            bytes += object.bytes();
            if (!(object instanceof LuaString)) due.push(object);
        }
    }

    /// @param isWeak true if the reference keeps no table, function or coroutine alive
    void reach(@Nullable Object value, boolean isWeak) {
        if (!isWeak || !(value instanceof Entity)) reach(value);
    }

    private boolean isReached(HeapObject object) {
        return object.mark == mark || object.mark == HeapObject.FROZEN;
    }

    void sweepLater(Table table) {
        unswept.add(table);
    }

    /// Notes that something was reached which a call can change.
    void foundVariable() {
        hasVariables = true;
    }

    boolean hasVariables() {
        return hasVariables;
    }

    /// Follows all references, and returns the memory of all objects.
    long finish() {
        while (!due.isEmpty()) due.pop().showReferences(this);
        for (Table table : unswept) table.sweep(this);
        return bytes;
    }

    boolean isGarbage(@Nullable Object value) {
        return value instanceof HeapObject object && !isReached(object);
    }
}
