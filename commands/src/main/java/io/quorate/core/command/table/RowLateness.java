package io.quorate.core.command.table;

import io.quorate.core.collection.Blocks;
import io.quorate.core.collection.Extent;
import io.quorate.core.collection.Members;
import io.quorate.core.collection.StreamEntries;
import io.quorate.core.collection.StreamEntry;
import io.quorate.core.collection.StreamId;
import io.quorate.core.command.Execution;
import io.quorate.core.lateness.Digest;
import io.quorate.core.lateness.EventTime;
import io.quorate.core.lateness.Tally;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Reads a [LatenessPiece] of a partition with a leader: a page of keys, or a portion of one stream. Writes nothing.
///
/// Each entry of a stream is a row, and so is each other key. The cursor is `| keys of the next page varint | head row
/// sized |`, and within a stream also `| next id | last id |`. The last id is that of the first visit, so the walk ends
/// however fast the stream grows.
final class RowLateness {
    /// Longest head row that a page brings along. A longer one is read on its own.
    private static final int PAGED_BYTES_MAX = 4_096;
    /// Bytes of a page, and bytes beside it, after which a piece ends: about a millisecond of the shard's time.
    private static final long PIECE_BYTES = 1 << 20;
    /// Bytes of a string in blocks that tell whether it may be a JSON object.
    private static final int START_BYTES = 1_024;

    private final Transaction transaction;
    private final int database;
    private final LatenessPiece piece;
    private final Tally tally = new Tally();
    /// Most keys of a page, and most entries of a piece.
    private final int rowCountMax;
    /// Keys of the next page. Fewer after a piece that has ended early, because the rest of its page was read in vain.
    private int pageKeyCount;
    /// Rows and pages that are not in memory. They are fetched together, and then the piece is read again.
    private final List<RowKey> missingRows = new ArrayList<>();

    private final List<Scan> missingScans = new ArrayList<>();

    /// Keeps the keys of one table, with the values that may name an event.
    ///
    /// @param prefix of the table's keys; text, because filters are compared by value
    private record OfTable(String prefix, boolean hasField) implements Scan.Filter {
        @Override
        public Scan.Keep keep(byte[] key, byte[] value) {
            if (key.length < Key.HEAD_PREFIX + prefix.length()) return Scan.Keep.NOTHING;
            for (int i = 0; i < prefix.length(); i++) {
                if (key[Key.HEAD_PREFIX + i] != prefix.charAt(i)) return Scan.Keep.NOTHING;
            }
            Head head = Head.decode(value);
            boolean isWanted = head.type() == Head.STREAM || hasField && head.mayHaveFields();
            return isWanted && value.length <= PAGED_BYTES_MAX ? Scan.Keep.ROW : Scan.Keep.PREFIX;
        }

        @Override
        public long pageBytesMax() {
            return PIECE_BYTES;
        }

        @Override
        public boolean isBulk() {
            return true;
        }
    }

    RowLateness(Execution execution, LatenessPiece piece, int rowCountMax) {
        this.transaction = execution.transaction();
        this.database = execution.database();
        this.piece = piece;
        this.rowCountMax = rowCountMax;
        pageKeyCount = rowCountMax;
    }

    LatenessPiece.Result read() {
        Optional<byte[]> next = readFrom(new ByteSource(piece.cursor()));
        if (missingRows.isEmpty() && missingScans.isEmpty()) return new LatenessPiece.Result(tally.encoded(), next);
        throw new NotResidentException(missingRows, missingScans);
    }

    /// @return the next cursor; empty at the end
    private Optional<byte[]> readFrom(ByteSource cursor) {
        if (cursor.remaining() == 0) return readPage(Key.headsFrom(database, 0));
        pageKeyCount = Math.clamp(cursor.getVarint(), 1, rowCountMax);
        var row = new RowKey(cursor.getSized());
        if (cursor.remaining() == 0) return readPage(row);
        Key key = Key.ofHead(row);
        Head head = transaction.isPastDeadline(key) ? null : transaction.headPrefix(key);
        if (head == null) return Optional.of(behind(row));
        if (head.type() != Head.STREAM) return Optional.of(cursor(row));
        var stream = new StreamEntries(transaction, key, transaction.head(key));
        Optional<byte[]> within = readEntries(key, stream, StreamId.decode(cursor), StreamId.decode(cursor));
        return Optional.of(within.orElseGet(() -> behind(row)));
    }

    private Optional<byte[]> readPage(RowKey from) {
        var filter = new OfTable(piece.table() + ':', piece.field().isPresent());
        Page page = transaction.scan(new Scan(from, Key.headsFrom(database, Key.PLACES), pageKeyCount, filter));
        long scannedCount = pageKeyCount;
        int reachedCount = 0;
        long entryCount = 0;
        long bytes = 0;
        for (Page.Row row : page.rows()) {
            pageKeyCount = twice(scannedCount * ++reachedCount / page.rows().size());
            Head head = Head.decode(row.value(), row.length());
            if (transaction.isPast(head)) continue;
            boolean isStream = head.type() == Head.STREAM;
            if (!isStream && (piece.field().isEmpty() || !head.mayHaveFields())) {
                tally.countWithoutEvent();
                continue;
            }
            // The first key that reads further rows is taken whatever its size.
            boolean isFirst = entryCount == 0 && bytes == 0;
            entryCount += isStream ? Extent.of(head).count() : 0;
            bytes += bytesBeside(row, head);
            boolean isFull = entryCount > rowCountMax || bytes > PIECE_BYTES;
            if (isFull && !isFirst) return Optional.of(cursor(row.key()));
            Optional<byte[]> within = readKey(row, head);
            if (within.isPresent()) return within;
            if (isFull) return Optional.of(behind(row.key()));
        }
        pageKeyCount = twice(scannedCount);
        return page.next().map(this::cursor);
    }

    private int twice(long keyCount) {
        return Math.clamp(2 * keyCount, 1, rowCountMax);
    }

    /// About the bytes that are read of a key beside its page.
    private static long bytesBeside(Page.Row row, Head head) {
        if (row.value().length < row.length()) return row.length();
        if (head.generation() == Head.NO_GENERATION) return 0;
        Extent extent = Extent.of(head);
        return head.type() == Head.HASH ? extent.bytes() / Math.max(1, extent.count()) : extent.bytes();
    }

    /// @param paged the head as far as the page has it
    /// @return a cursor within the key; empty if the key is done
    private Optional<byte[]> readKey(Page.Row row, Head paged) {
        Key key = Key.ofHead(row.key());
        try {
            Head head = row.value().length == row.length() ? paged : transaction.head(key);
            if (head == null) return Optional.empty();
            if (head.type() == Head.STREAM) {
                var stream = new StreamEntries(transaction, key, head);
                return readEntries(key, stream, StreamId.MIN, stream.last());
            }
            if (head.type() == Head.HASH) readHash(key, head, piece.field().orElseThrow());
            else readString(key, head, piece.field().orElseThrow());
        } catch (NotResidentException missing) {
            missingRows.addAll(missing.rows());
            missingScans.addAll(missing.scans());
        }
        return Optional.empty();
    }

    private void readHash(Key key, Head head, byte[] field) {
        var hash = new Members(transaction, key, Head.HASH, head);
        if (hash.count() == 0) return; // all its fields have expired
        // Each write changes the arrival. The count tells of fields that have expired.
        long digest = Digest.of(Digest.of(key.bytes()), hash.count());
        if (head.arrival() == Head.NO_ARRIVAL && head.generation() == Head.NO_GENERATION) {
            for (Members.Member each : hash.all()) digest = Digest.of(Digest.of(digest, each.name()), each.value());
        }
        tally.count(EventTime.of(hash.get(field)), head.arrival(), digest);
    }

    private void readString(Key key, Head head, byte[] field) {
        boolean isInBlocks = head.generation() != Head.NO_GENERATION;
        if (isInBlocks
                && !Head.string(new Blocks(transaction, key, head).read(0, START_BYTES))
                        .mayHaveFields()) {
            tally.countWithoutEvent();
            return;
        }
        byte[] json = Blocks.whole(transaction, key, head).value();
        tally.count(EventTime.ofJson(json, field), head.arrival(), Digest.of(Digest.of(key.bytes()), json));
    }

    /// @return a cursor within the stream; empty if the stream is done
    private Optional<byte[]> readEntries(Key key, StreamEntries stream, StreamId from, StreamId to) {
        StreamEntries.Portion portion = stream.portion(from, to, rowCountMax);
        long ofKey = Digest.of(key.bytes());
        for (StreamEntry entry : portion.entries()) {
            long digest =
                    Digest.of(Digest.of(ofKey, entry.id().millis()), entry.id().sequence());
            for (byte[] part : entry.fields()) digest = Digest.of(digest, part);
            tally.count(eventMillis(entry), entry.arrival(), digest);
        }
        return portion.next().map(next -> cursor(key.head(), next, to));
    }

    private long eventMillis(StreamEntry entry) {
        if (piece.field().isEmpty()) return EventTime.ofId(entry.id().millis());
        List<byte[]> fields = entry.fields();
        for (int i = 0; i < fields.size(); i += 2) {
            if (Arrays.equals(fields.get(i), piece.field().get())) return EventTime.of(fields.get(i + 1));
        }
        return EventTime.NONE;
    }

    private byte[] behind(RowKey row) {
        return cursor(new RowKey(Arrays.copyOf(row.bytes(), row.bytes().length + 1)));
    }

    private byte[] cursor(RowKey row, StreamId... ids) {
        var sink = new ByteSink(row.bytes().length + Long.BYTES);
        sink.putVarint(pageKeyCount);
        sink.putSized(row.bytes());
        for (StreamId id : ids) id.encode(sink);
        return sink.toByteArray();
    }
}
