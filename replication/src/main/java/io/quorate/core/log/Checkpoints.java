package io.quorate.core.log;

import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.Optional;

/// A replica's checkpoints in its journal, and the oldest journal record that is still needed besides them.
final class Checkpoints {
    /// A checkpoint, and the oldest record needed once the checkpoint is synced: the checkpoint itself, or the
    /// first entry above its base.
    private record Mark(long lsn, long neededLsn) {
        /// No checkpoint yet: every record is needed.
        static final Mark NONE = new Mark(0, 1);
    }

    private final Journal journal;
    private final ReplicaLog log;
    private final LossLedger ledger;
    private final Rules rules;

    /// The newest recorded checkpoint.
    private Mark newest = Mark.NONE;
    /// The newest checkpoint known to be synced.
    private Mark synced = Mark.NONE;

    Checkpoints(Journal journal, ReplicaLog log, LossLedger ledger, Rules rules) {
        this.journal = journal;
        this.log = log;
        this.ledger = ledger;
        this.rules = rules;
    }

    /// LSN of the newest checkpoint; 0 if there is none.
    long lsn() {
        return newest.lsn();
    }

    void record(long promised, Optional<ProcessId> promisedTo) {
        look();
        boolean hasPromise = rules.hold(Rule.PROMISE_OUTLIVES_SEGMENT);
        var checkpoint = new JournalRecord.Checkpoint(
                hasPromise ? promised : 0,
                hasPromise ? promisedTo : Optional.empty(),
                log.flushed(),
                log.end(),
                log.history(),
                log.sets(),
                log.committed(),
                ledger.losses());
        mark(journal.record(checkpoint, true));
    }

    void recover(long lsn) {
        mark(lsn);
    }

    private void mark(long lsn) {
        boolean keepsTail = rules.hold(Rule.TAIL_KEEPS_SEGMENT);
        newest = new Mark(lsn, keepsTail ? log.lsnAbove(log.flushed().offset(), lsn) : lsn);
    }

    private void look() {
        if (newest.lsn() <= journal.syncedLsn()) synced = newest;
    }

    /// LSN of the oldest record needed to restore the replica after a restart.
    long oldestNeededLsn() {
        look();
        return synced.neededLsn();
    }
}
