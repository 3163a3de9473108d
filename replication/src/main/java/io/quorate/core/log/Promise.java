package io.quorate.core.log;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A replica's promise to refuse every epoch older than the promised one.
///
/// The promise takes effect at once. The process that asked for it is told once the promise, and everything before it
/// in the journal, is synced. A promise outlives its replica.
final class Promise {
    private final int partition;
    private final Confirmations confirmations;
    private final Journal journal;
    private final Rules rules;

    private long epoch;
    /// The process that the epoch was promised to; empty if the replica learned otherwise that the epoch has begun.
    private Optional<ProcessId> to = Optional.empty();
    /// LSN of the promise's record.
    private long lsn;
    /// The process to tell once the promise is synced; null if none waits.
    private @Nullable ProcessId asker;

    Promise(int partition, Confirmations confirmations, Journal journal, Rules rules) {
        this.partition = partition;
        this.confirmations = confirmations;
        this.journal = journal;
        this.rules = rules;
    }

    /// The newest promised epoch; 0 if there is none.
    long epoch() {
        return epoch;
    }

    Optional<ProcessId> to() {
        return to;
    }

    void recover(long recorded, Optional<ProcessId> recordedTo, long recordLsn) {
        epoch = recorded;
        to = recordedTo;
        lsn = recordLsn;
        confirmations.recovered(partition, recorded);
    }

    /// True if a newer epoch may be promised now; false while a lease is in force.
    ///
    /// @param node leader of the newer epoch, or a candidate for it
    boolean mayBeGiven(NodeId node) {
        return confirmations.mayPromise(partition, node);
    }

    /// Learns that the leader of the promised epoch has given up its leases.
    void leaseGivenUp(NodeId leader) {
        confirmations.givenUp(partition, leader);
    }

    /// Promises a newer epoch: from now on older ones are refused.
    void give(long newer, Optional<ProcessId> process) {
        epoch = newer;
        to = process;
        confirmations.promised(partition, newer);
        lsn = journal.record(new JournalRecord.Promise(newer, process), true);
        asker = null;
    }

    /// True if the promise denies this candidate a vote for the same epoch. Where several processes may stand for
    /// an epoch, a promise is a vote: given once, to one process. A replica that learned of the epoch from its
    /// leader has no vote left, since that leader has won.
    boolean isVoteAgainst(ProcessId candidate) {
        if (!rules.hold(Rule.VOTE_IS_GIVEN_ONCE)) return false;
        return rules.hold(Rule.VOTE_NAMES_PROCESS)
                ? !to.equals(Optional.of(candidate))
                : !to.map(ProcessId::node).equals(Optional.of(candidate.node()));
    }

    /// True if a loss of power would spare the promise, and the log as it was when the promise was given.
    boolean isCounted() {
        return journal.syncedLsn() >= lsn || !rules.hold(Rule.PROMISE_IS_SYNCED);
    }

    /// Notes the process that takes the epoch over and waits for the promise.
    void askedBy(ProcessId leader) {
        asker = leader;
    }

    /// The process to tell now. Returned once, when the promise counts.
    Optional<ProcessId> toTell() {
        ProcessId waiting = asker;
        if (waiting == null || !isCounted()) return Optional.empty();
        asker = null;
        return Optional.of(waiting);
    }

    /// Removes the promise: shows what goes wrong without [Rule#REMOVED_KEEPS_PROMISE].
    void forget() {
        epoch = 0;
        to = Optional.empty();
        confirmations.promised(partition, 0);
    }

    @Override
    public String toString() {
        return "promised " + epoch + "+" + Math.max(0, lsn - journal.syncedLsn()) + " to " + to
                + (asker == null ? "" : " to tell " + asker);
    }
}
