package io.quorate.core.collection;

import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Transaction;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The head of a collection while a transaction changes the collection: its traits, its extent and the generation of
/// its rows. The rest of every head begins with `| traits u8 | count varint | bytes varint |`.
final class CollectionHead {
    /// Most elements that lie in the head row.
    private static final int COMPACT_COUNT_MAX = 128;
    /// Most bytes of elements that lie in the head row: each change writes all of them.
    private static final int COMPACT_BYTES_MAX = 2_048;
    /// A collection that has shrunk to this count and these bytes may return to the head row: half of what the row may
    /// hold, so that a collection near the limit does not switch between the two forms.
    static final int GATHERED_COUNT_MAX = COMPACT_COUNT_MAX / 2;

    private static final int GATHERED_BYTES_MAX = COMPACT_BYTES_MAX / 2;

    /// Most bytes of the traits, the count and the bytes.
    private static final int EXTENT_BYTES_MAX = 1 + 2 * ByteSink.VARINT_BYTES_MAX;

    private final Transaction transaction;
    private final Key key;
    private final int type;
    private final long deadlineMillis;
    /// The generation that the stored head names, until the collection is saved.
    private final long savedGeneration;

    private int traits;
    private long count;
    private long bytes;
    private boolean isChanged;
    private ElementRows rows;

    /// @param stored of that type; null if the key does not exist
    CollectionHead(Transaction transaction, Key key, int type, @Nullable Head stored) {
        this.transaction = transaction;
        this.key = key;
        this.type = type;
        deadlineMillis = stored == null ? Head.NO_DEADLINE : stored.deadlineMillis();
        rows = ElementRows.of(transaction, key, stored);
        savedGeneration = rows.generation();
    }

    /// Reads the traits and the extent.
    ///
    /// @return the part of the head behind them
    ByteSource read(Head stored) {
        var source = new ByteSource(stored.row());
        source.skip(stored.restOffset());
        traits = source.getByte();
        count = source.getVarint();
        bytes = source.getVarint();
        return source;
    }

    /// The elements in the head row; null if they lie in rows of their own.
    ///
    /// @param rest from [#read], and is moved behind the elements
    @Nullable
    InlineElements readElements(InlineElements.Form form, Head stored, ByteSource rest) {
        return isCompact() ? new InlineElements(form, stored.row(), rest, (int) count, !stored.hasTimes()) : null;
    }

    /// Number of elements.
    long count() {
        return count;
    }

    /// Bytes of all elements together.
    long bytes() {
        return bytes;
    }

    /// Number of elements in a portion: see [Extent#portion].
    int portion(int countMax) {
        return extent().portion(countMax);
    }

    Extent extent() {
        return new Extent(count, bytes);
    }

    /// Notes that elements were added, changed or removed.
    void change(long countChange, long bytesChange) {
        isChanged = true;
        count += countChange;
        bytes += bytesChange;
        traits |= Traits.ofCount(count);
    }

    /// Adds [Traits].
    void mark(int more) {
        traits |= more;
    }

    /// True if the collection has had at least one of some [Traits].
    boolean has(int any) {
        return (traits & any) != 0;
    }

    // ---- Elements in the head row or in rows of their own ----

    /// True if the elements lie in the head row.
    boolean isCompact() {
        return rows.generation() == Head.NO_GENERATION;
    }

    /// True if the elements are few enough for the head row.
    ///
    /// A hash or set of short elements stays there whatever their bytes, 16 KiB at most. Only the head row
    /// keeps the order of arrival, which Redis shows for these.
    boolean isSmall() {
        boolean keepsOrder = (type == Head.HASH || type == Head.SET) && !has(Traits.LONG | Traits.MANY);
        return count <= COMPACT_COUNT_MAX && (bytes <= COMPACT_BYTES_MAX || keepsOrder);
    }

    /// The rows of the elements, if they are not in the head row.
    ElementRows rows() {
        return rows;
    }

    /// Begins a new generation of rows, to which the caller moves the elements from the head row.
    void spread() {
        rows = new ElementRows(transaction, key, transaction.newGeneration());
    }

    /// True if the caller should read the elements and then call [#gather]: few are left, and the store's deletion
    /// marks of the others would slow down every search until they are compacted away.
    boolean isWorthGathering() {
        if (isCompact() || count > GATHERED_COUNT_MAX || bytes > GATHERED_BYTES_MAX) return false;
        return rows.generation() == savedGeneration; // rows written in this transaction would never be deleted
    }

    /// The elements return to the head row; their rows are deleted with the generation.
    void gather() {
        rows = new ElementRows(transaction, key, Head.NO_GENERATION);
    }

    // ---- Saving ----

    /// Begins the rest of the head; the caller adds what is behind the extent.
    ///
    /// @param moreBytes about as many bytes as the caller adds
    ByteSink write(int moreBytes) {
        var sink = new ByteSink(EXTENT_BYTES_MAX + moreBytes);
        sink.putByte(traits);
        sink.putVarint(count);
        sink.putVarint(bytes);
        return sink;
    }

    /// The head with a rest that [#write] has begun.
    Head with(ByteSink rest) {
        return rows.named(Head.collection(type, deadlineMillis, rows.generation(), rest.toByteArray()));
    }

    /// As [#with(ByteSink)], for a hash with deadlines of fields.
    ///
    /// @param fieldDeadlineMillis the first of them, or [Head#NO_DEADLINE]
    Head with(ByteSink rest, long fieldDeadlineMillis) {
        return rows.named(
                Head.hashWithTimes(deadlineMillis, rows.generation(), fieldDeadlineMillis, rest.toByteArray()));
    }

    /// As [#with(ByteSink)], for a list whose [Positions] have gaps.
    Head withGaps(ByteSink rest) {
        return rows.named(Head.listWithGaps(deadlineMillis, rows.generation(), rest.toByteArray()));
    }

    /// Writes the head if anything has changed since the last call; deletes the key if no elements are left.
    ///
    /// @param head made only if it is written
    void save(Supplier<Head> head) {
        if (takeChange()) transaction.put(key, head.get());
    }

    /// As [#save], if only deadlines have changed or passed: see [Transaction#putDeadlines].
    void saveDeadlines(Supplier<Head> head) {
        if (takeChange()) transaction.putDeadlines(key, head.get());
    }

    /// Deletes the key if its last element was removed.
    ///
    /// @return whether the head must be written
    private boolean takeChange() {
        if (!isChanged) return false;
        isChanged = false;
        if (count == 0) transaction.remove(key);
        return count != 0;
    }
}
