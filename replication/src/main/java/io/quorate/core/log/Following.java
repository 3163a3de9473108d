package io.quorate.core.log;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.List;

/// Makes this replica's log match that of another replica: appends its entries, cuts what differs, and limits how much
/// of the log is acknowledged.
final class Following {
    private final ReplicaLog log;
    private final Replica.Listener listener;
    private final Rules rules;

    /// Current life of the log, named in every answer.
    private LogLife life;
    /// Offset up to which the log is known to match that of the promised epoch's leader; 0 after a promise and
    /// after a start. Invariant: `matched <= log.end().offset()`.
    private long matched;
    /// End of the log at the start of this process. A restart may lose the commit offset, and the leader not know.
    private long recoveredEnd;

    /// True if an answer to the leader is due.
    private boolean isAnswerDue;
    /// The offset that was acknowledged as written in the last answer.
    private long answeredOffset;
    /// True if the last answer has left entries out, because the log was overrun.
    private boolean isHoldingBack;
    /// Number of appends and snapshot offers received.
    private long heardCount;

    /// @param start start number of this process
    Following(long start, ReplicaLog log, Replica.Listener listener, Rules rules) {
        life = new LogLife(start, 0);
        this.log = log;
        this.listener = listener;
        this.rules = rules;
    }

    /// Learns that the log is restored from the journal.
    void recovered() {
        recoveredEnd = log.end().offset();
    }

    /// True until the recovered entries are known to be committed. A late append does not show that the leader knows of
    /// the restart.
    boolean awaitsCommit() {
        return log.committed() < Math.min(recoveredEnd, log.end().offset());
    }

    /// Begins a new epoch: how far the log matches that of the new leader is unknown.
    void beginAnew() {
        matched = 0;
        isHoldingBack = false;
    }

    /// Begins a new life of the log, after the old one was dropped.
    void end() {
        life = new LogLife(life.start(), life.dropCount() + 1);
        matched = 0;
        isAnswerDue = false;
        isHoldingBack = false;
    }

    /// Counts an append or a snapshot offer.
    void heard() {
        heardCount++;
    }

    long heardCount() {
        return heardCount;
    }

    /// True if the log is known to match that of the promised epoch's leader up to some entry.
    boolean hasBegun() {
        return matched > 0;
    }

    /// Appends entries from the leader of the promised epoch.
    ///
    /// @return false if the log lacks the entry before them
    boolean append(Message.Append append) {
        if (!adopt(append.previous(), append.entries())) return false;
        matched =
                Math.max(matched, append.previous().offset() + append.entries().size());
        // Entries that are not synced yet are acknowledged once they are; no reply waits for an earlier answer.
        if (append.entries().isEmpty() || matched <= log.synced()) isAnswerDue = true;
        return true;
    }

    /// The highest offset that may be committed here.
    ///
    /// @param offset the leader's commit offset
    long committable(long offset) {
        return Math.min(
                offset,
                rules.hold(Rule.APPLY_ONLY_WHAT_IS_MATCHED)
                        ? matched
                        : log.end().offset());
    }

    /// Learns of the leader's commit offset.
    void commit(long offset) {
        long committed = committable(offset);
        if (log.commit(committed)) listener.committed(committed);
    }

    /// Appends entries behind `previous`. Cuts the log only at an entry of another epoch at the same offset; a late
    /// or repeated message never cuts.
    ///
    /// @return false if the log lacks `previous`
    boolean adopt(Position previous, List<Entry> entries) {
        if (!log.has(previous)) return false;
        for (Entry entry : entries) {
            if (entry.offset() <= log.end().offset()) {
                if (log.has(entry.position()) || !rules.hold(Rule.DIVERGING_TAIL_IS_CUT)) continue;
                cutAfter(entry.offset() - 1);
            }
            // The reply to an early entry does not wait for this sync; the next sync covers the entry.
            log.append(entry, !entry.isEarly());
            listener.appended(entry);
        }
        long last = previous.offset() + entries.size();
        boolean isLate = !entries.isEmpty() && last < log.end().offset();
        if (isLate && !rules.hold(Rule.LATE_APPEND_CUTS_NOTHING)) cutAfter(last);
        return true;
    }

    /// True if one of some entries has the offset of another entry that is committed here.
    boolean contradictsCommitted(List<Entry> entries) {
        for (Entry entry : entries) {
            if (entry.offset() <= log.committed() && !log.has(entry.position())) return true;
        }
        return false;
    }

    /// As above, for the entries that a snapshot covers.
    boolean contradictsCommitted(Coverage coverage) {
        Position common = log.history().commonWith(log.end(), coverage.history(), coverage.last());
        return common.offset() < Math.min(log.committed(), coverage.last().offset());
    }

    /// Appends entries that this replica has pulled for its takeover. If a snapshot was installed after the pull,
    /// they may contradict committed entries; such an answer is ignored.
    void fetched(Message.Tail tail) {
        if (!contradictsCommitted(tail.entries())) adopt(tail.previous(), tail.entries());
    }

    private void cutAfter(long offset) {
        log.cutAfter(offset);
        matched = Math.min(matched, offset);
        listener.cut(offset);
    }

    /// Continues from a durable state that replaces the log up to an entry.
    void goOnFrom(Coverage coverage) {
        long end = log.end().offset();
        long common = log.goOnFrom(coverage);
        matched = Math.min(matched, common);
        if (common < end) listener.cut(common);
    }

    /// Learns that the installed snapshot came from the leader of the promised epoch.
    void installed(Coverage coverage) {
        matched = Math.max(matched, coverage.last().offset());
        isAnswerDue = true;
    }

    /// Answers even while entries wait for the disk, or the leader would take them for lost.
    void tick() {
        if (!isAtRest()) isAnswerDue = true;
    }

    /// True if [#tick()] has nothing to do.
    boolean isAtRest() {
        return matched <= log.written() && !isHoldingBack;
    }

    /// Learns that more of the log is written or synced.
    void progressed() {
        if (matched > 0) isAnswerDue = true;
    }

    boolean isAnswerDue() {
        return isAnswerDue || isHoldingBack && !log.isOverrun();
    }

    /// The acknowledgement in the promised epoch: covers only entries that are known to match the leader's.
    ///
    /// An overrun log acknowledges no further entries, like one on a slow disk. So the leader stops sending once
    /// its window is full.
    Message.Accepted answer(long epoch) {
        isAnswerDue = false;
        long most = rules.hold(Rule.ACCEPTED_IS_MATCHED) ? matched : Long.MAX_VALUE;
        long written = Math.min(most, log.written());
        isHoldingBack = written > answeredOffset && log.isOverrun();
        if (!isHoldingBack) answeredOffset = written;
        return new Message.Accepted(
                epoch, answeredOffset, Math.min(answeredOffset, log.synced()), log.committed(), life);
    }

    /// Tells the leader of an epoch where this log ends, because it lacks the entry before an append.
    Message.Mismatched mismatch(long epoch) {
        return new Message.Mismatched(epoch, log.end(), log.history(), life);
    }

    @Override
    public String toString() {
        return "life " + life + " matched " + matched + (isAnswerDue ? " answer due" : "")
                + (log.committed() < recoveredEnd ? " recovered " + recoveredEnd : "");
    }
}
