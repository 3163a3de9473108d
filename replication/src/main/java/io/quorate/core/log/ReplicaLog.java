package io.quorate.core.log;

import io.quorate.core.rule.Invariant;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A replica's copy of the log: its entries, and how far they are written, synced and committed.
///
/// Invariant: `base <= flushed <= committed <= end`, `synced <= written <= end`. Entries above `base` are held in
/// memory.
public final class ReplicaLog {
    private final Journal journal;
    private final Rules rules;
    private final LossLedger ledger;
    /// Entries above `base`, without gaps.
    private final KeptEntries kept = new KeptEntries();

    /// The last entry that is no longer held in memory.
    private Position base = Position.START;
    /// Offset up to which the state above survives a loss of power without the journal.
    private long flushed;
    private EpochHistory history = EpochHistory.EMPTY;
    private ReplicaSets sets = ReplicaSets.NONE;
    private long written;
    private long synced;
    private long committed;
    /// How often the log was dropped.
    private long dropCount;
    /// During recovery: whether the journal begins in the middle of the log, and no checkpoint has named its base
    /// yet.
    private boolean isAdrift;

    ReplicaLog(Journal journal, LossLedger ledger, Rules rules) {
        this.journal = journal;
        this.ledger = ledger;
        this.rules = rules;
    }

    /// End of the log: the position of its last entry.
    public Position end() {
        Position last = kept.last();
        return last == null ? base : last;
    }

    /// The last entry that is not held in memory any more.
    public Position base() {
        return base;
    }

    /// The first offset of each epoch in the log.
    public EpochHistory history() {
        return history;
    }

    /// Describes a state that contains the log up to an entry.
    ///
    /// @param offset offset of [#base()] or of a later entry
    /// @param time the partition's hybrid time at that entry
    public Coverage coverage(long offset, long time) {
        return new Coverage(positionAt(offset), history.cutAfter(offset), sets.cutAfter(offset), time);
    }

    /// How often this process has dropped the log, and the state above it.
    public long dropCount() {
        return dropCount;
    }

    /// The replica sets that the log names; none where the control plane decides on them.
    public ReplicaSets sets() {
        return sets;
    }

    /// Highest offset that this replica knows to be committed.
    public long committed() {
        return committed;
    }

    /// Highest offset that was handed to the operating system.
    public long written() {
        return written;
    }

    /// Highest offset that survives a loss of power.
    public long synced() {
        return synced;
    }

    /// See [Journal#isOverrun()].
    boolean isOverrun() {
        return journal.isOverrun();
    }

    /// The position of the entry at an offset.
    ///
    /// @param offset offset of [#base()] or of a later entry
    public Position positionAt(long offset) {
        return offset == base.offset() ? base : kept.position(indexOf(offset));
    }

    /// True if the log contains an entry, be it in memory or released.
    public boolean has(Position position) {
        return position.offset() <= end().offset() && history.epochAt(position.offset()) == position.epoch();
    }

    /// True once it is settled for good whether the partition's log has an entry: its offset is committed, or an
    /// entry of a later epoch is, behind which there is no place for it.
    public boolean isDecided(Position position) {
        return position.offset() <= committed || position.epoch() < history.epochAt(committed);
    }

    /// The entry at an offset.
    ///
    /// @throws ReplicaDamage if it is no longer in memory
    public Entry entry(long offset) {
        return kept.entry(indexOf(offset));
    }

    /// Entries from an offset on, as many as fit.
    ///
    /// @param bytesMax most payload bytes; the first entry is returned whatever its size
    public List<Entry> from(long offset, long bytesMax) {
        List<Entry> entries = new ArrayList<>();
        long bytes = 0;
        for (long at = offset; at <= end().offset(); at++) {
            Entry entry = entry(at);
            bytes += entry.payload().length;
            if (bytes > bytesMax && !entries.isEmpty()) break;
            entries.add(entry);
        }
        return entries;
    }

    /// The payload bytes of the entries behind one offset and up to another.
    ///
    /// @param enough the count ends once it has reached so many
    public long bytesBetween(long after, long last, long enough) {
        long bytes = 0;
        for (long at = after + 1; at <= last && bytes < enough; at++) bytes += kept.payloadBytes(indexOf(at));
        return bytes;
    }

    /// Appends an entry.
    ///
    /// @param isUrgent whether its reply waits for the sync
    void append(Entry entry, boolean isUrgent) {
        if (entry.offset() != end().offset() + 1) {
            throw new IllegalStateException("L5: entry " + entry.position() + " after " + end());
        }
        keep(entry, journal.record(new JournalRecord.Appended(entry, committed), isUrgent));
    }

    private void keep(Entry entry, long lsn) {
        kept.add(entry, lsn);
        kept.packUpTo(committed);
        history = history.with(entry.position());
        if (entry.kind() == Entry.Kind.REPLICA_SET) sets = sets.with(entry);
    }

    /// To be called after each input of the replica.
    void checkInvariants() {
        long end = end().offset();
        Invariant.check("L5: base <= flushed", base.offset() <= flushed);
        Invariant.check("L2: flushed <= committed", flushed <= committed);
        Invariant.check("L2: committed <= end", committed <= end);
        Invariant.check("L2: synced <= written", synced <= written);
        Invariant.check("L2: written <= end", written <= end);
    }

    // ---- Truncation ----

    /// The last entry that the state above holds without the journal, even after a loss of power.
    Position flushed() {
        return positionAt(flushed);
    }

    /// Releases entries that the durable state contains, except for those that slow followers may need.
    ///
    /// @param applied last entry in the durable state
    /// @param recentLsn entries recorded after this LSN are kept
    /// @param viewOffset last entry of a snapshot that is being sent, whose receiver needs the entries behind it;
    ///     [Long#MAX_VALUE] if there is none
    /// @param viewBytesMax most payload bytes that are kept for that receiver
    void release(Position applied, long recentLsn, long viewOffset, long viewBytesMax) {
        // The state may belong to a log that was dropped since.
        if (applied.offset() < flushed || !has(applied)) return;
        flushed = applied.offset();
        truncate(recentLsn, viewOffset, viewBytesMax);
    }

    private void truncate(long recentLsn, long viewOffset, long viewBytesMax) {
        long bytes = 0;
        long offset = flushed;
        while (offset > base.offset()) {
            bytes += kept.payloadBytes(indexOf(offset));
            boolean isBehindView = offset > viewOffset && bytes <= viewBytesMax;
            if (kept.lsn(indexOf(offset)) <= recentLsn && !isBehindView) break;
            offset--;
        }
        releaseUpTo(positionAt(offset));
        sets = sets.truncated(flushed);
    }

    private void releaseUpTo(Position newBase) {
        kept.removeUpTo(newBase.offset());
        base = newBase;
        history = history.truncated(base.offset());
    }

    /// LSN of the first entry above an offset; `next` if there is none.
    long lsnAbove(long offset, long next) {
        return offset < end().offset() ? kept.lsn(indexOf(offset + 1)) : next;
    }

    /// Continues from a durable state that replaces the log up to an entry. If the log has that entry, later ones
    /// stay. Otherwise everything behind the last common entry is cut.
    ///
    /// @return highest offset up to which the log is unchanged
    long goOnFrom(Coverage coverage) {
        Position last = coverage.last();
        boolean isTailKept = has(last) || !rules.hold(Rule.TAIL_FITS_SNAPSHOT) && last.offset() <= end().offset();
        long common = isTailKept
                ? end().offset()
                : Math.max(
                        committed,
                        history.commonWith(end(), coverage.history(), last).offset());
        loseAbove(common);
        if (isTailKept) {
            if (last.offset() > base.offset()) releaseUpTo(last);
            written = Math.max(written, last.offset());
            synced = Math.max(synced, last.offset());
        } else {
            kept.clear();
            base = last;
            history = rules.hold(Rule.SNAPSHOT_CARRIES_HISTORY) ? coverage.history() : EpochHistory.EMPTY;
            sets = rules.hold(Rule.SNAPSHOT_CARRIES_SETS) ? coverage.sets() : ReplicaSets.NONE;
            written = last.offset();
            synced = last.offset();
        }
        flushed = Math.max(base.offset(), last.offset());
        committed = Math.max(committed, last.offset());
        return common;
    }

    /// Drops the whole log. Entries whose replies may have left are listed in the ledger first.
    void drop() {
        loseAbove(committed);
        dropCount++;
        kept.clear();
        base = Position.START;
        history = EpochHistory.EMPTY;
        sets = ReplicaSets.NONE;
        flushed = 0;
        written = 0;
        synced = 0;
        committed = 0;
    }

    /// Cuts the entries above an offset, to make room for those of another leader. Entries whose replies may have
    /// left are listed in the ledger first.
    ///
    /// @throws ReplicaDamage if committed entries would be cut
    void cutAfter(long offset) {
        if (offset < committed && rules.hold(Rule.COMMITTED_IS_NOT_CUT)) {
            throw new ReplicaDamage(
                    "asked to cut its log after " + offset + ", but committed it up to " + committed, true);
        }
        loseAbove(offset);
        journal.record(new JournalRecord.Cut(offset), true);
        forgetAfter(offset);
        written = Math.min(written, offset);
        if (rules.hold(Rule.CUT_LOWERS_SYNCED)) synced = Math.min(synced, offset);
    }

    private void loseAbove(long offset) {
        long count = 0;
        for (long at = offset + 1; at <= end().offset(); at++) if (entry(at).isEarly()) count++;
        for (long at = offset + 1; count > 0; at++) {
            Entry entry = entry(at);
            if (!entry.isEarly()) continue;
            if (count-- > LossLedger.LOSSES_MAX) ledger.lose(entry.position());
            else ledger.lose(entry.position(), entry.payload());
        }
    }

    private void forgetAfter(long offset) {
        kept.removeAbove(offset);
        history = history.cutAfter(offset);
        if (rules.hold(Rule.CUT_SET_GIVES_WAY)) sets = sets.cutAfter(offset);
    }

    /// Raises the commit offset. Settles losses that the ledger lists as open.
    ///
    /// @return false if the log was committed that far before
    boolean commit(long offset) {
        if (offset <= committed) return false;
        committed = offset;
        ledger.committed(this);
        return true;
    }

    /// Learns that the journal has written or synced more.
    ///
    /// @return whether a reply may have waited for it: more entries of this log are synced, or more early entries
    ///     written
    boolean progressed() {
        long writtenBefore = Math.min(written, end().offset());
        long syncedBefore = synced;
        written = reached(writtenBefore, journal.writtenLsn());
        synced = reached(synced, journal.syncedLsn());
        if (synced != syncedBefore) return true;
        for (long offset = Math.max(writtenBefore, base.offset()) + 1; offset <= written; offset++) {
            if (entry(offset).isEarly()) return true;
        }
        return false;
    }

    private long reached(long from, long lsn) {
        long offset = Math.max(from, base.offset());
        while (offset < end().offset() && kept.lsn(indexOf(offset + 1)) <= lsn) offset++;
        return offset;
    }

    private int indexOf(long offset) {
        if (offset <= base.offset()) {
            throw new ReplicaDamage("L5: entry " + offset + " was released: the log continues from " + base);
        }
        return (int) (offset - base.offset() - 1);
    }

    // ---- Recovery ----

    /// Restores the log from its journal, record by record.
    void recover(JournalRecord record, long lsn) {
        switch (record) {
            case JournalRecord.Appended(Entry entry, long committedThen) -> {
                if (entry.offset() != end().offset() + 1) {
                    if (kept.isEmpty() && end().epoch() == 0) driftTo(entry.offset() - 1);
                    else
                        throw new ReplicaDamage(
                                "entry " + entry.position() + " follows " + end() + " in the commit log");
                }
                committed = Math.max(committed, committedThen);
                keep(entry, lsn);
            }
            case JournalRecord.Cut(long after) -> {
                forgetAfter(after);
                if (isAdrift && after < base.offset()) driftTo(after);
            }
            // A loss is recorded before the cut, so the entry is still there.
            case JournalRecord.Lost(Position entry, boolean isKnown) ->
                ledger.recover(entry, isKnown, payloadAt(entry));
            case JournalRecord.Checkpoint checkpoint -> recover(checkpoint);
            case JournalRecord.Promise _ -> {}
        }
    }

    private Optional<byte[]> payloadAt(Position position) {
        boolean isKept = position.offset() > base.offset()
                && position.offset() <= end().offset()
                && entry(position.offset()).position().equals(position);
        return isKept ? Optional.of(entry(position.offset()).payload()) : Optional.empty();
    }

    /// Earlier records were recycled. Until a checkpoint names the last of their entries, only its offset is known.
    private void driftTo(long offset) {
        isAdrift = offset > 0;
        base = new Position(0, offset);
    }

    /// Continues from a checkpoint. If the records of some entries above its base were recycled too, a later
    /// checkpoint must follow that does not need them.
    private void recover(JournalRecord.Checkpoint checkpoint) {
        Position newBase = checkpoint.base();
        Position newEnd = checkpoint.end();
        kept.removeUpTo(newBase.offset());
        kept.removeAbove(newEnd.offset());
        long first = kept.isEmpty() ? newEnd.offset() + 1 : kept.position(0).offset();
        history = checkpoint.history();
        sets = checkpoint.sets();
        isAdrift = first != newBase.offset() + 1;
        base = isAdrift ? new Position(history.epochAt(first - 1), first - 1) : newBase;
        if (!end().equals(newEnd)) {
            throw new ReplicaDamage("L2: the checkpoint's log ends at " + newEnd + ", but its entries end at " + end());
        }
        flushed = base.offset();
        committed = checkpoint.committed();
        ledger.recover(checkpoint.losses());
    }

    /// Ends the recovery.
    ///
    /// @param applied the part of the log that the state contains
    void recovered(Coverage applied) {
        if (isAdrift) {
            throw new ReplicaDamage("L5: the commit log begins after entry " + base.offset()
                    + ", and no checkpoint replaces the missing ones");
        }
        if (applied.last().offset() < base.offset()) {
            throw new ReplicaDamage("L5: the state ends at " + applied.last() + ", but the log continues from " + base);
        }
        progressed();
    }

    /// Shows each LSN by its distance from the synced one: nothing else about it affects behaviour.
    @Override
    public String toString() {
        var text = new StringBuilder("log [");
        for (int i = 0; i < kept.size(); i++) {
            text.append(kept.entry(i));
            long unsynced = kept.lsn(i) - journal.syncedLsn();
            if (unsynced > 0) text.append('+').append(unsynced);
            text.append(' ');
        }
        return text.append("] after ")
                .append(base)
                .append(" flushed ")
                .append(flushed)
                .append(isAdrift ? " adrift" : "")
                .append(" epochs ")
                .append(history)
                .append(sets.newest().isEmpty() ? "" : " sets " + sets)
                .append(" written ")
                .append(written)
                .append(" synced ")
                .append(synced)
                .append(" committed ")
                .append(committed)
                .toString();
    }
}
