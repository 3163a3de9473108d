package io.quorate.core.shard.partition;

import io.quorate.core.command.Caller;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.gc.ActiveExpiry;
import io.quorate.core.shard.gc.CollectionGc;
import io.quorate.core.shard.gc.KeptRowGc;
import io.quorate.core.shard.gc.KnownCounts;
import io.quorate.core.shard.gc.SweepPlan;
import io.quorate.core.shard.gc.WaiterReplyGc;
import io.quorate.core.shard.hold.LockTable;
import io.quorate.core.shard.slots.SlotRange;
import io.quorate.core.store.FeedRows;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.OrderIndex;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Rows;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Demand;
import io.quorate.core.time.HybridClock;
import io.quorate.core.time.HybridTime;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A node's copy of a partition: the rows and the clock of a run of slots, above the partition's log.
///
/// A write set is appended to the log, and is part of the newest state from then on. Once it is settled
/// (committed, and synced here) it goes to the store. Once the store has applied it, it leaves the overlay.
public final class Partition {
    /// Orders partitions by number.
    public static final Comparator<Partition> BY_NUMBER = Comparator.comparingInt(Partition::number);

    private static final String HELD = "TRYAGAIN a transaction over several partitions holds the keys: nothing was"
            + " done (TRANSACTIONS tells what it waits for)";

    private final int number;
    private final SlotRange slots;
    private final ShardEnv env;
    private final PartitionLog log;
    private final Rows rows;
    private final Fetches fetches;
    private final StoreFeed feed;
    private final List<PartitionObserver> observers;
    private final Predicate<Key> held;
    private final Rules rules;
    private final KeyEvents keyEvents;
    private final BooleanSupplier isUpgraded;
    private final HybridClock clock = new HybridClock();
    private final LockTable locks = new LockTable();
    private final CutViews cuts;
    private final Ownership ownership;
    private final WriteBrake brake;
    private final Traffic traffic = new Traffic();
    private final KnownCounts counts = new KnownCounts();
    private final KeptRowGc kept = new KeptRowGc();
    /// Background deletion of expired keys and of the elements of deleted collections.
    private final List<SweepPlan> sweepPlans;
    /// Records that the store does not contain yet.
    private final ApplyQueue unapplied;
    /// True for the heads that have rows in the [OrderIndex]; null if there are none.
    private @Nullable Predicate<RowKey> ordered;

    /// Receives the writes of this leader while a move is under way; else null.
    private @Nullable Consumer<WriteSet> tap;

    /// Receives all records while this node leads a table with a bound; else null.
    private @Nullable Consumer<WriteSet> meter;

    /// Highest time of a record.
    private long writtenTime;

    /// Highest time of a record that this node has appended in its present reign; 0 if there is none.
    private long appendedTime;

    /// Offset of the last such record whose sync was asked for at once.
    private long syncingOffset;

    /// Offset up to which the store has flushed this partition.
    private long flushedOffset;

    /// @param parts shared by all partitions of the shard
    public Partition(int number, SlotRange slots, PartitionLog log, PartitionContext parts) {
        this.number = number;
        this.slots = slots;
        this.log = log;
        env = parts.env();
        feed = parts.feed();
        observers = parts.observers();
        held = key -> isAny(each -> each.protects(key));
        rules = parts.rules();
        keyEvents = parts.keyEvents();
        isUpgraded = parts.isUpgraded();
        rows = new Rows(parts.store(), number, parts.memory(), rules);
        fetches = new Fetches(env, parts.store(), number, rows);
        cuts = new CutViews(env, parts.store(), number, rules, feed::apply);
        ownership = new Ownership(number, parts);
        brake = new WriteBrake(env);
        sweepPlans = log.hasKeys()
                ? List.of(
                        counts,
                        new ActiveExpiry(this::slots, counts),
                        new CollectionGc(buried -> isAny(each -> each.isMaking(buried)), counts),
                        new WaiterReplyGc(kept),
                        kept)
                : List.of();
        var applied = parts.store().applied(number);
        unapplied = new ApplyQueue(applied);
        flushedOffset = applied.lsn();
        witness(applied.time());
    }

    /// The partition's number in the commit log and in the store.
    public int number() {
        return number;
    }

    /// The slots in which the partition has keys, or may have.
    public SlotRange slots() {
        return ownership.slots().orElse(slots);
    }

    public Ownership ownership() {
        return ownership;
    }

    public WriteBrake brake() {
        return brake;
    }

    public Traffic traffic() {
        return traffic;
    }

    /// Has later writes keep the [OrderIndex] of some keys.
    ///
    /// @param heads true for the heads of these keys; null for none
    public void keepOrderOf(@Nullable Predicate<RowKey> heads) {
        ordered = heads;
    }

    /// The heads of [#keepOrderOf].
    public @Nullable Predicate<RowKey> ordered() {
        return ordered;
    }

    /// Sets the receiver of all writes to keys that the partition owns; null for none.
    public void tap(@Nullable Consumer<WriteSet> receiver) {
        tap = receiver;
    }

    /// Sets the receiver of all records, those about strays included; null for none.
    public void meter(@Nullable Consumer<WriteSet> receiver) {
        meter = receiver;
    }

    public PartitionLog log() {
        return log;
    }

    public Rows rows() {
        return rows;
    }

    public Fetches fetches() {
        return fetches;
    }

    /// The locks of transactions over several partitions; none unless this node leads.
    public LockTable locks() {
        return locks;
    }

    /// This copy's views of recent cuts.
    public CutViews cuts() {
        return cuts;
    }

    /// The numbers of keys in the databases above 0, once a leader knows them.
    public KnownCounts counts() {
        return counts;
    }

    /// False if the partition is known to have no locks.
    boolean mayHaveLocks() {
        return kept.mayHaveRows();
    }

    public List<SweepPlan> sweepPlans() {
        return sweepPlans;
    }

    /// True while a long script keeps the partition for itself: nothing else may be appended.
    public boolean isKept() {
        return isAny(each -> each.keeps(number));
    }

    /// True while a request that runs in pieces keeps a key for itself.
    public boolean isProtected(Key key) {
        return held.test(key);
    }

    private boolean isAny(Predicate<PartitionObserver> test) {
        for (PartitionObserver each : observers) if (test.test(each)) return true;
        return false;
    }

    /// True if this node serves the partition, and no script keeps it.
    public boolean takesWrites() {
        return log.isServing() && !log.isPaused() && !isKept();
    }

    /// Runs a task after the requests that wait now.
    void inNextTurn(Runnable task) {
        env.schedule(0, task);
    }

    // ---- Transactions ----

    /// Begins a run of a request on the newest state, with the rows that were fetched for it. The time of the
    /// run is later than that of every earlier run and of every record in the log.
    public Transaction begin(Fetched fetched) {
        return begin(fetched, LockTable.Access.WRITE, env.wallMillis());
    }

    /// As above, for a run that fewer holds stop.
    ///
    /// @param wallMillis the [node's time][ShardEnv#wallMillis()]
    public Transaction begin(Fetched fetched, LockTable.Access access, long wallMillis) {
        boolean passes = !rules.hold(Rule.REQUEST_AWAITS_HOLDS)
                || access != LockTable.Access.WRITE && !rules.hold(Rule.FREEZE_STOPS_READS) && locks.isFrozen();
        return beginHolding(fetched, nextTime(wallMillis))
                .behind(passes ? null : locks.gate(access))
                .owning(ownership.filter());
    }

    /// As above, for a transaction that holds the rows that it uses. Its scans also find strays.
    public Transaction beginHolding(Fetched fetched) {
        return beginHolding(fetched, nextTime());
    }

    private Transaction beginHolding(Fetched fetched, long time) {
        return new Transaction(rows, fetched, time, rules)
                .noting(keyEvents)
                .sparing(held)
                .upgraded(isUpgraded);
    }

    /// The events of the shard's keys.
    public KeyEvents keyEvents() {
        return keyEvents;
    }

    /// Hands out the hybrid time of a run on the newest state.
    public long nextTime() {
        return nextTime(env.wallMillis());
    }

    private long nextTime(long wallMillis) {
        long checked = checked(wallMillis);
        return rules.hold(Rule.TIME_ABOVE_LOG) ? clock.next(checked) : HybridTime.of(checked, 0);
    }

    /// Begins a run of a read-only request on the state up to an offset.
    ///
    /// @param offset not below the offset that the store contains
    public Transaction beginReading(Fetched fetched, long offset) {
        long time = env.isClockChecked() ? clock.now(env.wallMillis()) : clock.peek(env.wallMillis());
        return beginReading(fetched, offset, time);
    }

    /// As above, at a given hybrid time.
    public Transaction beginReading(Fetched fetched, long offset, long time) {
        return Transaction.reading(rows, fetched, time, offset, rules).owning(ownership.filter());
    }

    /// Waits for the rows that a run has missed: until they are not held any more, or else until they are read.
    ///
    /// @param then as of [Fetches#fetch]
    public void fetch(Fetches.Reader reader, NotResidentException missing, Consumer<@Nullable String> then) {
        if (!isHeld(missing)) {
            fetches.fetch(reader, missing, then);
            return;
        }
        locks.await(reader.awaited(missing.rows()), env.monotonicNanos(), isFree -> then.accept(isFree ? null : HELD));
    }

    /// True if a transaction holds one of the rows that a run has missed.
    public boolean isHeld(NotResidentException missing) {
        for (RowKey row : missing.rows()) if (locks.isHeld(row, true)) return true;
        return false;
    }

    /// A reading of the node's time; 0 while that is unchecked, so that the partition's time stands still.
    private long checked(long wallMillis) {
        return env.isClockChecked() ? wallMillis : 0;
    }

    /// Advances the clock to a time found in the log.
    public void witness(long time) {
        writtenTime = Math.max(writtenTime, time);
        if (!rules.hold(Rule.TIME_ABOVE_LOG)) return;
        if (HybridTime.era(time) > HybridTime.era(clock.latest())) sweepPlans.forEach(SweepPlan::rewound);
        clock.witness(time);
    }

    /// Highest hybrid time found in the log.
    public long writtenTime() {
        return writtenTime;
    }

    /// Highest time of a record of this reign; 0 if there is none. Unlike [#writtenTime], it lasts once the log is
    /// committed.
    public long appendedTime() {
        return appendedTime;
    }

    /// True if the whole log will be synced without a further record.
    public boolean isSyncing() {
        return syncingOffset == rows.newestLsn();
    }

    /// Highest hybrid time found in the log or handed out since.
    public long latestTime() {
        return clock.latest();
    }

    /// The current time, milliseconds since 1970.
    public long nowMillis() {
        return HybridTime.millis(clock.now(checked(env.wallMillis())));
    }

    // ---- Writes ----

    /// Appends a write set of the shard's own, and returns the offset of its last record.
    public long append(WriteSet writeSet, Demand demand) {
        return append(writeSet, demand, null);
    }

    /// As above, for the request of a client.
    public long append(WriteSet writeSet, Demand demand, @Nullable Caller writer) {
        return rules.hold(Rule.TRANSACTION_IS_ONE_RECORD)
                ? appendRecord(writeSet, demand, writer)
                : appendInPieces(writeSet, demand, writer);
    }

    /// Appends a write set that changes nothing for clients, because it is about strays or indexes. No observer hears
    /// of it, and it is committed as any record of the shard's own.
    public long appendQuietly(WriteSet writeSet, Demand demand) {
        long offset = log.append(writeSet, demand);
        witness(writeSet.time());
        appendedTime = Math.max(appendedTime, writeSet.time());
        if (demand.isSynced()) syncingOffset = offset;
        becomeNewest(offset, writeSet);
        return offset;
    }

    private long appendRecord(WriteSet writeSet, Demand demand, @Nullable Caller writer) {
        long offset = appendQuietly(ordered == null ? writeSet : OrderIndex.following(writeSet, ordered), demand);
        if (tap != null) tap.accept(writeSet);
        if (log.hasKeys() && FeedRows.haveEvents(writeSet)) observers.forEach(each -> each.recorded(this, writeSet));
        if (log.hasKeys())
            for (int i = 0; i < observers.size(); i++) observers.get(i).wrote(writeSet, writer);
        return offset;
    }

    /// Appends a record, and starts a write, for each change. Used where the rule that a transaction is one
    /// record is switched off.
    private long appendInPieces(WriteSet writeSet, Demand demand, @Nullable Caller writer) {
        long offset = 0;
        long keyCountChange = writeSet.keyCountChange();
        long expiringCountChange = writeSet.expiringCountChange();
        for (WriteSet.Change change : writeSet.changes()) {
            var piece = new WriteSet(writeSet.time(), keyCountChange, expiringCountChange, List.of(change));
            offset = appendRecord(piece, demand, writer);
            log.startWrite();
            keyCountChange = 0;
            expiringCountChange = 0;
        }
        return offset;
    }

    /// Adds a record of the log to the newest state.
    public void becomeNewest(long offset, WriteSet writeSet) {
        added(offset, writeSet, rows.write(offset, writeSet));
    }

    /// As above, for a record of another leader: see [Rows#follow].
    public void follow(long offset, WriteSet writeSet) {
        added(offset, writeSet, rows.follow(offset, writeSet));
    }

    private void added(long offset, WriteSet writeSet, int repeatedCount) {
        traffic.wrote(feed.add(this, writeSet, repeatedCount));
        boolean concernsSweeps = concernsSweeps(writeSet);
        // The record that brings the first strays also says that there are strays, which the meter must know.
        if (concernsSweeps) ownership.wrote(offset, writeSet, rows.appliedLsn());
        if (meter != null) meter.accept(writeSet);
        if (!concernsSweeps) return;
        for (SweepPlan plan : sweepPlans) plan.wrote(writeSet);
        cuts.wrote(offset, writeSet);
    }

    /// False for most writes, which change only heads and elements, and add their events.
    private static boolean concernsSweeps(WriteSet writeSet) {
        for (WriteSet.Change change : writeSet.changes()) {
            if (!(change instanceof WriteSet.Change.OfRow row)) return true;
            int kind = row.key().kind();
            if (kind != RowKey.HEAD_SPACE
                    && kind != RowKey.ELEMENT_SPACE
                    && kind != RowKey.ORDER_SPACE
                    && !FeedRows.isOne(row.key())) return true;
        }
        return false;
    }

    /// Drops everything above an offset, because this node no longer leads.
    public void cutAfter(long offset) {
        appendedTime = 0;
        syncingOffset = 0;
        feed.cutAfter(this, offset);
        cuts.cutAfter(offset);
        ownership.cutAfter(offset);
        rows.cutAfter(offset);
        sweepPlans.forEach(SweepPlan::lookAnew);
    }

    /// Tells the observers that other nodes may have written this partition's keys.
    public void missedWrites() {
        missedWrites(_ -> true);
    }

    /// As above, for some of the keys.
    public void missedWrites(Predicate<byte[]> keys) {
        observers.forEach(each -> each.missedWrites(number, keys));
    }

    // ---- The store ----

    /// Learns that the store has replaced the rows by others, all of them durable.
    ///
    /// @param applied the mark of the new rows
    public void become(OrderedStore.Applied applied) {
        rows.become(applied);
        fetches.abandon();
        cuts.cutAfter(0);
        ownership.load(applied);
        sweepPlans.forEach(SweepPlan::lookAnew);
        unapplied.goOnFrom(applied);
        flushedOffset = applied.lsn();
        witness(applied.time());
        missedWrites();
    }

    /// Records that the store does not contain yet.
    ApplyQueue unapplied() {
        return unapplied;
    }

    /// Offset up to which the store has flushed this partition.
    public long flushedOffset() {
        return flushedOffset;
    }

    public void flushed(long offset) {
        flushedOffset = offset;
    }
}
