package io.quorate.core.command.element;

import io.quorate.core.collection.Scored;
import io.quorate.core.collection.Walk;
import io.quorate.core.rdb.Elements;
import io.quorate.core.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The elements of a `DUMP` payload, read in portions.
public final class DumpedElements {
    /// Approximate size of a portion, bytes.
    private static final long PORTION_BYTES = 4L << 20;

    /// A field of a hash.
    ///
    /// @param deadlineMillis milliseconds since 1970, or [Elements#NEVER]
    public record Field(byte[] name, byte[] value, long deadlineMillis) {}

    private final Elements elements;
    private long takenBytes;

    /// @param elements from a payload that was checked
    public DumpedElements(Elements elements) {
        this.elements = elements;
    }

    public byte[] next() {
        byte[] next = elements.next();
        takenBytes += next.length;
        return next;
    }

    public Field nextField() {
        return new Field(next(), next(), elements.deadlineMillis());
    }

    public Scored nextScored() {
        return new Scored(next(), elements.nextScore());
    }

    /// Walks through the elements, which is possible once.
    public <E> Walk<E> walk(Function<DumpedElements, E> reader) {
        return new Step<>(reader);
    }

    /// The elements can be read only once, so a portion is kept in case it is asked for again.
    private final class Step<E> implements Walk<E> {
        private final Function<DumpedElements, E> reader;
        private @Nullable Portion<E> taken;

        Step(Function<DumpedElements, E> reader) {
            this.reader = reader;
        }

        @Override
        public Portion<E> next(Transaction transaction, int countMax) {
            if (taken != null) return taken;
            List<E> portion = new ArrayList<>();
            takenBytes = 0;
            while (elements.hasNext() && portion.size() < countMax && takenBytes < PORTION_BYTES) {
                portion.add(reader.apply(DumpedElements.this));
            }
            taken = new Portion<>(portion, elements.hasNext() ? new Step<>(reader) : null);
            return taken;
        }
    }
}
