package io.quorate.core.command.element;

import io.quorate.core.collection.Walk;
import io.quorate.core.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// The elements of a `DUMP` payload that was checked, in portions. They can be read only once, so a portion is
/// kept in case it is asked for again.
public final class DumpedElements<E> implements Walk<E> {
    /// Approximate size of a portion, bytes.
    private static final long PORTION_BYTES = 4L << 20;

    private final BooleanSupplier hasNext;
    private final Supplier<E> next;
    private final ToLongFunction<E> bytesOf;
    private @Nullable Portion<E> taken;

    public DumpedElements(BooleanSupplier hasNext, Supplier<E> next, ToLongFunction<E> bytesOf) {
        this.hasNext = hasNext;
        this.next = next;
        this.bytesOf = bytesOf;
    }

    @Override
    public Portion<E> next(Transaction transaction, int countMax) {
        if (taken != null) return taken;
        List<E> portion = new ArrayList<>();
        for (long bytes = 0; hasNext.getAsBoolean() && portion.size() < countMax && bytes < PORTION_BYTES; ) {
            portion.add(next.get());
            bytes += bytesOf.applyAsLong(portion.getLast());
        }
        taken = new Portion<>(portion, hasNext.getAsBoolean() ? new DumpedElements<>(hasNext, next, bytesOf) : null);
        return taken;
    }
}
