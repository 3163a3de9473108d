package io.quorate.core.command;

import java.util.AbstractList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.IntFunction;

/// Elements of a reply that are created while they are sent, and whose size is known without them.
public final class LazyReplies extends AbstractList<Reply> implements Reply.Weighed {
    private final int count;
    private final long bytes;
    private final IntFunction<Reply> elements;

    /// @param bytes of all strings within the elements, and [ReplySize#OVERHEAD_BYTES] for each inner element
    /// @param elements gives an equal element each time, from data that never changes
    public LazyReplies(int count, long bytes, IntFunction<Reply> elements) {
        this.count = count;
        this.bytes = bytes + (long) count * ReplySize.OVERHEAD_BYTES;
        this.elements = elements;
    }

    /// Bulk strings.
    public static LazyReplies bulks(List<byte[]> values) {
        long bytes = 0;
        for (byte[] value : values) bytes += value.length;
        return new LazyReplies(values.size(), bytes, index -> Reply.bulk(values.get(index)));
    }

    @Override
    public Reply get(int index) {
        return elements.apply(index);
    }

    /// Spares each element the checks and calls of the inherited iterator.
    @Override
    public Iterator<Reply> iterator() {
        return new Iterator<>() {
            private int next;

            @Override
            public boolean hasNext() {
                return next < count;
            }

            @Override
            public Reply next() {
                if (next == count) throw new NoSuchElementException();
                return elements.apply(next++);
            }
        };
    }

    @Override
    public int size() {
        return count;
    }

    @Override
    public long bytes() {
        return bytes;
    }
}
