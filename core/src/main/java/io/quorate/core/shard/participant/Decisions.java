package io.quorate.core.shard.participant;

import io.quorate.core.commitlog.Room;
import io.quorate.core.identity.Lineage;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.hold.Hold;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.TransactionRows;
import io.quorate.core.store.WriteSet;
import io.quorate.core.table.Ack;
import io.quorate.core.txn.Decision;
import io.quorate.core.txn.TxnId;
import io.quorate.core.txn.TxnMessage;
import io.quorate.core.txn.TxnMessage.Header;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/// The decisions of a home. Each stays until all its intents are gone. The coordinator sees to that; if it is silent,
/// the home does.
final class Decisions {
    /// Time after which the home has the participants finish, and between its repetitions.
    private static final long FINISH_NANOS = 500_000_000;
    /// Time without a new decision after which the rows of forgotten ones are deleted. Until then new ones replace
    /// them.
    private static final long TIDY_NANOS = 1_000_000_000;

    /// A decision that some participants may not know.
    static final class Open {
        final TxnId id;
        final RowKey row;
        /// Has no locks. It keeps the table's placement from being dropped.
        final Hold hold;
        final long offset;
        final SortedSet<Integer> unfinished;
        final long sinceNanos;
        private long toldNanos;

        private Open(Decision decision, RowKey row, Hold hold, long offset, long nowNanos) {
            id = decision.id();
            this.row = row;
            this.hold = hold;
            this.offset = offset;
            unfinished = new TreeSet<>(decision.participants());
            sinceNanos = nowNanos;
            toldNanos = nowNanos;
        }
    }

    private final Leadership leader;
    private final Slots slots = new Slots(TransactionRows.DECISION);
    private final Map<TxnId, Open> open = new LinkedHashMap<>();
    /// The rows of forgotten decisions. A later leader that finds one repeats its finish, without an effect.
    private final SortedSet<RowKey> stale = new TreeSet<>();

    private long addedNanos;

    Decisions(Leadership leader) {
        this.leader = leader;
    }

    Collection<Open> all() {
        return open.values();
    }

    /// The change that writes a new decision.
    WriteSet.Change.Put rowOf(Decision decision) {
        return new WriteSet.Change.Put(slots.next(), decision.encoded());
    }

    /// Takes a decision that is in the log up to an offset.
    void add(Decision decision, RowKey row, Hold hold, long offset) {
        slots.use(row);
        stale.remove(row);
        addedNanos = leader.nowNanos();
        open.put(decision.id(), new Open(decision, row, hold, offset, addedNanos));
    }

    /// Answers a question for the outcome.
    ///
    /// @param mayDecide whether the attempt still has a grant here
    void ask(TxnMessage.Ask ask, boolean mayDecide) {
        Header header = ask.header();
        Open decided = open.get(header.id());
        if (decided != null) {
            if (header.step() > 0)
                leader.whenCommitted(decided.offset, Ack.MAJORITY, leader.answering(header, TxnMessage.Why.UNKNOWN));
            else finish(decided, List.of(ask.participant()));
        } else if (!mayDecide || !leader.holds(Rule.ABORT_ENDS_ATTEMPT)) {
            if (!leader.holds(Rule.ABORT_IS_CONFIRMED)) tellUndecided(ask);
            else
                leader.whenConfirmed(held -> {
                    if (held != null) tellUndecided(ask);
                });
        }
    }

    /// Only a participant learns that the attempt is aborted: its intent shows that no decision was forgotten.
    private void tellUndecided(TxnMessage.Ask ask) {
        Header to = Header.of(ask.header().id(), ask.participant());
        if (ask.header().step() > 0) leader.answer(new TxnMessage.Refused(ask.header(), TxnMessage.Why.UNDECIDED, ""));
        else if (Lineage.endsBetween(ask.homeEpoch(), leader.epoch)) leader.network.send(new TxnMessage.Doubt(to));
        else leader.network.send(new TxnMessage.Abort(to));
    }

    private void finish(Open decided, List<Integer> participants) {
        leader.whenCommitted(decided.offset, Ack.MAJORITY, held -> {
            if (held == null) return;
            for (int each : participants) {
                leader.network.send(
                        new TxnMessage.Finish(Header.of(decided.id, each), leader.partition.number(), Ack.MAJORITY));
            }
        });
    }

    void finished(TxnId id, int participant) {
        Open decided = open.get(id);
        if (decided != null && decided.unfinished.remove(participant) && decided.unfinished.isEmpty()) forget(id);
    }

    void forget(TxnId id) {
        Open decided = open.remove(id);
        if (decided == null) return;
        slots.free(decided.row);
        stale.add(decided.row);
        leader.locks().close(decided.hold, () -> {});
    }

    /// Called while the leader serves.
    void tick(long nowNanos) {
        for (Open decided : open.isEmpty() ? List.<Open>of() : List.copyOf(open.values())) {
            if (nowNanos - decided.toldNanos < FINISH_NANOS) continue;
            decided.toldNanos = nowNanos;
            decided.unfinished.removeIf(leader.shard.partitions()::hasEnded);
            if (decided.unfinished.isEmpty() || !leader.holds(Rule.DECISION_STAYS)) forget(decided.id);
            else finish(decided, List.copyOf(decided.unfinished));
        }
        if (!stale.isEmpty() && nowNanos - addedNanos > TIDY_NANOS && !leader.partition.isKept()) tidy();
    }

    private void tidy() {
        List<WriteSet.Change> deletions =
                stale.stream().<WriteSet.Change>map(WriteSet.Change.Delete::new).toList();
        var record = new WriteSet(leader.partition.latestTime(), 0, 0, deletions);
        if (leader.shard.backpressure().room(record) != Room.READY) return;
        leader.append(record);
        stale.clear();
    }
}
