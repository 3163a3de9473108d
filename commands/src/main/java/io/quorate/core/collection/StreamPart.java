package io.quorate.core.collection;

import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A part of a stream that is being built: first the entries, then [Marks], then each group with its consumers.
public sealed interface StreamPart {
    /// Builds a stream.
    Shape<StreamPart> SHAPE = StreamPart::with;

    /// The bytes of an entry's fields and values; 0 for another part.
    default long fieldBytes() {
        long bytes = 0;
        if (this instanceof Entry(StreamEntry entry)) for (byte[] field : entry.fields()) bytes += field.length;
        return bytes;
    }

    record Entry(StreamEntry entry) implements StreamPart {}

    /// Properties of the stream: see the methods of these names in [StreamEntries].
    record Marks(StreamId last, StreamId highestDeleted, long addedCount) implements StreamPart {}

    /// @param readCount [ConsumerGroup#readCount()], or [#NOT_STORED]
    record Group(byte[] name, StreamId last, long readCount) implements StreamPart {
        /// The number is found out, as far as possible.
        public static final long NOT_STORED = Long.MIN_VALUE;
    }

    /// A consumer of a group: see [Consumer].
    record Reader(byte[] group, byte[] name, long seenMillis, long activeMillis) implements StreamPart {}

    /// An entry that is pending for a consumer of a group.
    record Pending(byte[] group, PendingEntry entry) implements StreamPart {}

    private static Head with(Transaction transaction, Key key, @Nullable Head made, List<StreamPart> more) {
        var stream = new StreamEntries(transaction, key, made);
        ConsumerGroup group = null;
        for (StreamPart part : more) {
            switch (part) {
                case Entry(StreamEntry entry) -> stream.add(entry.id(), entry.fields());
                case Marks marks -> {
                    stream.setLast(marks.last());
                    stream.setHighestDeleted(marks.highestDeleted());
                    stream.setAddedCount(marks.addedCount());
                }
                case Group(byte[] name, StreamId last, long readCount) -> {
                    if (group != null) group.save();
                    group = stream.addGroup(
                            name, last, readCount == Group.NOT_STORED ? stream.readCount(last) : readCount);
                }
                case Reader(byte[] name, byte[] reader, long seenMillis, long activeMillis) -> {
                    group = open(stream, group, name);
                    Consumer consumer = group.consumerOrNew(reader, seenMillis);
                    consumer.activate(activeMillis);
                }
                case Pending(byte[] name, PendingEntry entry) -> {
                    group = open(stream, group, name);
                    group.put(entry, null, group.consumerOrNew(entry.consumer(), entry.deliveredMillis()));
                }
            }
        }
        if (group != null) group.save();
        return stream.head();
    }

    /// The group of the previous part, or that of the last portion.
    private static ConsumerGroup open(StreamEntries stream, @Nullable ConsumerGroup group, byte[] name) {
        ConsumerGroup open = group == null ? stream.group(name) : group;
        if (open == null) throw new IllegalStateException("a consumer without a group");
        return open;
    }
}
