package io.quorate.core.command.stream;

import io.quorate.core.collection.Consumer;
import io.quorate.core.collection.ConsumerGroup;
import io.quorate.core.collection.Filling;
import io.quorate.core.collection.Making;
import io.quorate.core.collection.PendingEntry;
import io.quorate.core.collection.StreamEntries;
import io.quorate.core.collection.StreamId;
import io.quorate.core.collection.StreamPart;
import io.quorate.core.collection.Walk;
import io.quorate.core.rdb.DumpWriter;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Streams in Redis's serialized form.
public final class StreamDumps {
    private StreamDumps() {}

    public static DumpWriter writer(StreamEntries stream) {
        DumpWriter writer = DumpWriter.stream(stream.range(StreamId.MIN, StreamId.MAX, Long.MAX_VALUE));
        writer.putNumber(stream.count());
        writer.putNumbers(stream.last());
        writer.putNumbers(stream.first());
        writer.putNumbers(stream.highestDeleted());
        writer.putNumber(stream.addedCount());
        List<ConsumerGroup> groups = stream.groups();
        writer.putNumber(groups.size());
        for (ConsumerGroup group : groups) put(group, writer);
        return writer;
    }

    private static void put(ConsumerGroup group, DumpWriter writer) {
        writer.put(group.name());
        writer.putNumbers(group.last());
        writer.putNumber(group.readCount());
        List<PendingEntry> pending = group.pending(StreamId.MIN, StreamId.MAX, Long.MAX_VALUE);
        writer.putNumber(pending.size());
        for (PendingEntry entry : pending) {
            writer.putId(entry.id());
            writer.putMillis(entry.deliveredMillis());
            writer.putNumber(entry.deliveryCount());
        }
        writer.putNumber(group.consumerCount());
        for (Consumer consumer : group.consumers()) {
            writer.put(consumer.name());
            writer.putMillis(consumer.seenMillis());
            writer.putNumber(consumer.pendingCount());
            for (PendingEntry entry : group.pendingOf(consumer, StreamId.MIN, StreamId.MAX, Long.MAX_VALUE)) {
                writer.putId(entry.id());
            }
        }
    }

    /// Builds a stream from its parts.
    ///
    /// @param parts from a payload that was checked
    public static Making making(Key key, Iterator<StreamPart> parts) {
        return Filling.of(key, StreamPart.SHAPE, new Step(parts));
    }

    /// The parts can be read only once, so a portion is kept in case it is asked for again.
    private static final class Step implements Walk<StreamPart> {
        private static final int BYTES_MAX = 4 << 20;

        private final Iterator<StreamPart> parts;
        private @Nullable Portion<StreamPart> taken;

        Step(Iterator<StreamPart> parts) {
            this.parts = parts;
        }

        @Override
        public Portion<StreamPart> next(Transaction transaction, int countMax) {
            if (taken != null) return taken;
            List<StreamPart> portion = new ArrayList<>();
            long bytes = 0;
            while (parts.hasNext() && portion.size() < countMax && bytes < BYTES_MAX) {
                StreamPart part = parts.next();
                portion.add(part);
                if (part instanceof StreamPart.Entry entry) {
                    for (byte[] field : entry.entry().fields()) bytes += field.length;
                }
            }
            taken = new Portion<>(portion, parts.hasNext() ? new Step(parts) : null);
            return taken;
        }
    }
}
