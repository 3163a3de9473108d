package io.quorate.core.command.stream;

import io.quorate.core.collection.Consumer;
import io.quorate.core.collection.ConsumerGroup;
import io.quorate.core.collection.Contents;
import io.quorate.core.collection.Copying;
import io.quorate.core.collection.Extent;
import io.quorate.core.collection.Filling;
import io.quorate.core.collection.Making;
import io.quorate.core.collection.PendingEntry;
import io.quorate.core.collection.StreamEntries;
import io.quorate.core.collection.StreamEntry;
import io.quorate.core.collection.StreamId;
import io.quorate.core.collection.StreamPart;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.Encodings;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ValueType;
import io.quorate.core.command.element.DumpedElements;
import io.quorate.core.rdb.Dump;
import io.quorate.core.rdb.DumpWriter;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The stream. Its parts in an event are ids and encoded fields. A patch ends with the first id, if any.
public final class StreamType extends ValueType {
    public StreamType() {
        super(Head.STREAM, "stream");
    }

    @Override
    public List<List<Command>> commands(CommandLimits limits, Encodings encodings) {
        return List.of(
                Streams.commands(encodings),
                EntryDeletion.commands(),
                StreamReads.commands(),
                ConsumerGroups.commands(),
                Claims.commands(),
                List.of(StreamInfo.command()));
    }

    @Override
    public String encoding(Transaction transaction, Key key, Head head, Encodings.Bounds bounds) {
        return "stream";
    }

    @Override
    public Making copy(Key from, Head head, Key to) {
        return new Copying(from, head, to, Head.NO_GENERATION, StreamEntries.elementOf(StreamEntries.firstOf(head)));
    }

    @Override
    public DumpWriter dump(Transaction transaction, Key key, Head head) {
        var stream = new StreamEntries(transaction, key, head);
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

    @Override
    public Making restore(Key key, Dump dump, long deadlineMillis) {
        Iterator<StreamPart> all = dump.streamParts();
        return Filling.of(key, StreamPart.SHAPE, new DumpedElements<>(all::hasNext, all::next, StreamPart::fieldBytes));
    }

    @Override
    public List<byte[]> parts(Head head) {
        return List.of(); // entries always have rows of their own
    }

    @Override
    public Contents changes(Head head, List<Contents.Row> rows, boolean isWhole) {
        StreamId first = Extent.of(head).count() == 0 ? null : StreamEntries.firstOf(head);
        List<Contents.Row> shown =
                rows.stream().filter(row -> !isTrimmed(row, first)).toList();
        Contents entries = Contents.of(shown, StreamEntries::idOf, true);
        if (isWhole || first == null) return entries;
        var end = new ByteSink(32);
        end.putText(first.toString());
        return new Contents(entries.assigned(), entries.removed(), end.toByteArray());
    }

    /// True for an entry that the transaction has added, and then trimmed as part of a range.
    private static boolean isTrimmed(Contents.Row row, @Nullable StreamId first) {
        if (row.value() == null || StreamEntries.idOf(row.element()) == null) return false;
        return first == null || StreamId.atEnd(row.element()).isBelow(first);
    }

    @Override
    public Reply value(List<Reply> parts) {
        List<Reply> entries = new ArrayList<>(parts.size() / 2);
        for (int i = 0; i < parts.size(); i += 2) {
            StreamEntry entry = StreamEntry.of(StreamId.atEnd(bytesOf(parts.get(i))), bytesOf(parts.get(i + 1)));
            entries.add(Reply.array(List.of(Reply.bulk(entry.id().toString()), Reply.bulks(entry.fields()))));
        }
        return Reply.array(entries);
    }

    @Override
    public List<Reply> patch(List<Reply> removed, ByteSource end) {
        removed.replaceAll(id -> Reply.bulk(StreamId.atEnd(bytesOf(id)).toString()));
        Reply first = end.remaining() == 0 ? Reply.NULL : Reply.bulk(end.getSized());
        return List.of(Reply.bulk("removed"), Reply.array(removed), Reply.bulk("first-id"), first);
    }
}
