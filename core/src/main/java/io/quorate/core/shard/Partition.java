package io.quorate.core.shard;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Rows;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Demand;
import io.quorate.core.time.HybridClock;
import io.quorate.core.time.HybridTime;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/// A node's copy of a partition: the rows and the clock of a run of slots, above the partition's log.
///
/// A write set is appended to the log, and is part of the newest state from then on. Once it is settled
/// (committed, and synced here) it goes to the store. Once the store has applied it, it leaves the overlay.
final class Partition {
    /// Orders partitions by number.
    static final Comparator<Partition> BY_NUMBER = Comparator.comparingInt(Partition::number);

    private final int number;
    private final SlotRange slots;
    private final ShardEnv env;
    private final PartitionLog log;
    private final Rows rows;
    private final Fetches fetches;
    private final StoreFeed feed;
    private final Watches watches;
    private final KeyWaits keyWaits;
    private final Changes changes;
    private final LongRun longRun;
    private final LongScript longScript;
    private final Predicate<Key> held;
    private final Rules rules;
    private final KeyEvents keyEvents;
    private final HybridClock clock = new HybridClock();
    private final KnownCounts counts = new KnownCounts();
    private final KeptPlan kept = new KeptPlan();
    /// Background deletion of expired keys and of the elements of deleted collections.
    private final List<SweepPlan> sweepPlans;
    /// Records that the store does not contain yet.
    private final ApplyQueue unapplied;
    /// Offset up to which the store has flushed this partition.
    private long flushedOffset;

    /// @param parts shared by all partitions of the shard
    Partition(int number, SlotRange slots, PartitionLog log, ShardParts parts) {
        this.number = number;
        this.slots = slots;
        this.log = log;
        env = parts.env();
        feed = parts.feed();
        watches = parts.watches();
        keyWaits = parts.keyWaits();
        changes = parts.changes();
        longRun = parts.longRun();
        longScript = parts.longScript();
        held = longRun::holds;
        rules = parts.rules();
        keyEvents = parts.keyEvents();
        rows = new Rows(parts.store(), number, parts.memory(), rules);
        fetches = new Fetches(env, parts.store(), number, rows);
        sweepPlans = hasKeys()
                ? List.of(
                        counts,
                        new DeadlinePlan(slots, counts),
                        new BurialPlan(longRun, counts),
                        new OutcomePlan(kept),
                        kept)
                : List.of();
        var applied = parts.store().applied(number);
        unapplied = new ApplyQueue(applied);
        flushedOffset = applied.lsn();
        witness(applied.time());
    }

    /// False without a leader: the rows are cells then, not heads and elements of keys.
    private boolean hasKeys() {
        return !(log instanceof LeaderlessLog);
    }

    /// The partition's number in the commit log and in the store.
    int number() {
        return number;
    }

    SlotRange slots() {
        return slots;
    }

    PartitionLog log() {
        return log;
    }

    Rows rows() {
        return rows;
    }

    Fetches fetches() {
        return fetches;
    }

    /// The numbers of keys in the databases above 0, once a leader knows them.
    KnownCounts counts() {
        return counts;
    }

    /// False if the partition is known to have no locks.
    boolean mayHaveLocks() {
        return kept.mayHaveRows();
    }

    List<SweepPlan> sweepPlans() {
        return sweepPlans;
    }

    /// True while a long script keeps the partition for itself: nothing else may be appended.
    boolean isKept() {
        return longScript.holds(number);
    }

    // ---- Transactions ----

    /// Begins a run of a request on the newest state, with the rows that were fetched for it. The time of the
    /// run is later than that of every earlier run and of every record in the log.
    Transaction begin(Request request) {
        long wallMillis = checkedMillis();
        long time = rules.hold(Rule.TIME_ABOVE_LOG) ? clock.next(wallMillis) : HybridTime.of(wallMillis, 0);
        return new Transaction(rows, fetchedFor(request), time, rules)
                .noting(keyEvents)
                .sparing(held);
    }

    /// Begins a run of a read-only request on the state up to an offset.
    ///
    /// @param offset not below the offset that the store contains
    Transaction beginReading(Request request, long offset) {
        long time = env.isClockChecked() ? clock.now(env.wallMillis()) : clock.peek(env.wallMillis());
        return Transaction.reading(rows, fetchedFor(request), time, offset, rules);
    }

    /// The node's time; 0 while it is unchecked, so that the partition's time stands still.
    private long checkedMillis() {
        return env.isClockChecked() ? env.wallMillis() : 0;
    }

    private static Fetched fetchedFor(Request request) {
        return request.fetched == null ? Fetched.NOTHING : request.fetched;
    }

    /// Advances the clock to a time found in the log.
    void witness(long time) {
        if (!rules.hold(Rule.TIME_ABOVE_LOG)) return;
        if (HybridTime.era(time) > HybridTime.era(clock.latest())) sweepPlans.forEach(SweepPlan::rewound);
        clock.witness(time);
    }

    /// Highest hybrid time found in the log or handed out since.
    long latestTime() {
        return clock.latest();
    }

    /// The current time, milliseconds since 1970.
    long nowMillis() {
        return HybridTime.millis(clock.now(checkedMillis()));
    }

    // ---- Writes ----

    /// Appends the write set of a client's request.
    ///
    /// @return the offset of its last record
    long append(WriteSet writeSet, Demand demand, Connection writer) {
        changes.by(writer);
        try {
            return append(writeSet, demand);
        } finally {
            changes.by(null);
        }
    }

    /// Appends the write set of a request, or of a step of a sweep.
    ///
    /// @return the offset of its last record
    long append(WriteSet writeSet, Demand demand) {
        return rules.hold(Rule.TRANSACTION_IS_ONE_RECORD)
                ? appendRecord(writeSet, demand)
                : appendInPieces(writeSet, demand);
    }

    private long appendRecord(WriteSet writeSet, Demand demand) {
        long offset = log.append(writeSet, demand);
        witness(writeSet.time());
        becomeNewest(offset, writeSet);
        if (rules.hold(Rule.WRITE_BREAKS_WATCH)) watches.wrote(writeSet);
        if (rules.hold(Rule.WRITE_WAKES_WAITS)) keyWaits.wrote(writeSet);
        if (hasKeys()) changes.wrote(writeSet);
        longRun.wrote(writeSet);
        return offset;
    }

    /// Appends a record, and starts a write, for each change. Used where the rule that a transaction is one
    /// record is switched off.
    private long appendInPieces(WriteSet writeSet, Demand demand) {
        long offset = 0;
        long keyCountChange = writeSet.keyCountChange();
        long expiringCountChange = writeSet.expiringCountChange();
        for (WriteSet.Change change : writeSet.changes()) {
            var piece = new WriteSet(writeSet.time(), keyCountChange, expiringCountChange, List.of(change));
            offset = appendRecord(piece, demand);
            log.startWrite();
            keyCountChange = 0;
            expiringCountChange = 0;
        }
        return offset;
    }

    /// Adds a record of the log to the newest state.
    void becomeNewest(long offset, WriteSet writeSet) {
        int repeatedCount = rows.write(offset, writeSet);
        feed.add(this, writeSet, repeatedCount);
        for (SweepPlan plan : sweepPlans) plan.wrote(writeSet);
    }

    /// Drops everything above an offset, because this node no longer leads.
    void cutAfter(long offset) {
        feed.cutAfter(this, offset);
        rows.cutAfter(offset);
        sweepPlans.forEach(SweepPlan::lookAnew);
    }

    /// Breaks all watches on this partition's keys, because other nodes may have written them.
    void breakWatches() {
        watches.breakAll(slots);
    }

    // ---- The store ----

    /// Learns that the store has replaced the rows by others, all of them durable.
    ///
    /// @param applied the mark of the new rows
    void become(OrderedStore.Applied applied) {
        rows.become(applied);
        fetches.abandon();
        sweepPlans.forEach(SweepPlan::lookAnew);
        unapplied.goOnFrom(applied);
        flushedOffset = applied.lsn();
        witness(applied.time());
        watches.breakAll(slots);
    }

    /// Records that the store does not contain yet.
    ApplyQueue unapplied() {
        return unapplied;
    }

    /// Offset up to which the store has flushed this partition.
    long flushedOffset() {
        return flushedOffset;
    }

    void flushed(long offset) {
        flushedOffset = offset;
    }
}
