package io.quorate.core.shard.feed;

import io.quorate.core.collection.Contents;
import io.quorate.core.command.ValueType;
import io.quorate.core.command.ValueTypes;
import io.quorate.core.partition.KeyScope;
import io.quorate.core.shard.slots.FeedMap;
import io.quorate.core.shard.slots.FeedMap.Site;
import io.quorate.core.store.FeedNotes;
import io.quorate.core.store.FeedRows;
import io.quorate.core.store.FeedRows.Place;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import io.quorate.core.wire.ByteSink;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.ObjIntConsumer;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Turns the writes of a transaction into events: one for each changed key, and one for each scope of a flush.
final class Recorder implements FeedNotes.Recorder {
    /// Most bytes of values in the events of one transaction. Further keys are only reported as changed.
    private static final long VALUE_BYTES_MAX = 8 << 20;

    /// Above the place of every key.
    private static final long FLUSH_ORIGIN = Key.PLACES;

    /// Where the database goes into the hash of a key's place.
    private static final int DATABASE_SHIFT = 40;

    final FeedMap map;
    private final ValueTypes types;
    private final long valueBytesMax;

    /// @param readBytesMax a page of events must fit into that
    Recorder(FeedMap map, ValueTypes types, long readBytesMax) {
        this.map = map;
        this.types = types;
        valueBytesMax = Math.min(VALUE_BYTES_MAX, readBytesMax / 4);
    }

    @Override
    public int feedOf(byte[] key) {
        return map.feedOf(key);
    }

    @Override
    public long digest() {
        return map.digest();
    }

    @Override
    public WriteSet withEvents(Transaction transaction, int partition, WriteSet writes) {
        boolean flushes = writes.flushes();
        if (!flushes && notesOf(transaction).isEmpty()) return writes;
        List<WriteSet.Change> changes =
                new ArrayList<>(writes.changes().size() + notesOf(transaction).size());
        changes.addAll(writes.changes());
        forEachEvent(
                transaction,
                transaction.time(),
                flushes ? List.of(partition) : List.of(),
                _ -> partition,
                (row, _) -> changes.add(row));
        return new WriteSet(writes.time(), writes.keyCountChange(), writes.expiringCountChange(), changes);
    }

    private static Collection<FeedNotes.Note> notesOf(Transaction transaction) {
        return Objects.requireNonNull(transaction.feedNotes()).all();
    }

    @Override
    public void forEachEvent(
            Transaction transaction,
            long stamp,
            Collection<Integer> flushed,
            ToIntFunction<Key> partitions,
            ObjIntConsumer<WriteSet.Change.Put> rows) {
        var events = new Numbering(stamp, rows);
        for (int partition : flushed) flush(transaction, partition, events);
        long bytesLeft = valueBytesMax;
        for (FeedNotes.Note note : notesOf(transaction)) {
            Key key = note.key();
            byte[] event = transaction.hasChanged(key.head()) ? eventOf(transaction, note, bytesLeft) : null;
            if (event == null) continue;
            bytesLeft -= event.length;
            long origin = Key.placeOf(key.head()) ^ (long) key.database() << DATABASE_SHIFT;
            events.add(note.feed(), partitions.applyAsInt(key), origin, event);
        }
    }

    /// Gives the events of a transaction their places. Its first key or flush is its origin: no other transaction
    /// with the same stamp has that.
    private static final class Numbering {
        private final long stamp;
        private final ObjIntConsumer<WriteSet.Change.Put> rows;
        private long origin;
        private int count;

        Numbering(long stamp, ObjIntConsumer<WriteSet.Change.Put> rows) {
            this.stamp = stamp;
            this.rows = rows;
        }

        void add(int feed, int partition, long ownOrigin, byte[] event) {
            if (count == 0) origin = ownOrigin;
            rows.accept(
                    new WriteSet.Change.Put(FeedRows.event(feed, new Place(stamp, origin, count++)), event), partition);
        }
    }

    private void flush(Transaction transaction, int partition, Numbering events) {
        List<Integer> databases = IntStream.range(0, RowKey.DATABASES_MAX)
                .filter(database -> transaction.hasFlushed(Key.headsFrom(database, 0)))
                .boxed()
                .toList();
        for (int database : databases.size() == RowKey.DATABASES_MAX ? List.of(Event.ALL_DATABASES) : databases) {
            for (Site site : map.sites()) {
                for (KeyScope scope : site.entry().scopes().apply(partition))
                    events.add(site.number(), partition, FLUSH_ORIGIN + partition, Event.flush(database, scope));
            }
        }
    }

    /// @return null for a key that the transaction has both created and deleted
    private byte @Nullable [] eventOf(Transaction transaction, FeedNotes.Note note, long bytesMax) {
        Key key = note.key();
        Head head = transaction.writtenHead(key);
        Head former = note.former();
        if (head == null) return former == null ? null : bare(deletion(note.cause()), key, former);
        ValueType type = types.of(head.type());
        if (head.generation() == Head.NO_GENERATION) {
            if (head.valueLength() > bytesMax) return bare(Event.Kind.CHANGED, key, head);
            Contents value = Contents.of(type.parts(head));
            return Event.of(Event.Kind.PUT, key, head, value, Contents.deadlinesInHead(head), head.valueLength());
        }

        RowKey buried = key.buried(head);
        boolean isWhole = transaction.isOfOwnGeneration(Key.generationRow(buried));
        boolean isPatch = former != null && former.hasRowsOf(head);
        List<Contents.Row> rows = new ArrayList<>();
        transaction.forEachChange(buried, change -> {
            byte[] row = change.key().bytes();
            byte[] value = change instanceof WriteSet.Change.Delete ? null : change.newValue();
            if (value != null || !isWhole)
                rows.add(new Contents.Row(Arrays.copyOfRange(row, Key.ELEMENT_PREFIX, row.length), value));
        });
        Contents contents = isWhole || isPatch ? type.changes(head, rows, isWhole) : null;
        if (contents == null) return bare(Event.Kind.CHANGED, key, head);
        List<byte[]> deadlines = Contents.deadlinesIn(head, rows);
        long bytes = bytesOf(contents.assigned()) + bytesOf(contents.removed()) + bytesOf(deadlines);
        return bytes > bytesMax
                ? bare(Event.Kind.CHANGED, key, head)
                : Event.of(isWhole ? Event.Kind.PUT : Event.Kind.PATCH, key, head, contents, deadlines, (int) bytes);
    }

    private static long bytesOf(List<byte[]> parts) {
        long bytes = 0;
        for (byte[] part : parts) bytes += ByteSink.sizedBytes(part.length);
        return bytes;
    }

    private static Event.Kind deletion(FeedNotes.Cause cause) {
        return switch (cause) {
            case COMMAND -> Event.Kind.DEL;
            case EXPIRY -> Event.Kind.EXPIRED;
            case EVICTION -> Event.Kind.EVICTED;
        };
    }

    private static byte[] bare(Event.Kind kind, Key key, Head head) {
        return Event.of(kind, key, head, Contents.of(List.of()), List.of(), 0);
    }
}
