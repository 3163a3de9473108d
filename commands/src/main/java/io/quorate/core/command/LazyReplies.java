package io.quorate.core.command;

import java.util.AbstractList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Elements of a reply that are created while they are sent, and whose size is known without them.
public final class LazyReplies extends AbstractList<Reply> implements Reply.Weighed {
    private final int count;
    private final long bytes;
    private final IntFunction<Reply> elements;
    private byte @Nullable [][] strings;

    /// @param bytes of all strings within the elements, and [ReplySize#OVERHEAD_BYTES] for each inner element
    /// @param elements gives an equal element each time, from data that never changes
    public LazyReplies(int count, long bytes, IntFunction<Reply> elements) {
        this.count = count;
        this.bytes = bytes + (long) count * ReplySize.OVERHEAD_BYTES;
        this.elements = elements;
    }

    /// Bulk strings.
    public static LazyReplies bulks(List<byte[]> values) {
        byte[][] all = values.toArray(byte[][]::new);
        long bytes = 0;
        for (byte[] value : all) bytes += value.length;
        var replies = new LazyReplies(all.length, bytes, index -> Reply.bulk(all[index]));
        replies.strings = all;
        return replies;
    }

    /// The bytes of all elements if these are [#bulks], not to be changed; otherwise null.
    public byte @Nullable [][] strings() {
        return strings;
    }

    @Override
    public Reply get(int index) {
        return elements.apply(index);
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
