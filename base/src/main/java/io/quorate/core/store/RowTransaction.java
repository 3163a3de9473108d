package io.quorate.core.store;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The rows that a [Transaction] reads and writes; knows nothing of keys and deadlines.
///
/// A read searches three layers: the transaction's own [Writes], the newest state in memory ([Rows]), and what was
/// [Fetched] from disk for this command. If no layer has the row, the read throws [NotResidentException].
///
/// A superclass, not a part: every request makes a transaction, and a part would be one more object for each.
abstract sealed class RowTransaction permits Transaction {
    /// Most rows that are fetched together: half of the reads that the store queues. A command that misses more rows
    /// fetches several times.
    private static final int FETCHED_ROWS_MAX = 1 << 17;

    private static final int REMOTE_ROWS_AHEAD = 16;

    /// Bounds for the number of rows whose waits for memory overlap.
    private static final int PREFETCHED_MIN = 4;

    private static final int PREFETCHED_MAX = 64;

    /// The fewest rows whose lookup in a cached range skips the overlay, and counts as a use of the range.
    private static final int RANGE_LOOKUPS_MIN = 32;

    /// Most writes of its own by which a transaction corrects a count. Each takes a search.
    private static final int COUNTED_WRITES_MAX = 64;

    /// The name of an element may take this part of the bytes that a command may write, or 1 MiB if that is more.
    private static final int NAME_SHARE = 16;

    private static final int NAME_BYTES_LEAST = 1 << 20;

    /// More than any bytes in front of an element's name in its row's key.
    private static final int NAME_PREFIX_BYTES = 64;

    /// Value of [#shownLsn] for the newest state.
    static final long NEWEST = Long.MAX_VALUE;

    private final Rows rows;
    private final Fetched fetched;
    private final Rules rules;
    private final long time;
    /// Sequence number of the last record that the transaction sees.
    private final long shownLsn;
    /// False for a transaction that only reads, and does not even delete expired keys.
    final boolean isWriter;

    private long writeCount;

    /// Null until the first write.
    private @Nullable Writes writes;

    /// The head that was found last: most commands read a head, and then again as they replace it.
    private @Nullable Version lastHead;

    /// Null while no row of the partition is held.
    @Nullable
    RowGate gate;
    /// Null for a transaction within one partition.
    @Nullable
    Span span;

    /// True for the keys that the partition owns; null if it has rows of no others.
    @Nullable
    Predicate<byte[]> owned;

    private int generationCount;

    /// The generation of each new collection from now on; 0 if each gets its own.
    private long fixedGeneration;

    private long seenLsn;
    private long readBytes;

    RowTransaction(Rows rows, Fetched fetched, long time, Rules rules, long shownLsn, boolean isWriter) {
        this.rows = rows;
        this.fetched = fetched;
        this.time = time;
        this.rules = rules;
        this.shownLsn = shownLsn;
        this.isWriter = isWriter;
    }

    final int partition() {
        return rows.partition();
    }

    /// The rules in force.
    public final Rules rules() {
        return rules;
    }

    /// The hybrid time of the transaction.
    public final long time() {
        return time;
    }

    /// True if the transaction is over several partitions.
    public final boolean spansPartitions() {
        return span != null;
    }

    /// False over the partitions of a cluster that cannot build a large value in pieces yet.
    public final boolean takesPieces() {
        return span == null || span.takesPieces();
    }

    /// See [Span#await].
    public final boolean await(NotResidentException missing) {
        return span != null && span.await((Transaction) this, missing);
    }

    /// See [Span#shouldWaitInPlace].
    public final boolean shouldWaitInPlace() {
        return span != null && span.shouldWaitInPlace((Transaction) this);
    }

    /// Drops the run if a row is held.
    final void pass(RowKey row, boolean isWrite) {
        if (gate != null && gate.stops(row, isWrite)) throw new NotResidentException(List.of(row), List.of());
    }

    /// Drops a run over several partitions unless it holds all keys.
    final void requireAllHeld() {
        if (span != null) {
            var _ = span.counts();
        }
    }

    // ---- Single rows ----

    /// The value of a row that is not the head of a key; empty if there is no such row.
    public final Optional<byte[]> row(RowKey row) {
        byte[] value = value(row);
        return OrderedStore.isAbsent(value) ? Optional.empty() : Optional.of(value);
    }

    /// The values of rows that are not heads of keys. All that are missing are fetched together.
    ///
    /// @return a value for each key; null if there is no such row
    public final byte[] @Nullable [] rows(List<RowKey> rowKeys) {
        var values = new byte[rowKeys.size()] @Nullable [];
        List<RowKey> missing = new ArrayList<>();
        boolean areInRange = values.length >= RANGE_LOOKUPS_MIN
                && seesNewest()
                && rows.ranges().has(rowKeys.getFirst());
        if (areInRange) seeAll();
        for (int i = 0; i < values.length && missing.size() < FETCHED_ROWS_MAX; i++) {
            if (!areInRange) prefetch(rowKeys, i, row -> row);
            byte[] value = areInRange ? valueInRange(rowKeys.get(i)) : valueInMemory(rowKeys.get(i));
            if (value == null) missing.add(rowKeys.get(i));
            else if (!OrderedStore.isAbsent(value)) values[i] = value;
        }
        if (!missing.isEmpty()) throw new NotResidentException(missing, List.of());
        return values;
    }

    /// As [#valueInMemory], but from a cached range if one has the row. The caller must [#seeAll()].
    private byte @Nullable [] valueInRange(RowKey row) {
        pass(row, false);
        byte[] value = written(row) == null ? rows.cachedValue(row, true) : null;
        if (value == null) return valueInMemory(row);
        countRead(value.length);
        return value;
    }

    /// Checks that some rows are in memory. Otherwise throws [NotResidentException] once for all that are missing, so
    /// that they are fetched together.
    public final void requireRows(List<RowKey> rowKeys) {
        List<RowKey> missing = List.of();
        for (int i = 0; i < rowKeys.size(); i++) {
            prefetch(rowKeys, i, row -> row);
            RowKey row = rowKeys.get(i);
            if (written(row) != null || isOfOwnGeneration(row) || isInRange(row) || version(row) != null) continue;
            if (missing.isEmpty()) missing = new ArrayList<>();
            missing.add(row);
            if (missing.size() == FETCHED_ROWS_MAX) break;
        }
        if (!missing.isEmpty()) throw new NotResidentException(missing, List.of());
    }

    /// True if a row is known to be in memory without a lookup.
    private boolean isInRange(RowKey row) {
        pass(row, false);
        return seesNewest() && rows.ranges().hasValueOf(row);
    }

    /// Announces the lookup of one among several rows. The next ones are loaded into the processor's cache with it.
    final <T> void prefetch(List<T> all, int index, Function<T, RowKey> row) {
        if (index % PREFETCHED_MAX != 0 || all.size() - index < PREFETCHED_MIN || !rows.gainFromPrefetch()) return;
        if (rows.ranges().hasValueOf(row.apply(all.get(index)))) return;
        int[] hashes = new int[Math.min(PREFETCHED_MAX, all.size() - index)];
        for (int i = 0; i < hashes.length; i++)
            hashes[i] = row.apply(all.get(index + i)).hashCode();
        rows.prefetch(hashes, hashes.length);
    }

    /// The value of a row, or [OrderedStore#ABSENT].
    final byte[] value(RowKey row) {
        byte[] value = valueInMemory(row);
        if (value == null) throw new NotResidentException(List.of(row), List.of());
        return value;
    }

    private byte @Nullable [] valueInMemory(RowKey row) {
        byte[] written = written(row);
        if (written != null) return written;
        if (isOfOwnGeneration(row)) return OrderedStore.ABSENT;
        byte[] stored = stored(row);
        if (stored != null) countRead(stored.length);
        return stored;
    }

    /// The value of a row, or [OrderedStore#ABSENT]; null if it is not in memory. Does not count towards the limit for
    /// reads.
    final byte @Nullable [] peek(RowKey row) {
        byte[] written = written(row);
        return written == null ? stored(row) : written;
    }

    private byte @Nullable [] stored(RowKey row) {
        Version version = version(row);
        if (version == null) return null;
        if (rules.hold(Rule.READ_WAITS_FOR_WHAT_IT_SAW)) seenLsn = Math.max(seenLsn, version.lsn);
        return version.value();
    }

    /// The version of a row without the transaction's own writes; null if the row is not in memory.
    @SuppressWarnings("ReferenceEquality") // the same object: the same command asks again
    final @Nullable Version version(RowKey row) {
        pass(row, false);
        if (lastHead != null && lastHead.key == row) return lastHead;
        Version found = find(row);
        if (row.kind() == RowKey.HEAD_SPACE) lastHead = found;
        return found;
    }

    private @Nullable Version find(RowKey row) {
        // A row that was fetched is not looked for in the store again, which would take half as long as the fetch.
        if (shownLsn == NEWEST && !fetched.isTooLarge()) {
            byte[] value = fetched.row(row);
            return value == null ? rows.find(row) : rows.newest(row, value);
        }
        Version version = shownLsn == NEWEST ? rows.find(row) : rows.findAsOf(row, shownLsn);
        if (version != null) return version;
        byte[] value = fetched.row(row);
        return value == null ? null : new Version(row, value, 0);
    }

    /// True if [#peek] or [#prefix] finds the row without a fetch.
    final boolean isPrefixInMemory(RowKey row) {
        return written(row) != null || version(row) != null || fetched.page(Scan.prefixOf(row)) != null;
    }

    /// The beginning of a row that [#peek] has not found. It never becomes a [Version], because the cache holds whole
    /// rows.
    ///
    /// @return null if there is no such row
    final Page.@Nullable Row prefix(RowKey row) {
        Scan prefix = Scan.prefixOf(row);
        Page page = fetched.page(prefix);
        if (page == null) throw new NotResidentException(List.of(), List.of(prefix));
        // For an older state, the page is complete: a newer change up to `shownLsn` would have been found in memory.
        if (shownLsn == NEWEST) page = merged(prefix, page);
        return page.rows().isEmpty() ? null : page.rows().getFirst();
    }

    /// A row as it is stored, whatever its deadline.
    ///
    /// @param isWhole false if the prefix of a row suffices, where the whole is not in memory
    /// @return null if there is no such row
    public final Page.@Nullable Row storedRow(RowKey row, boolean isWhole) {
        byte[] value = isWhole ? value(row) : peek(row);
        if (value == null) return prefix(row);
        return OrderedStore.isAbsent(value) ? null : new Page.Row(row, value, value.length);
    }

    // ---- Ranges of rows ----

    /// The rows of a scan, in their newest versions.
    ///
    /// @return the parts that the filter keeps, including heads of expired keys that are not yet deleted
    public final Page scan(Scan scan) {
        Page page = scanWithHidden(scan);
        if (owned == null) return page;
        return new Page(page.rows().stream().filter(row -> owns(row.key())).toList(), page.next(), page.deadCount());
    }

    /// False for the head, a deadline or the lock of a key that the partition does not own.
    public final boolean owns(RowKey row) {
        byte[] key = owned == null ? null : Key.bytesOfAny(row);
        return owned == null || key == null || owned.test(key);
    }

    /// As [#scan], with the rows of the keys that the partition does not [own][#owns].
    public final Page scanWithHidden(Scan scan) {
        if (scan.from().kind() == RowKey.HEAD_SPACE) {
            pass(RowGate.ALL_KEYS, false);
            requireAllHeld();
        }
        if (span != null) return merged(scan, hasFlushed(scan.from()) ? Page.NOTHING : fetchedPage(scan));
        boolean isCacheable = seesNewest() && scan.isShort() && scan.filter().needsOnlyPrefixes();
        boolean mayBeCached =
                isCacheable || seesNewest() && scan.isShort() && scan.filter().equals(Scan.KEYS);
        Page cached = mayBeCached ? rows.cachedPrefixes(scan) : null;
        if (cached != null) return withOwnWrites(scan, cached);
        Page page = merged(scan, fetchedPage(scan));
        long liveCount =
                page.next().isPresent() ? scan.rowCountMax() : page.rows().size();
        if (isCacheable
                && (rows.ranges().isWorthAdding(page.deadCount(), liveCount)
                        || rows.ranges().isHotListing(scan.from()))) {
            // The filter may have left rows out, and a cached range needs all of them.
            var unfiltered = new Scan(scan.from(), scan.to(), scan.rowCountMax() + 1, Scan.PREFIXES);
            rows.cacheRange(unfiltered, fetchedPage(unfiltered));
        }
        return page;
    }

    private Page fetchedPage(Scan scan) {
        Page page = fetched.page(scan);
        if (page == null) throw new NotResidentException(List.of(), List.of(scan));
        return page;
    }

    /// Whole rows in order, in their newest versions. A few rows are read from memory if all of them are there.
    ///
    /// @param wider the scan to fetch if rows are missing. It contains `scan` and more rows, so that the next
    ///     attempt finds enough rows even if other clients write meanwhile.
    /// @return some of the rows, at least one if there is one, and the start of the next scan
    public final Page read(Scan scan, Scan wider) {
        Page cached = seesNewest() ? rows.cachedRows(scan) : null;
        Page page = cached == null ? readStored(scan, wider) : withOwnWrites(scan, cached);
        if (cached != null
                && cached.rows().isEmpty()
                && page.rows().isEmpty()
                && page.next().isPresent()) {
            RowKey next = page.next().get();
            page = readStored(scan.between(next, scan.to()), wider.between(next, wider.to()));
        }
        for (Page.Row row : page.rows()) countRead(row.key().bytes().length + (long) row.length());
        return page;
    }

    /// As [#read], from the overlay and the store. A short scan ends where a cached range begins, whose dead rows it
    /// would have to step over.
    private Page readStored(Scan scan, Scan wider) {
        CachedRanges ranges = rows.ranges();
        boolean isShort = scan.isShort();
        RowKey end = seesNewest() && isShort ? ranges.endOfUncached(scan.from(), scan.to()) : scan.to();
        NewerRows newer = isShort
                ? NewerRows.within(scan.between(scan.from(), end), newer(scan.from(), end))
                : NewerRows.unknown(scan);
        Scan needed = newer.scan();
        boolean needsStore = !isOfOwnGeneration(scan.from()) && !newer.hidesStore();
        Page base = needsStore ? fetched.within(needed) : Page.NOTHING;
        if (base == null && isShort) base = rows.look(needed);
        if (base == null) throw new NotResidentException(List.of(), List.of(span == null ? wider : ahead(scan)));
        RowKey reached = base.next().orElse(needed.to());
        Page page = newer.isWhole() ? merged(needed, base, newer.before(reached)) : merged(needed, base);
        if (needsStore && seesNewest() && ranges.hasRoom()) {
            long deadCount = Math.max(page.deadCount(), base.deadCount() + newer.deletedBefore(reached));
            boolean joinsCached = reached.equals(end) && !end.equals(scan.to());
            boolean isRepeated =
                    scan.rowCountMax() == 1 && rows.memory().ranges().isOftenReached(reached);
            if (joinsCached
                    || isRepeated
                    || ranges.isHot(scan.from(), base)
                    || ranges.isWorthAdding(deadCount, base.rows().size())) {
                rows.cacheRange(needed, base);
            }
        }
        if (page.next().isPresent() || needed.to().equals(scan.to())) return page;
        return new Page(page.rows(), Optional.of(needed.to()));
    }

    /// The scan to fetch from another node. Nobody else writes meanwhile, so it is not much wider than needed, but
    /// grows with the range that it continues: a script that pops many elements needs few fetches.
    private Scan ahead(Scan scan) {
        long count = scan.rowCountMax()
                + Math.min(fetched.rowCountAt(scan.from()), Scan.LOOKED_ROWS_MAX)
                + REMOTE_ROWS_AHEAD;
        return new Scan(scan.from(), scan.to(), (int) Math.min(count, Scan.UNBOUNDED), scan.filter());
    }

    /// Announces a search for the front of a queue. The next rows of a busy queue are cached, so that its next
    /// searches take no seek in the store. Never fetches.
    ///
    /// @param to the end of the queue
    public final void readAhead(RowKey from, RowKey to) {
        if (seesNewest() && !isOfOwnGeneration(from)) rows.readAhead(from, to);
    }

    /// Announces a question about all rows of a range within a collection, which [#countCached] or [#readCached] could
    /// not answer. If such questions are frequent, each caches some more of the range. Never fetches.
    ///
    /// @param first the transaction sees no row between `from` and this key
    /// @param bytes approximate size of all rows of the range
    public final void fill(RowKey from, Supplier<RowKey> first, RowKey to, long bytes) {
        if (!seesNewest() || isOfOwnGeneration(from) || !rows.wantsFill(from, bytes)) return;
        RowKey found = first.get();
        rows.fill(from, hasChanged(from, found) ? from : found, to);
    }

    /// Number of rows with `from <= key < to`, in logarithmic time; -1 unless the range is cached.
    public final long countCached(RowKey from, RowKey to) {
        long count = seesNewest() && !hasFlushed(from) ? rows.countCached(from, to) : -1;
        if (count < 0) return count;
        if (writes != null && writes.hasAny(from, to)) {
            int ownCount = 0;
            for (Iterator<Version> own = writes.range(from, to); own.hasNext(); ) {
                if (++ownCount > COUNTED_WRITES_MAX) return -1;
                Version version = own.next();
                count += (version.isAbsent() ? 0 : 1) - rows.countCached(version.key, Scan.behind(version.key));
            }
        }
        seeAll();
        return count;
    }

    /// The first rows with `from <= key < to`, behind some that are skipped in logarithmic time.
    ///
    /// @return null unless all of these rows are cached, and the transaction has changed none of the range
    public final <T> @Nullable List<T> readCached(
            RowKey from, RowKey to, long skipped, int countMax, RowReader<T> reader) {
        if (!seesNewest() || !rows.ranges().has(from) || hasChanged(from, to)) return null;
        long before = readBytes;
        List<T> found = rows.readCached(from, to, skipped, countMax, reader, this::countRead);
        if (found == null) readBytes = before;
        else seeAll();
        return found;
    }

    private boolean hasChanged(RowKey from, RowKey to) {
        return writes != null && (writes.deletes(from) || writes.hasAny(from, to));
    }

    /// A number that depends on a key's value alone, and takes long to compute. It is remembered until the key's head
    /// is written, as it is with each change of the value. Each type has at most one such number.
    ///
    /// @param head the row of a head that the transaction has just read
    /// @param derivation returns at least 0
    public final long derived(RowKey head, LongSupplier derivation) {
        boolean isStored = seesNewest() && span == null && written(head) == null;
        return isStored ? rows.derived(head, derivation) : derivation.getAsLong();
    }

    /// True if no record is newer than the state that the transaction sees.
    private boolean seesNewest() {
        return shownLsn >= rows.newestLsn();
    }

    /// A page of the newest state, with the transaction's own versions.
    private Page withOwnWrites(Scan scan, Page newest) {
        seeAll();
        if (writes == null) return newest;
        boolean deletesAll = writes.deletes(scan.from());
        Iterator<Version> own = writes.range(scan.from(), newest.next().orElse(scan.to()));
        return own.hasNext() || deletesAll ? new PageMerge(scan, newest, _ -> deletesAll, own).merged() : newest;
    }

    private Page merged(Scan scan, Page base) {
        return merged(scan, base, newer(scan.from(), base.next().orElse(scan.to())));
    }

    private Page merged(Scan scan, Page base, Iterator<Version> newer) {
        seeAll();
        // The rows of a scan all belong to one database, and are deleted together.
        boolean deletesAll = writes != null && writes.deletes(scan.from());
        if (!newer.hasNext() && !deletesAll && !rows.overlayDeletesRanges()) return base;
        return new PageMerge(scan, base, key -> deletesAll || rows.overlayDeletesRangeWith(key, shownLsn), newer)
                .merged();
    }

    /// The rows that the store may lack, in order. The transaction's own versions replace others.
    private Iterator<Version> newer(RowKey from, RowKey to) {
        if (shownLsn != NEWEST) return rows.overlayRangeAsOf(from, to, shownLsn); // a read-only transaction
        if (writes == null) return rows.overlayRange(from, to);
        Iterator<Version> own = writes.range(from, to);
        if (writes.deletes(from)) return own;
        return new NewestVersions(List.of(own, rows.overlayRange(from, to)), version -> false);
    }

    /// Rows that earlier searches have found.
    public final Signposts signposts() {
        return rows.memory().signposts();
    }

    /// Rows found near random places of collections.
    public final Draws draws() {
        return rows.memory().draws();
    }

    /// The row that was [added behind][#follow] a row under the same stamp; null if it is not known.
    ///
    /// @param first rows before this one are left over from removals, and do not count
    public final @Nullable RowKey successor(long stamp, RowKey row, RowKey first) {
        return seesNewest() ? rows.successor(stamp, row, first) : null;
    }

    /// Remembers that a row was added at the end of its range. A run over several partitions remembers nothing: its
    /// node would not learn if a leader lost the write.
    ///
    /// @param stamp a number of the range that changes whenever its end returns to an earlier place
    public final void follow(long stamp, RowKey last, RowKey added) {
        if (span == null) rows.memory().successors().add(partition(), stamp, last, added);
    }

    // ---- What was read ----

    /// Sequence number of the newest record whose effect was read. The reply waits until that record is settled.
    public final long seenLsn() {
        return seenLsn;
    }

    /// Marks the newest record as seen, whatever it wrote. For replies that depend on more than the rows that were
    /// read.
    public final void seeAll() {
        if (rules.hold(Rule.READ_WAITS_FOR_WHAT_IT_SAW)) seenLsn = Math.max(seenLsn, rows.newestLsn());
    }

    /// Checks the limit for reads before the rows are read.
    ///
    /// @param bytes size of the rows to be read
    /// @throws TooLargeException if the limit is exceeded
    public final void requireReadable(long bytes) {
        if (readBytes + bytes > readBytesMax()) throw TooLargeException.read(readBytesMax());
    }

    /// Counts bytes towards the limit for reads. The methods that read rows do so themselves.
    ///
    /// @throws TooLargeException if the limit is exceeded
    public final void countRead(long bytes) {
        readBytes += bytes;
        if (readBytes > readBytesMax()) throw TooLargeException.read(readBytesMax());
    }

    /// True if so many more bytes leave half of the limit for reads, and of that for writes. Work that a command could
    /// do without must not bring it above a limit.
    public final boolean hasRoomFor(long moreReadBytes, long moreWrittenBytes) {
        long writtenBytes = (writes == null ? 0 : writes.bytes()) + moreWrittenBytes;
        return readBytes + moreReadBytes <= readBytesMax() / 2
                && writtenBytes <= rows.memory().writeBytesMax() / 2;
    }

    /// As [#hasRoomFor], for rows that may have to be fetched.
    public final boolean hasRoomForRows(long count, long bytes) {
        return count <= rows.memory().readRowsMax() / 2 && hasRoomFor(bytes + count * Fetched.ROW_BYTES, 0);
    }

    /// Bytes that count towards the limit for reads so far.
    final long readBytes() {
        return readBytes;
    }

    /// Most bytes that the transaction may read.
    public final long readBytesMax() {
        return rows.memory().readBytesMax();
    }

    // ---- Writes ----

    /// A generation for the elements of a new collection. No other collection of this partition has ever had it.
    ///
    /// A generation is a hybrid time, and each hybrid time is given out once. The write set records the times that
    /// a transaction uses beyond its own.
    public final long newGeneration() {
        if (fixedGeneration != 0) return fixedGeneration;
        return rules.hold(Rule.GENERATION_IS_NEW) ? firstGeneration() + generationCount++ : 1;
    }

    /// Has a dropped run build one more collection, under a generation that is given out already.
    public final void buildUnder(long generation) {
        fixedGeneration = generation;
    }

    /// Passes on this transaction's changes to the elements of a collection, in order.
    ///
    /// @param buried names the collection: see [Key#buried(long)]
    public final void forEachChange(RowKey buried, Consumer<WriteSet.Change.OfRow> each) {
        if (writes == null) return;
        writes.range(Key.elementsOf(buried, false), Key.elementsOf(buried, true))
                .forEachRemaining(row -> each.accept(
                        OrderedStore.isAbsent(row.value())
                                ? new WriteSet.Change.Delete(row.key)
                                : new WriteSet.Change.Put(row.key, row.value())));
    }

    /// True if this transaction has set or deleted a row.
    public final boolean hasChanged(RowKey row) {
        return written(row) != null;
    }

    private long firstGeneration() {
        return span == null ? time : span.offeredGeneration();
    }

    /// True if the row's generation was created by this transaction, so that only its own writes are there. The row
    /// must not be fetched: each new attempt at the command takes a new generation and would fetch again.
    public final boolean isOfOwnGeneration(RowKey row) {
        if (generationCount == 0 || row.kind() != RowKey.ELEMENT_SPACE) return false;
        long age = Key.generationOf(row) - firstGeneration();
        return age >= 0 && age < generationCount;
    }

    /// Sets the value of a row that is not the head of a key.
    ///
    /// @return the value that this transaction had written there before; null if there is none
    public final byte @Nullable [] putRow(RowKey row, byte[] value) {
        // A generation without rows is a fact, even if this run is dropped.
        if (isOfOwnGeneration(row) && span == null && rules.hold(Rule.GENERATION_IS_NEW))
            rows.ranges().addNew(row);
        byte[] former = writes().put(row, value);
        return former == null || OrderedStore.isAbsent(former) ? null : former;
    }

    /// As [#putRow], for an element of a collection. Its name is part of the row's key, which exists in more copies
    /// than a value does.
    ///
    /// @throws TooLargeException if the name is too long
    public final byte @Nullable [] putElement(RowKey row, byte[] value) {
        if (row.bytes().length > NAME_BYTES_LEAST) {
            long max = Math.max(NAME_BYTES_LEAST, rows.memory().writeBytesMax() / NAME_SHARE);
            if (row.bytes().length > max + NAME_PREFIX_BYTES)
                throw TooLargeException.of("may write members and names of fields of at most " + max + " bytes");
        }
        return putRow(row, value);
    }

    /// Deletes a row that is not the head of a key.
    ///
    /// @return false if this transaction had already deleted the row
    public final boolean deleteRow(RowKey row) {
        byte[] former = writes().delete(row);
        return former == null || !OrderedStore.isAbsent(former);
    }

    /// The value that this transaction has written to a row, or [OrderedStore#ABSENT]; null if it has not changed the
    /// row.
    final byte @Nullable [] written(RowKey row) {
        return writes == null ? null : writes.value(row);
    }

    /// Makes the transaction a record of the log even if it changes no row, so that its time is committed.
    public final void recordTime() {
        writes();
    }

    /// The writes, to add to them.
    final Writes writes() {
        if (!isWriter) throw new IllegalStateException("a write in a transaction that only reads");
        pass(RowGate.ANY_WRITE, true);
        writeCount++;
        if (writes == null) writes = new Writes(rows.memory().writeBytesMax(), rules);
        return writes;
    }

    /// A task that takes back all writes from now on. It works until the next call.
    final Runnable savepoint() {
        Writes before = writes;
        Runnable undo = before == null ? () -> {} : before.savepoint();
        return () -> {
            undo.run();
            writes = before;
        };
    }

    /// Number of writes so far, including those that change nothing.
    public final long writeCount() {
        return writeCount;
    }

    /// Deletes all rows but the replies to waiters, the [KeptRows], the [TransactionRows] and the [FeedRows].
    final void deleteAll() {
        pass(RowGate.ALL_KEYS, true);
        requireAllHeld();
        RowKey first = RowKey.startOf(RowKey.HEAD_SPACE);
        RowKey end = RowKey.startOf(RowKey.END_OF_DATA_SPACES);
        RowKey behindState =
                rules.hold(Rule.EVENTS_OUTLIVE_FLUSH) ? RowKey.startOf(RowKey.STATE_SPACE + 1) : FeedRows.FROM;
        List<WriteSet.Change.DeleteRange> ranges = rules.hold(Rule.KEPT_ROWS_OUTLIVE_FLUSH)
                ? List.of(
                        new WriteSet.Change.DeleteRange(first, KeptRows.WAITER_REPLIES),
                        new WriteSet.Change.DeleteRange(behindState, end))
                : List.of(new WriteSet.Change.DeleteRange(first, end));
        Writes own = writes();
        writes = own.thenDelete(
                ranges, storedKeyCount() + own.keyCountChange(), storedExpiringCount() + own.expiringCountChange());
    }

    /// Deletes all rows of some ranges, after the earlier writes. Parameters as of [Writes#thenDelete].
    final void delete(List<WriteSet.Change.DeleteRange> ranges, long keyCount, long expiringCount) {
        pass(RowGate.ALL_KEYS, true);
        writes = writes().thenDelete(ranges, keyCount, expiringCount);
    }

    /// Deletes the rows of one generation with `from <= key < to`, in a time that does not depend on their number. The
    /// transaction must not read that generation afterwards: its scans see all or none of their rows as deleted.
    public final void deleteElements(RowKey from, RowKey to) {
        writes = writes().thenDelete(List.of(new WriteSet.Change.DeleteRange(from, to)), 0, 0);
    }

    /// Discards all writes, because the transaction is refused.
    public void refuse() {
        writes = null;
    }

    /// Number of keys, including expired keys that are not yet deleted.
    public final long keyCount() {
        pass(RowGate.ALL_KEYS, false);
        seeAll();
        return storedKeyCount() + (writes == null ? 0 : writes.keyCountChange());
    }

    /// Number of keys with a deadline, passed or not.
    final long expiringCount() {
        seeAll();
        return storedExpiringCount() + (writes == null ? 0 : writes.expiringCountChange());
    }

    private long storedKeyCount() {
        return span == null ? rows.keyCount() : span.counts().keys();
    }

    private long storedExpiringCount() {
        return span == null ? rows.expiringCount() : span.counts().expiring();
    }

    /// True if the transaction has deleted all rows of a row's database.
    public final boolean hasFlushed(RowKey row) {
        return writes != null && writes.deletes(row);
    }

    /// True if nothing was written.
    public final boolean isReadOnly() {
        return writes == null;
    }

    /// The writes of the transaction, to be appended to the log.
    public WriteSet writeSet() {
        long lastTime = time + Math.max(0, generationCount - 1);
        return writes == null ? new WriteSet(lastTime, 0, 0, List.of()) : writes.toWriteSet(lastTime);
    }
}
