package io.quorate.core.store;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The newest state of a partition's rows: the store, an [Overlay] with the records that the store does not
/// have yet, and in front of both the cache of recently used rows, which all partitions of a shard share.
/// Reads in key order look in the [CachedRanges] first.
///
/// The sequence number (LSN) of a record is its offset in the partition's log.
public final class Rows {
    /// Most changes of a record whose deleted rows are noted in the cache. Those of a sweep are never read again.
    private static final int CACHED_DELETIONS_MAX = 32;

    /// Most rows, live or deleted in the overlay, with which one read extends the cached ranges: ten milliseconds.
    private static final int RANGE_ROWS_MAX = 1 << 16;

    /// Rows that are read ahead at a time. They cost about as much as the seeks that have shown a queue to be busy.
    private static final int AHEAD_ROWS = 16 * RangeCache.SEARCHES_MIN;

    /// Times that a miss fills so many rows: about a millisecond, and a few times the cost of a rank that is not
    /// cached.
    private static final int FILLED_PIECES = 4;

    private final OrderedStore store;
    private final int partition;
    private final RowMemory memory;
    private final RowCache cache;
    private final HotRows hot;
    private final CachedRanges ranges;
    private final Overlay overlay;
    private final Rules rules;
    private long keyCount;
    private long expiringCount;
    private long newestLsn;
    private long appliedLsn;
    /// Records above this one stay in the overlay even when they are applied, because a fetch in progress may
    /// have read the store before.
    private long retainedAboveLsn = Long.MAX_VALUE;

    /// @param partition the partition's number
    public Rows(OrderedStore store, int partition, RowMemory memory, Rules rules) {
        this.store = store;
        this.partition = partition;
        this.memory = memory;
        this.cache = memory.cache();
        this.hot = memory.hot();
        this.ranges = new CachedRanges(memory.ranges());
        this.overlay = new Overlay(memory);
        this.rules = rules;
        goOnFrom(store.applied(partition));
    }

    /// Rows that lie elsewhere. A transaction on them sees only what was [Fetched] for it, and nothing is cached.
    public static Rows remote(long readBytesMax, long writeBytesMax, Rules rules) {
        return new Rows(new RemoteStore(), 0, RowMemory.none(readBytesMax, writeBytesMax), rules);
    }

    private void goOnFrom(OrderedStore.Applied applied) {
        keyCount = applied.keyCount();
        expiringCount = applied.expiringCount();
        newestLsn = applied.lsn();
        appliedLsn = applied.lsn();
    }

    /// Starts again after the rows in the store were replaced: drops everything that is known of the former
    /// rows.
    ///
    /// @param applied the mark of the new rows
    public void become(OrderedStore.Applied applied) {
        overlay.clear();
        ranges.clear();
        hot.clear();
        cache.clear(); // also the rows of other partitions; this is rare
        memory.successors().clear();
        goOnFrom(applied);
    }

    int partition() {
        return partition;
    }

    /// Number of keys, including expired keys that are not yet deleted.
    public long keyCount() {
        return keyCount;
    }

    /// Number of keys that have a deadline, passed or not.
    public long expiringCount() {
        return expiringCount;
    }

    /// Sequence number of the newest record written here.
    public long newestLsn() {
        return newestLsn;
    }

    /// Sequence number of the last record that is applied to the store.
    public long appliedLsn() {
        return appliedLsn;
    }

    /// The memory that the partitions of the shard share.
    public RowMemory memory() {
        return memory;
    }

    /// The newest version of a row; null if it is not in memory.
    @Nullable
    Version find(RowKey key) {
        Version version = hot.version(partition, key);
        if (version != null) {
            CacheAudit audit = audit();
            if (audit != null) audit.checkVersion(version);
            return version;
        }
        version = copyOf(key);
        if (version != null) hot.copied(partition, version);
        return version;
    }

    /// See [Transaction#derived].
    long derived(RowKey head, LongSupplier derivation) {
        long number = hot.derived(partition, head);
        if (number == HotRows.UNKNOWN) {
            number = derivation.getAsLong();
            hot.derive(partition, head, number);
        } else if (audit() != null) {
            CacheAudit.checkDerived(head, number, derivation.getAsLong());
        }
        return number;
    }

    /// See [Transaction#successor].
    @Nullable
    RowKey successor(long stamp, RowKey row, RowKey first) {
        RowKey next = memory.successors().of(partition, stamp, row);
        CacheAudit audit = next == null ? null : audit();
        if (next != null && audit != null)
            audit.checkCount(row.compareTo(first) < 0 ? first : Scan.behind(row), next, 0);
        return next;
    }

    /// Null unless the store has all its rows at hand.
    private @Nullable CacheAudit audit() {
        SortedMap<RowKey, byte[]> applied = store.shown(partition);
        return applied == null ? null : new CacheAudit(applied, overlay);
    }

    private @Nullable Version copyOf(RowKey key) {
        Version cached = isCachedSingly(key) ? cache.get(partition, key, newestLsn) : null;
        if (cached != null) return cached;
        Version pending = overlay.get(key);
        if (pending != null) return pending;
        byte[] value = cachedValue(key, false);
        if (value == null) value = store.get(partition, key);
        if (OrderedStore.isNotResident(value)) return null;
        // That there is no row is worth as much as a row: the store would search all its files again.
        Version version = OrderedStore.isAbsent(value) ? Version.neverWritten(key) : new Version(key, value, 0);
        keep(version);
        return version;
    }

    /// Caches a row that was read.
    private void keep(Version version) {
        if (isCachedSingly(version.key)) cache.put(partition, version);
    }

    private boolean isCachedSingly(RowKey key) {
        return isCached(key) && !ranges.hasValueOf(key);
    }

    /// See [CachedRanges#value].
    byte @Nullable [] cachedValue(RowKey key, boolean isUse) {
        byte[] value = ranges.value(key, isUse);
        CacheAudit audit = value == null ? null : audit();
        if (value != null && audit != null) audit.checkVersion(new Version(key, value, 0));
        return value;
    }

    /// False for the rows of indexes, for tokens of `ONCE` and for rows of transactions. Few of them are ever read
    /// singly, and they would evict the rows that are in use.
    private static boolean isCached(RowKey key) {
        int kind = key.kind();
        if (kind == RowKey.DEADLINE_SPACE || kind == RowKey.ORDER_SPACE) return false;
        return key.space() != RowKey.STATE_SPACE || key.compareTo(KeptRows.END_OF_LOCKS) < 0;
    }

    /// Has the store prepare for a read of a row, unless the row is in memory.
    public void expect(RowKey key) {
        if (!cache.has(partition, key) && overlay.get(key) == null) store.expect(partition, key);
    }

    /// True if more rows are cached than a processor's cache could hold.
    boolean exceedProcessorCache() {
        return cache.bytes() > RowCache.PROCESSOR_CACHE_BYTES;
    }

    /// True if so many rows are cached that a lookup mostly waits for memory.
    public boolean gainFromPrefetch() {
        return cache.bytes() > RowCache.PREFETCH_BYTES_MIN;
    }

    /// Loads the cached ones of some rows into the processor's cache, all at once: see [RowCache#prefetch].
    ///
    /// @param hashes the hash codes of their keys; overwritten
    public void prefetch(int[] hashes, int count) {
        cache.prefetch(partition, hashes, count);
    }

    /// Rows of the store in order; null if they must be fetched.
    @Nullable
    Page look(Scan scan) {
        return store.look(partition, scan);
    }

    CachedRanges ranges() {
        return ranges;
    }

    /// See [CachedRanges#count].
    int countCached(RowKey from, RowKey to) {
        int count = ranges.count(from, to);
        CacheAudit audit = count < 0 ? null : audit();
        if (audit != null) audit.checkCount(from, to, count);
        return count;
    }

    /// See [CachedRanges#read].
    <T> @Nullable List<T> readCached(
            RowKey from, RowKey to, long skipped, int countMax, RowReader<T> reader, LongConsumer counter) {
        List<T> found = ranges.read(from, to, skipped, countMax, reader, counter);
        CacheAudit audit = found == null ? null : audit();
        if (audit == null) return found;
        List<Page.Row> whole = ranges.read(from, to, skipped, countMax, RowReader.Row::copy, _ -> {});
        audit.checkRows(from, to, skipped, countMax, Objects.requireNonNull(whole));
        return found;
    }

    private @Nullable Page cachedPage(Scan scan, int rowCountMax) {
        Page page = ranges.page(scan.from(), scan.to(), rowCountMax);
        if (page == null) return null;
        CacheAudit audit = audit();
        if (audit != null) audit.checkRows(scan.from(), page.next().orElse(scan.to()), 0, Scan.UNBOUNDED, page.rows());
        return page;
    }

    /// The first rows of a scan of whole rows, as far as a cached range has them; null if none has the scan's start,
    /// or if a long value is not in memory.
    @Nullable
    Page cachedRows(Scan scan) {
        Page page = cachedPage(scan, scan.rowCountMax());
        if (page == null) return null;
        List<Page.Row> whole = new ArrayList<>(page.rows().size());
        long bytes = 0;
        for (Page.Row row : page.rows()) {
            if (scan.isFull(bytes)) return new Page(whole, Optional.of(row.key()));
            bytes += row.key().bytes().length + (long) row.length();
            if (row.value().length == row.length()) {
                whole.add(row);
                continue;
            }
            Version version = find(row.key());
            if (version == null) return null;
            whole.add(new Page.Row(row.key(), version.value(), row.length()));
        }
        return new Page(whole, page.next());
    }

    /// The page of a scan whose filter [needs only prefixes][Scan.Filter#needsOnlyPrefixes]; null unless a cached
    /// range has all of it, and the row behind it.
    @Nullable
    Page cachedPrefixes(Scan scan) {
        Page page = cachedPage(scan, scan.rowCountMax() + 1);
        if (page == null) return null;
        boolean hasMore = page.rows().size() > scan.rowCountMax();
        if (!hasMore && page.next().isPresent()) return null;
        List<Page.Row> kept = new ArrayList<>();
        for (Page.Row row : hasMore ? page.rows().subList(0, scan.rowCountMax()) : page.rows()) {
            byte[] part = scan.kept(row.key().bytes(), row.value());
            if (part != null) kept.add(new Page.Row(row.key(), part, row.length()));
        }
        return new Page(kept, hasMore ? Optional.of(page.rows().getLast().key()) : Optional.empty());
    }

    /// Caches the range that a page of the store covers, with the rows that the overlay has there.
    ///
    /// @param scan keeps every row, whole or as a prefix
    /// @param stored the store's page of `scan`; the overlay has all records that it may lack
    void cacheRange(Scan scan, Page stored) {
        var covered = new Scan(scan.from(), stored.next().orElse(scan.to()), RANGE_ROWS_MAX, scan.filter());
        Iterator<Version> newer = overlay.range(covered.from(), covered.to());
        Page live = new PageMerge(covered, stored, key -> overlayDeletesRangeWith(key, newestLsn), newer).merged();
        ranges.add(scan.from(), live.next().orElse(scan.to()), live.rows());
    }

    /// Caches the first rows with `from <= key < to`, if many searches of their collection have missed the cache
    /// lately.
    void readAhead(RowKey from, RowKey to) {
        if (!ranges.has(from) && memory.ranges().admitsHot() && memory.ranges().isOftenSearched(to))
            cacheAhead(from, to);
    }

    /// Counts a miss of the collection at a key. True if the collection has often missed the cache, and fits into it.
    ///
    /// @param bytes approximate size of all its rows
    boolean wantsFill(RowKey from, long bytes) {
        RangeCache shared = memory.ranges();
        return bytes <= shared.hotBytesMax() && shared.isOftenMissed(from) && shared.admitsHot();
    }

    /// Caches some more of a collection's rows with `from <= key < to`.
    ///
    /// @param first no row lies between `from` and this key
    void fill(RowKey from, RowKey first, RowKey to) {
        RangeCache shared = memory.ranges();
        ranges.add(from, first, List.of());
        for (int piece = 0; piece < FILLED_PIECES && shared.admitsHot(); piece++) {
            RowKey next = ranges.firstUncached(from);
            if (next.compareTo(to) >= 0) return;
            if (cacheAhead(next, to)) continue;
            if (piece == 0) shared.wasCold(from);
            return;
        }
    }

    /// @return false if the store would have to fetch the rows
    private boolean cacheAhead(RowKey from, RowKey to) {
        var ahead = new Scan(from, ranges.endOfUncached(from, to), AHEAD_ROWS, Scan.ALL);
        Scan needed = NewerRows.within(ahead, overlay.range(from, ahead.to())).scan();
        Page stored = look(needed);
        if (stored != null) cacheRange(needed, stored);
        return stored != null;
    }

    /// The version of a row after the record `lsn`; null if it is not in memory.
    ///
    /// @param lsn at least [#appliedLsn()]
    @Nullable
    Version findAsOf(RowKey key, long lsn) {
        Version newest = find(key);
        if (newest == null || newest.lsn <= lsn) return newest;
        Version pending = overlay.getAsOf(key, lsn);
        if (pending != null) return pending;
        byte[] value = store.get(partition, key);
        if (OrderedStore.isNotResident(value)) return null;
        return OrderedStore.isAbsent(value) ? Version.neverWritten(key) : new Version(key, value, 0);
    }

    /// Adds a record to the newest state.
    ///
    /// @param lsn its sequence number, above those of all earlier records
    /// @return number of its rows that a recent record has written, too
    public int write(long lsn, WriteSet writeSet) {
        return write(lsn, writeSet, true);
    }

    /// As [#write], on a follower. Few of its rows are ever read, so the cache only updates those that it has.
    public int follow(long lsn, WriteSet writeSet) {
        return write(lsn, writeSet, false);
    }

    private int write(long lsn, WriteSet writeSet, boolean willBeRead) {
        if (lsn <= newestLsn && rules.hold(Rule.NEWEST_IS_ON_TOP)) {
            throw new IllegalStateException("L5: record " + lsn + " after record " + newestLsn);
        }
        newestLsn = Math.max(newestLsn, lsn);
        keyCount += writeSet.keyCountChange();
        expiringCount += writeSet.expiringCountChange();
        boolean isLarge = Overlay.hasManyChanges(writeSet);
        boolean isSweeping = writeSet.changes().size() > CACHED_DELETIONS_MAX;
        boolean isOfStream = exceedProcessorCache() && writesStream(writeSet);
        boolean hasWrittenRows = false;
        boolean hasBurials = false;
        for (WriteSet.Change change : writeSet.changes()) {
            switch (change) {
                case WriteSet.Change.OfRow row -> {
                    hasWrittenRows = true;
                    hasBurials |= row.key().kind() == RowKey.BURIED_SPACE;
                    boolean isFollowed = rules.hold(Rule.CACHE_FOLLOWS_WRITES) || row instanceof WriteSet.Change.Put;
                    RangeSet.Written written = isFollowed ? ranges.wrote(row) : RangeSet.Written.OUTSIDE;
                    if (written == RangeSet.Written.ONLY_HERE) continue;

                    var version = new Version(row.key(), row.newValue(), lsn);
                    hot.wrote(partition, version);
                    if (!isCached(row.key())) continue;
                    // The rows of a large record would evict the rows that are in use.
                    if (isLarge || written == RangeSet.Written.INSIDE || isSweeping && version.isAbsent())
                        cache.remove(partition, version.key);
                    else if (!willBeRead || isReadInOrder(row, isOfStream)) cache.replace(partition, version);
                    else cache.put(partition, version);
                }
                case WriteSet.Change.DeleteRange range -> {
                    if (hasWrittenRows) throw new IllegalStateException("record " + lsn + " deletes a range too late");
                    forget(range);
                }
            }
        }
        if (hasBurials) ranges.noteBurials(writeSet);
        memory.ranges().age(writeSet.changes().size());
        return overlay.write(lsn, writeSet);
    }

    /// Deleted elements stay in the row cache until they are evicted. No request looks them up: they are buried, or are
    /// read only in order.
    private void forget(WriteSet.Change.DeleteRange range) {
        if (range.isOfElements()) {
            ranges.deleted(range);
            return;
        }
        cache.clear(); // nearly every row is in the range
        ranges.clear();
        hot.clear();
    }

    /// True for an element that a large cache takes only once it is read: an entry of a stream, or a row without a
    /// value, such as a place in the order of a sorted set. It would evict a row that is read singly.
    private boolean isReadInOrder(WriteSet.Change.OfRow row, boolean isOfStream) {
        return row.key().kind() == RowKey.ELEMENT_SPACE
                && (isOfStream || row.newValue().length == 0 && exceedProcessorCache());
    }

    /// True if a record writes one element and the head of its stream, as `XADD` does.
    private static boolean writesStream(WriteSet writeSet) {
        return writeSet.changes().size() == 2
                && writeSet.changes().getLast() instanceof WriteSet.Change.Put(RowKey key, byte[] value)
                && key.kind() == RowKey.HEAD_SPACE
                && Head.decode(value).type() == Head.STREAM;
    }

    /// The records of the newest layer. Its last record is from the last call of [#write].
    public Records newestRecords() {
        return overlay.top().records();
    }

    /// Removes the records above a sequence number: the reign that wrote them is over, and another leader may
    /// write other records in their place.
    ///
    /// @param lsn at least [#appliedLsn()]
    public void cutAfter(long lsn) {
        for (WriteSet writeSet : overlay.cutAfter(lsn)) {
            keyCount -= writeSet.keyCountChange();
            expiringCount -= writeSet.expiringCountChange();
            forget(writeSet);
        }
        newestLsn = Math.max(appliedLsn, overlay.lastLsn());
        ranges.clear();
        hot.clear();
        memory.successors().clear();
    }

    /// Removes a record's rows from the cache. If the record deleted a range, the cache may wrongly say that
    /// its rows do not exist.
    private void forget(WriteSet writeSet) {
        for (WriteSet.Change change : writeSet.changes()) {
            switch (change) {
                case WriteSet.Change.OfRow row -> cache.remove(partition, row.key());
                case WriteSet.Change.DeleteRange _ -> cache.clear();
            }
        }
    }

    /// Called when the present records are being applied to the store. Later records go into a new layer.
    /// Otherwise, a partition with few writes among many would keep all its records of half a minute in memory.
    public void applying() {
        overlay.seal();
    }

    /// Called when the store has applied all records up to a sequence number.
    public void applied(long lsn) {
        appliedLsn = lsn;
        dropApplied();
    }

    /// Keeps all records above a sequence number in the overlay, until the next call.
    ///
    /// @param lsn [#appliedLsn()] when the oldest fetch in progress began; `Long.MAX_VALUE` if there is none
    public void retainAbove(long lsn) {
        retainedAboveLsn = rules.hold(Rule.FETCH_YIELDS_TO_WRITE) ? lsn : Long.MAX_VALUE;
        dropApplied();
    }

    private void dropApplied() {
        overlay.dropThrough(Math.min(appliedLsn, retainedAboveLsn));
    }

    /// The version of a fetched row, or a newer version if there is one in memory.
    Version newest(RowKey key, byte[] fetched) {
        if (rules.hold(Rule.FETCH_YIELDS_TO_WRITE)) {
            Version cached = cache.get(partition, key, newestLsn);
            if (cached != null) return cached;
            Version pending = overlay.get(key);
            if (pending != null) return pending;
        }
        var version = new Version(key, fetched, 0);
        keep(version);
        return version;
    }

    /// The rows written by records that the store may lack, in order, including deletions of single rows.
    Iterator<Version> overlayRange(RowKey from, RowKey to) {
        return overlay.range(from, to);
    }

    /// As [#overlayRange], but after the record `lsn`.
    Iterator<Version> overlayRangeAsOf(RowKey from, RowKey to, long lsn) {
        return overlay.rangeAsOf(from, to, lsn);
    }

    /// True if a record that the store may lack deletes a range.
    boolean overlayDeletesRanges() {
        return overlay.deletesRanges();
    }

    /// True if a record up to `lsn` that the store may lack deletes a range with this row.
    boolean overlayDeletesRangeWith(RowKey key, long lsn) {
        return rules.hold(Rule.DELETION_HIDES_ROWS) && overlay.deletesRangeWith(key, lsn);
    }
}
