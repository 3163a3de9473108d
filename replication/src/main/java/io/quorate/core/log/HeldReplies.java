package io.quorate.core.log;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Replies of a leader that may not leave yet.
///
/// The entries that a command has read must be held by a majority, and the entry that it has written by the replicas
/// that the table's `ack` names. If a command has written nothing, a majority must confirm that this leader still
/// leads, or its lease must prove that where the table allows it. Under `ack=leader` the leader alone suffices for all
/// of this: that is the risk taken.
///
/// Each reply waits for one condition at a time, in a queue with the others that wait for the same kind of condition.
/// So a step of the log checks each kind once, not each reply. The number of replies is bounded by the connections:
/// each has only so many unanswered requests.
///
/// @param <R> a reply and its destination
public final class HeldReplies<R extends HeldReply> {
    /// Kinds of conditions: an offset that is held, or a round that is confirmed.
    enum Awaited {
        LEADER_WRITTEN,
        LEADER_SYNCED,
        MAJORITY_WRITTEN,
        MAJORITY_SYNCED,
        ALL_WRITTEN,
        ALL_SYNCED,
        CONFIRMED;

        static final List<Awaited> VALUES = List.of(values());

        static Awaited of(Ack ack, boolean isSynced) {
            return switch (ack) {
                case LEADER -> isSynced ? LEADER_SYNCED : LEADER_WRITTEN;
                case MAJORITY -> isSynced ? MAJORITY_SYNCED : MAJORITY_WRITTEN;
                case ALL -> isSynced ? ALL_SYNCED : ALL_WRITTEN;
            };
        }

        long reached(Reign reign) {
            return switch (this) {
                case LEADER_WRITTEN -> reign.held(Ack.LEADER, false);
                case LEADER_SYNCED -> reign.held(Ack.LEADER, true);
                case MAJORITY_WRITTEN -> reign.held(Ack.MAJORITY, false);
                case MAJORITY_SYNCED -> reign.held(Ack.MAJORITY, true);
                case ALL_WRITTEN -> reign.held(Ack.ALL, false);
                case ALL_SYNCED -> reign.held(Ack.ALL, true);
                case CONFIRMED -> reign.confirmedRound();
            };
        }
    }

    private final Replica replica;
    private final Rules rules;
    private final Consumer<R> leave;
    private final Map<Awaited, HeldQueue<R>> waiting = new EnumMap<>(Awaited.class);

    /// A bit for each kind whose queue may hold replies. A step of the log then reads no other queue.
    private int usedKinds;

    private long lastNumber;

    /// @param leave receives each reply when it may leave
    public HeldReplies(Replica replica, Rules rules, Consumer<R> leave) {
        this.replica = replica;
        this.rules = rules;
        this.leave = leave;
    }

    /// Holds the reply to a command that was just executed until its conditions are met; it leaves at the next
    /// [#release()] at the earliest.
    ///
    /// @param seen newest entry that the command has read; may be 0 if that is committed
    /// @param done entry that the command has written; 0 if it has written nothing
    /// @param mayWrite whether the command is a write, such as a conditional write that may have failed
    /// @throws IllegalStateException if the replica does not lead
    public void hold(R reply, Demand demand, long seen, long done, boolean mayWrite) {
        Reign reign = replica.reign();
        if (reign == null) throw new IllegalStateException("cannot hold a reply: this replica does not lead");
        boolean isSynced = demand.isSynced() && rules.hold(Rule.STRONG_REPLY_IS_SYNCED);
        reply.number = ++lastNumber;
        reply.done = done;
        if (seen > replica.log().committed() && rules.hold(Rule.REPLY_SAW_HELD)) {
            Ack by = demand.ack() == Ack.LEADER ? Ack.LEADER : Ack.MAJORITY;
            reply.await(Awaited.of(by, isSynced), seen);
        }
        if (done > 0 && rules.hold(Rule.REPLY_AFTER_ACK)) {
            reply.await(Awaited.of(demand.ack(), isSynced), done);
        }
        if (done == 0 && isConfirmed(demand, mayWrite) && !(demand.mayLease() && reign.isLeased())) {
            reply.await(Awaited.CONFIRMED, reign.roundForRead());
        }
        // A reply without conditions still waits for the next release: no reply leaves from inside `hold`.
        add(reply);
    }

    /// True if the reply to a command that was just executed and has written nothing need not be held: it has no
    /// condition, and no lease is due for renewal.
    public boolean isFree(Demand demand, long seen, boolean mayWrite) {
        Reign reign = replica.reign();
        return reign != null
                && seen <= replica.log().committed()
                && (!isConfirmed(demand, mayWrite) || reign.isAlone() || demand.mayLease() && reign.hasFreshLease());
    }

    private boolean isConfirmed(Demand demand, boolean mayWrite) {
        if (demand.ack() == Ack.LEADER) return false;
        return mayWrite ? rules.hold(Rule.FAILED_WRITE_IS_CONFIRMED) : demand.isLinearizable();
    }

    @SuppressWarnings("EnumOrdinal") // the place in Awaited#VALUES
    private void add(R reply) {
        usedKinds |= 1 << reply.awaited.ordinal();
        waiting.computeIfAbsent(reply.awaited, _ -> new HeldQueue<>()).add(reply);
    }

    /// True if no reply is held.
    public boolean isEmpty() {
        if (usedKinds == 0) return true;
        for (HeldQueue<R> queue : waiting.values()) if (!queue.isEmpty()) return false;
        return true;
    }

    /// Sends the replies whose conditions are met. To be called after [Replica.Listener#reached()], and after a
    /// turn in which a reply was held.
    public void release() {
        for (int kind = 0; usedKinds >>> kind != 0; kind++) {
            if ((usedKinds & 1 << kind) == 0) continue;
            Awaited what = Awaited.VALUES.get(kind);
            HeldQueue<R> queue = Objects.requireNonNull(waiting.get(what));
            Reign reign = replica.reign();
            if (reign == null || queue.isEmpty()) continue;
            long reached = what.reached(reign);
            for (R first; (first = queue.poll(reached)) != null; ) goOn(first, reign);
            if (queue.isEmpty()) usedKinds &= ~(1 << kind);
        }
    }

    private void goOn(R reply, Reign reign) {
        while (reply.advance()) {
            if (reply.until > reply.awaited.reached(reign)) {
                add(reply);
                return;
            }
        }
        if (reply.done > 0) replica.acknowledged(reply.done);
        leave.accept(reply);
    }

    /// Drops all held replies, because the reign is over.
    ///
    /// @return the dropped replies, in the order in which they were held
    public List<R> drop() {
        return drop(_ -> true);
    }

    /// Drops the held replies that match.
    ///
    /// @return the dropped replies, in the order in which they were held
    public List<R> drop(Predicate<R> which) {
        List<R> dropped = new ArrayList<>();
        for (HeldQueue<R> queue : waiting.values()) queue.moveTo(dropped, which);
        dropped.sort(Comparator.comparingLong(held -> held.number));
        return dropped;
    }
}
