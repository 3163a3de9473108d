package io.quorate.core.store;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.time.HybridTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The reads and writes of one command or one `MULTI ... EXEC`. All of them happen at one time, and reads see
/// the transaction's own writes over the newest state.
///
/// The writes take effect when the shard appends [#writeSet()]; a dropped transaction has no effect. Any read
/// may throw [NotResidentException], after which the command runs again, so a command must not have other
/// effects.
///
/// A key past its deadline counts as absent, and a transaction that finds such a key also writes its deletion.
/// So a client learns that the key has expired only once the log has the deletion.
public final class Transaction extends RowTransaction {
    private int readingCount;

    private final long nowMillis;
    /// Number of times that [#changes] was asked for.
    private long noteCount;

    /// Number of calls of [#beginUndoable].
    private long undoableCount;

    private long hitCount;
    private long missCount;
    private long expiredCount;
    private long expiredFieldCount;
    private boolean hasMetExpired;
    private boolean mayGrow;
    private boolean heedsQuotas;
    private List<Transfer> transfers = List.of();

    /// True while a command runs whose lookups count as uses.
    private boolean isUsing;

    /// The newest use, which [#keyUses] lacks, so that a command on one key allocates nothing; 0 if there is none.
    private int lastUse;

    private @Nullable KeyUses keyUses;

    /// Null unless the run is sampled.
    private @Nullable Consumer<Key> keyObserver;

    /// The writes that have deleted keys past their deadlines.
    private long expiryWriteCount;
    private KeyEvents events = KeyEvents.NONE;
    /// Keys whose values must not change, because a command copies them in pieces.
    private Predicate<Key> held = _ -> false;
    /// Keys whose values carry the time of their arrival.
    private Predicate<Key> stamped = _ -> false;
    /// True for the heads that have rows in the [OrderIndex]; null if there are none.
    private @Nullable Predicate<RowKey> ordered;
    /// Keys that clients see.
    private Predicate<byte[]> shown = _ -> true;
    private BooleanSupplier isUpgraded = () -> false;

    /// The changes of keys since [#takeChanges()]; unused while no events are wanted.
    private @Nullable KeyChanges changes;

    /// Null while no table has a change feed. Known from the first write on, so that reads pay nothing.
    private @Nullable FeedNotes feedNotes;

    private boolean knowsFeeds;

    /// @param fetched the rows fetched for this command since its first attempt
    /// @param time hybrid time of the transaction
    public Transaction(Rows rows, Fetched fetched, long time, Rules rules) {
        this(rows, fetched, time, rules, NEWEST, true);
    }

    private Transaction(Rows rows, Fetched fetched, long time, Rules rules, long shownLsn, boolean isWriter) {
        super(rows, fetched, time, rules, shownLsn, isWriter);
        nowMillis = HybridTime.millis(time);
    }

    /// A transaction that only reads single keys, in the state after the record `shownLsn`. A key past its
    /// deadline is absent, too, but its deletion is left to transactions that write.
    ///
    /// @param shownLsn at least [Rows#appliedLsn()]; [Long#MAX_VALUE] for the newest state
    public static Transaction reading(Rows rows, Fetched fetched, long time, long shownLsn, Rules rules) {
        return new Transaction(rows, fetched, time, rules, shownLsn, false);
    }

    /// Keeps the transaction away from held rows.
    ///
    /// @param its null if none is held
    public Transaction behind(@Nullable RowGate its) {
        gate = its;
        return this;
    }

    /// Has scans pass over the keys that the partition does not own.
    ///
    /// @param keys true for the keys that it owns; null if it has rows of no others
    public Transaction owning(@Nullable Predicate<byte[]> keys) {
        owned = keys;
        return this;
    }

    /// Hides further keys from scans, events and the counts of lookups.
    ///
    /// @param keys true for the keys to show
    public void showing(Predicate<byte[]> keys) {
        owned = owned == null ? keys : owned.and(keys);
        shown = keys;
    }

    /// Makes the transaction one over several partitions, on [Rows#remote].
    public Transaction over(Span partitions) {
        span = partitions;
        return this;
    }

    /// Has the transaction write forms that the last release cannot read, once that release is refused for good.
    public Transaction upgraded(BooleanSupplier isRefused) {
        isUpgraded = isRefused;
        return this;
    }

    /// See [#upgraded].
    public boolean isUpgraded() {
        return isUpgraded.getAsBoolean();
    }

    /// A reading of the clock for a client. Runs over several partitions repeat it: a script that makes a key of it
    /// would miss another row each time.
    public long repeatable(long micros) {
        return span == null ? micros : span.reading(readingCount++, micros);
    }

    /// True if the elements of one key may become those of another without a copy.
    public boolean sharesRows(Key one, Key other) {
        if (one.database() != other.database()) return isOfSingleNode() && isUpgraded() && !loans().isFull();
        return (one.slot() == other.slot() || isUpgraded()) && (span == null || span.isTogether(one, other));
    }

    /// The last millisecond in which no later write to the partition can arrive.
    public long closedMillis() {
        return HybridTime.millis(gate == null ? time() : Math.min(time(), gate.oldestWriteTime())) - 1;
    }

    /// Has the transaction take note of what it does to keys, if events of keys are wanted.
    public Transaction noting(KeyEvents wanted) {
        events = wanted;
        return this;
    }

    /// Has the transaction leave the values of some keys as they are, unless a command changes them.
    ///
    /// @param keys true for these keys
    public Transaction sparing(Predicate<Key> keys) {
        held = keys;
        return this;
    }

    /// Has the transaction stamp the values of some keys with its time, which is their arrival. Only values that
    /// [may have fields][Head#mayHaveFields] and entries of streams are stamped, because only these name an event.
    ///
    /// @param keys true for these keys; asked only about a value that is being written
    public Transaction stamping(Predicate<Key> keys) {
        stamped = keys;
        return this;
    }

    /// Has the rows of the [OrderIndex] count as written, which are added only when the writes are appended.
    ///
    /// @param heads true for the heads that have such rows; null if there are none
    public Transaction ordering(@Nullable Predicate<RowKey> heads) {
        ordered = heads;
        return this;
    }

    /// The arrival of what this transaction writes to a key: its hybrid time, or [Head#NO_ARRIVAL].
    public long arrivalAt(Key key) {
        return stamped.test(key) ? time() : Head.NO_ARRIVAL;
    }

    /// The events that are wanted.
    public KeyEvents events() {
        return events;
    }

    /// Notes an event of a key, if events are wanted.
    public void happened(KeyEvents.Type type, String event, Key key) {
        if (!events.isOff()) changes().happened(new KeyChanges.Event(type, event, key));
    }

    /// The changes of keys since the last call. Empty while no events are wanted.
    public KeyChanges takeChanges() {
        KeyChanges done = changes == null ? new KeyChanges() : changes;
        changes = null;
        return done;
    }

    private KeyChanges changes() {
        noteCount++;
        if (changes == null) changes = new KeyChanges();
        return changes;
    }

    /// The notes for the events of change feeds; null if no table has one.
    public @Nullable FeedNotes feedNotes() {
        if (knowsFeeds) return feedNotes;
        knowsFeeds = true;
        FeedNotes.Recorder recorder = events.recorder();
        if (recorder != null) feedNotes = new FeedNotes(recorder);
        return feedNotes;
    }

    /// True if the changes of a key become events of a change feed.
    public boolean hasFeed(Key key) {
        FeedNotes.Recorder recorder = events.recorder();
        return recorder != null && recorder.feedOf(key.bytes()) != 0;
    }

    private void noteForFeed(Key key, @Nullable Head former, FeedNotes.Cause cause) {
        FeedNotes notes = feedNotes();
        if (notes != null && notes.note(key, former, cause) && cause == FeedNotes.Cause.COMMAND)
            writes().countEvent(key);
    }

    /// Within one partition, the writes include the events of change feeds.
    @Override
    public WriteSet writeSet() {
        WriteSet writes = super.writeSet();
        FeedNotes notes = isReadOnly() || span != null ? null : feedNotes();
        return notes == null ? writes : notes.recorder().withEvents(this, partition(), writes);
    }

    /// The head that this transaction has given a key; null if it has not [changed][#hasChanged] or has deleted it.
    public @Nullable Head writtenHead(Key key) {
        byte[] row = written(key.head());
        return row == null ? null : decoded(row);
    }

    /// The time of the transaction, milliseconds since 1970.
    public long nowMillis() {
        return nowMillis;
    }

    /// Checks that the type, deadline and length of some keys are in memory; their values need not be.
    /// Otherwise throws [NotResidentException] once for all that are missing, so that they are fetched
    /// together.
    public void requirePrefixes(List<Key> keys) {
        List<Scan> missing = List.of();
        for (Key key : keys) {
            if (isPrefixInMemory(key.head())) continue;
            if (missing.isEmpty()) missing = new ArrayList<>();
            missing.add(Scan.prefixOf(key.head()));
        }
        if (!missing.isEmpty()) throw new NotResidentException(List.of(), missing);
    }

    /// Checks that the heads of some keys are in memory. Otherwise throws [NotResidentException] once for all
    /// that are missing, so that they are fetched together.
    ///
    /// @throws TooLargeException if they are far larger than a transaction may read; to look at each of them
    ///     would take too long
    public void require(List<Key> keys) {
        List<RowKey> missing = List.of();
        long bytes = 0;
        for (int i = 0; i < keys.size(); i++) {
            prefetch(keys, i, Key::head);
            Key key = keys.get(i);
            if (written(key.head()) != null) continue;
            Version version = version(key.head());
            if (version != null) {
                bytes += version.value().length;
                // The command may read only some of these; what it reads is counted separately.
                if (bytes > 2 * readBytesMax()) throw TooLargeException.read(readBytesMax());
                continue;
            }
            if (missing.isEmpty()) missing = new ArrayList<>();
            missing.add(key.head());
        }
        if (!missing.isEmpty()) throw new NotResidentException(missing, List.of());
    }

    /// The head of a key; null if the key does not exist or is past its deadline.
    public @Nullable Head head(Key key) {
        Head head = decoded(value(key.head()));
        if (head != null) use(key);
        if (head == null || !isPast(head)) return head;
        deletePast(key, head);
        return null;
    }

    /// The type and the deadline of a key, and the length of its value; null if the key does not exist or is
    /// past its deadline. Does not fetch a value that is not in memory.
    ///
    /// @return a head, possibly without the bytes of the value
    public @Nullable Head headPrefix(Key key) {
        Head prefix = storedPrefix(key);
        if (prefix != null) use(key);
        if (prefix == null || !isPast(prefix)) return prefix;
        deletePast(key, prefix);
        return null;
    }

    /// True if the key exists and is not past its deadline.
    public boolean exists(Key key) {
        return headPrefix(key) != null;
    }

    /// True if the key is past its deadline and not yet deleted. No client has seen it as expired yet.
    public boolean isPastDeadline(Key key) {
        Head head = storedPrefix(key);
        return head != null && isPast(head);
    }

    /// True if the deadline of a head has passed. As in Redis, a key still exists during the millisecond of its
    /// deadline.
    public boolean isPast(Head head) {
        return isPast(head.deadlineMillis());
    }

    /// True if a time has passed. As in Redis, that is not so during its millisecond.
    ///
    /// @param millis milliseconds since 1970
    public boolean isPast(long millis) {
        if (millis >= nowMillis) return false;
        hasMetExpired = true;
        return true;
    }

    /// True if [#isPast] has found a time that has passed.
    public boolean hasMetExpired() {
        return hasMetExpired;
    }

    /// True if the transaction may delete fields of a hash that nobody has asked it to change.
    public boolean mayExpireFields(Key key) {
        return isWriter && !held.test(key) && (gate == null || !gate.stops(key.head(), true));
    }

    /// True if the transaction may write, be it only the deletion of what has expired.
    public boolean isWriter() {
        return isWriter;
    }

    /// Counts deleted fields of a hash whose deadlines had passed, and announces them.
    public void countExpiredFields(Key key, long count) {
        expiredFieldCount += count;
        if (!events.isOff()) changes().fieldsExpired(key);
    }

    /// Sets the head of a key, and replaces its former head, if any. If the former head had a generation that
    /// the new head does not have, its elements are buried: they are deleted later, some at a time.
    public void put(Key key, Head head) {
        Head former = storedPrefix(key);
        put(key, former, head.withArrival(head.mayHaveFields() ? arrivalAt(key) : Head.NO_ARRIVAL));
    }

    /// As [#put(Key, Head)], for a head that differs only by deadlines, or by fields that have expired. The value
    /// keeps its arrival.
    public void putDeadlines(Key key, Head head) {
        Head former = storedPrefix(key);
        put(key, former, head.withArrival(former == null ? Head.NO_ARRIVAL : former.arrival()));
    }

    private void put(Key key, @Nullable Head former, Head head) {
        pass(key.head(), true);
        use(key);
        boolean wasPast = former != null && isPast(former);
        if (wasPast) expiredCount++; // the former key has expired; this is a new key
        if (!events.isOff() && shown.test(key.bytes())) {
            if (wasPast) changes().expired(key);
            changes().put(key, former != null && !wasPast);
        }
        count(key, former, head);
        noteForFeed(key, former, FeedNotes.Cause.COMMAND);
        if (former == null && ordered != null) writes().countOrder(key.head(), ordered);
        writes().putHead(key, former, head);
    }

    /// Keeps the counts of the key's database, and the [Loans].
    private void count(Key key, @Nullable Head former, @Nullable Head head) {
        if (former == null || head == null || !former.hasRowsOf(head)) {
            if (former != null && former.isBorrowed()) put(loans().without(key.buried(former)));
            if (head != null && head.isBorrowed()) put(loans().with(key, head));
        }
        if (!DatabaseCounts.areChanged(key.database(), former, head)) return;
        put(others().plus(key.database(), former, head));
    }

    private void put(DatabaseCounts others) {
        putRow(DatabaseCounts.ROW, others.encode());
    }

    private boolean isOfSingleNode() {
        return span == null && partition() == 0;
    }

    private Loans loans() {
        return isOfSingleNode() ? row(Loans.ROW).map(Loans::new).orElse(Loans.NONE) : Loans.NONE;
    }

    private void put(Loans loans) {
        putRow(Loans.ROW, loans.row());
    }

    /// The numbers of keys in the databases above 0.
    private DatabaseCounts others() {
        return row(DatabaseCounts.ROW).map(DatabaseCounts::decode).orElse(DatabaseCounts.NONE);
    }

    private void delete(Key key, Head head, FeedNotes.Cause cause) {
        pass(key.head(), true);
        count(key, head, null);
        noteForFeed(key, head, cause);
        writes().deleteHead(key, head);
    }

    /// Deletes a key.
    ///
    /// @return true if the key existed
    public boolean remove(Key key) {
        if (!erase(key)) return false;
        writes().countRemoval(key.head());
        return true;
    }

    /// As [#remove], for the node's own work, which bounds its pages itself: long keys do not count as written.
    public boolean erase(Key key) {
        Head head = headPrefix(key);
        if (head == null) return false;
        delete(key, head, FeedNotes.Cause.COMMAND);
        if (!events.isOff() && shown.test(key.bytes())) changes().removed(key);
        return true;
    }

    /// Deletes a key to make room.
    ///
    /// @param head as a scan of this transaction has found it
    public void evict(Key key, Head head) {
        delete(key, head, FeedNotes.Cause.EVICTION);
    }

    /// Sets whether the next lookups and writes count as uses of their keys.
    public void countUses(boolean counts) {
        isUsing = counts;
    }

    /// Has an observer see each key that is looked up or written from now on.
    public void observeKeys(Consumer<Key> observer) {
        keyObserver = observer;
    }

    public @Nullable Consumer<Key> keyObserver() {
        return keyObserver;
    }

    private void use(Key key) {
        if (keyObserver != null) keyObserver.accept(key);
        int hash = key.head().hashCode();
        if (!isUsing || hash == lastUse) return;
        if (lastUse != 0) keyUses();
        lastUse = hash;
    }

    /// The uses so far.
    public KeyUses keyUses() {
        if (keyUses == null) keyUses = new KeyUses();
        if (lastUse != 0) keyUses.add(lastUse);
        lastUse = 0;
        return keyUses;
    }

    /// Visits the used keys, as [KeyUses] knows them.
    public void forEachUse(IntConsumer action) {
        if (keyUses != null) keyUses.forEach(action);
        if (lastUse != 0) action.accept(lastUse);
    }

    /// The idle times and frequencies that `RESTORE` has given, and that no later use has replaced.
    public List<GivenUse> givenUses() {
        return keyUses != null && keyUses.hasGiven() ? keyUses().given() : List.of();
    }

    /// The keys whose idle times were asked for and not known.
    public List<Integer> unknownIdleTimes() {
        return keyUses == null ? List.of() : keyUses.unknown();
    }

    /// Data that goes from one key to another, and so perhaps to another table.
    public record Transfer(Key from, Key to) {}

    /// Notes a transfer that a full table must refuse, unless both keys are its own.
    public void transfer(Key from, Key to) {
        if (transfers.isEmpty()) transfers = new ArrayList<>();
        transfers.add(new Transfer(from, to));
    }

    public List<Transfer> transfers() {
        return transfers;
    }

    /// Notes that a command runs which may add data.
    ///
    /// @param isBound false if the command may also add to a full table
    public void expectGrowth(boolean isBound) {
        mayGrow = true;
        heedsQuotas |= isBound;
    }

    /// True if the transaction has a command that a full table refuses.
    public boolean heedsQuotas() {
        return heedsQuotas;
    }

    /// True if one of the transaction's commands may add data.
    public boolean mayGrow() {
        return mayGrow;
    }

    /// Deletes an expired key for the sweep that has found its row in the index of deadlines. If the row no
    /// longer matches the head of its key, only the row is deleted, so that the sweep does not find it again.
    ///
    /// @return true if the key still exists because only fields of its hash have expired
    public boolean expire(RowKey deadline) {
        Key key = Key.ofDeadline(deadline);
        Head head = storedPrefix(key);
        long millis = Key.millisOfDeadline(deadline);
        if (head == null || head.deadlineMillis() != millis && head.fieldDeadlineMillis() != millis) {
            writes().delete(deadline);
            return false;
        }
        return headPrefix(key) != null;
    }

    /// Deletes all keys of all databases.
    public void clear() {
        deleteAll();
    }

    /// Deletes all keys of a database.
    public void clear(int database) {
        requireAllHeld();
        DatabaseCounts others = others();
        if (database == 0 && others.keyCount() == 0) {
            clear();
            return;
        }
        long expiring = database == 0 ? expiringCount() - others.expiringCount() : others.expiringCount(database);
        Loans loans = loans();
        delete(loans.rowsOf(database), ownKeyCount(database), expiring);
        for (RowKey buried : loans.borrowedBy(database)) {
            putRow(buried, new byte[0]);
            put(loans().without(buried));
        }
        put(others.without(database));
    }

    /// Number of keys in a database, including expired keys that are not yet deleted.
    public long keyCount(int database) {
        requireAllHeld();
        if (span == null || database != 0 || hasFlushed(Key.headsFrom(0, 0))) return ownKeyCount(database);
        return ownKeyCount(0) + span.leaderlessKeyCount();
    }

    /// The numbers of keys in all databases.
    public SpanRow.Counts counts() {
        return new SpanRow.Counts(keyCount(), expiringCount(), others());
    }

    private long ownKeyCount(int database) {
        DatabaseCounts others = others();
        return database == 0 ? keyCount() - others.keyCount() : others.keyCount(database);
    }

    @Override
    public void refuse() {
        super.refuse();
        changes = null;
        expiredCount = 0;
        expiredFieldCount = 0;
    }

    /// Counts the lookup of a key for a client. A lookup that is only a step of a write does not count.
    ///
    /// @param isFound whether the key exists
    public void countLookup(Key key, boolean isFound) {
        if (!shown.test(key.bytes())) return;
        if (isFound) hitCount++;
        else missCount++;
        if (!isFound && !events.isOff()) changes().missed(key);
    }

    /// True if more was written than the deletion of keys that were found past their deadlines.
    public boolean hasWrittenBesideExpiry() {
        return !isReadOnly() && writeCount() > expiryWriteCount;
    }

    /// The counts of a transaction before one of its commands.
    public record Mark(long effectCount, long hitCount, long missCount, long readBytes) {}

    /// The present counts, for [#rewind].
    public Mark mark() {
        return new Mark(writeCount() + noteCount, hitCount, missCount, readBytes());
    }

    /// Forgets the reads since a mark, so that a command which has missed rows may run again in this transaction.
    ///
    /// @return false if the command has written or announced something, and so must not run again
    public boolean rewind(Mark mark) {
        if (writeCount() + noteCount != mark.effectCount()) return false;
        forgetReads(mark);
        return true;
    }

    private void forgetReads(Mark mark) {
        hitCount = mark.hitCount();
        missCount = mark.missCount();
        countRead(mark.readBytes() - readBytes());
    }

    /// Begins a command that may write before it misses a row.
    ///
    /// @return takes back all that the command has done. Once another command has begun, it only returns false: a
    ///     script keeps the commands that it has completed
    public BooleanSupplier beginUndoable() {
        long number = ++undoableCount;
        Mark mark = mark();
        Runnable undoWrites = savepoint();
        KeyChanges noted = changes == null ? null : changes.copy();
        long expired = expiredCount;
        long expiredFields = expiredFieldCount;
        return () -> {
            if (number != undoableCount) return false;
            undoWrites.run();
            changes = noted;
            expiredCount = expired;
            expiredFieldCount = expiredFields;
            forgetReads(mark);
            return true;
        };
    }

    /// Number of lookups that found a key.
    public long hitCount() {
        return hitCount;
    }

    /// Number of lookups that found no key.
    public long missCount() {
        return missCount;
    }

    /// Number of keys that were deleted because their deadlines had passed.
    public long expiredCount() {
        return expiredCount;
    }

    /// Number of fields of hashes that were deleted because their deadlines had passed.
    public long expiredFieldCount() {
        return expiredFieldCount;
    }

    /// The type and the deadline of a key, and the length of its value, even if the deadline has passed.
    private @Nullable Head storedPrefix(Key key) {
        byte[] row = peek(key.head());
        if (row != null) return decoded(row);
        Page.Row prefix = prefix(key.head());
        return prefix == null ? null : Head.decode(prefix.value(), prefix.length());
    }

    private static @Nullable Head decoded(byte[] row) {
        return OrderedStore.isAbsent(row) ? null : Head.decode(row);
    }

    private void deletePast(Key key, Head head) {
        if (!isWriter || !rules().hold(Rule.EXPIRY_IS_LOGGED)) return;
        long before = writeCount();
        delete(key, head, FeedNotes.Cause.EXPIRY);
        expiryWriteCount += writeCount() - before;
        expiredCount++;
        if (!events.isOff()) changes().expired(key);
    }
}
