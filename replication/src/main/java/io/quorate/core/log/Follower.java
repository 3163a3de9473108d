package io.quorate.core.log;

import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Invariant;
import java.util.List;

/// A leader's view of another replica: which entries it has, and which it was sent.
final class Follower {
    /// Bound of `patienceTicks`: 1.6 s, longer than an answer takes on any network, and than all but the longest
    /// pauses.
    private static final int PATIENCE_TICKS_MAX = 32;

    private final NodeId node;
    /// The life of the follower's log that the fields below describe.
    private LogLife life = LogLife.NONE;
    /// Offset of the next entry to send. Invariant: `synced <= written < next`, and `next - 1` is at most the end
    /// of the leader's log.
    private long next;
    /// Highest offset acknowledged as written.
    private long written;
    /// Highest offset acknowledged as synced. What a majority has synced is committed.
    private long synced;
    /// Commit offset that the follower reported last; 0 if it must be told again.
    private long committed;
    /// Commit offset that was last sent to the follower.
    private long sentCommitted;
    /// Payload bytes sent and not acknowledged. Falls to 0 once the follower has acknowledged all that was sent,
    /// and not before.
    private long unacknowledgedBytes;
    /// Ticks without a due answer. The follower is overdue at `patienceTicks`, which adapts to how fast it answers.
    private int silentTicks;

    private int patienceTicks = 1;
    /// True while the follower is overdue: until it answers, it is only asked which entries it has.
    private boolean isProbed;
    /// True if a snapshot was offered, after which the follower continues with the entries behind it.
    private boolean isOffered;

    /// The offset that a snapshot from another follower reaches; the highest `long` if none is under way.
    private long delegatedOffset = Long.MAX_VALUE;

    /// The leader's commit offset one to two periods ago, and when this period began.
    private long dueOffset;

    private long nextDueOffset;
    private int periodTicks;

    Follower(NodeId node, long next) {
        this.node = node;
        this.next = next;
        dueOffset = next - 1;
        nextDueOffset = dueOffset;
    }

    /// Counts a tick.
    ///
    /// @param lengthTicks of a period: the time in which it acknowledges an entry if it keeps up
    void aged(int lengthTicks, long committedNow) {
        if (++periodTicks < lengthTicks) return;
        periodTicks = 0;
        dueOffset = nextDueOffset;
        nextDueOffset = committedNow;
    }

    /// The offset that the follower has by now if it keeps up.
    long dueOffset() {
        return dueOffset;
    }

    long delegatedOffset() {
        return delegatedOffset;
    }

    void delegated(long offset) {
        delegatedOffset = offset;
    }

    long committed() {
        return committed;
    }

    NodeId node() {
        return node;
    }

    long next() {
        return next;
    }

    /// Highest offset that was sent; [Long#MAX_VALUE] if a snapshot was offered.
    long sent() {
        return isOffered ? Long.MAX_VALUE : next - 1;
    }

    /// Notes the offer of a snapshot.
    ///
    /// @return false if an earlier offer still stands
    boolean offer() {
        boolean isNew = !isOffered;
        isOffered = true;
        return isNew;
    }

    void heard() {
        silentTicks = 0;
    }

    long written() {
        return written;
    }

    long synced() {
        return synced;
    }

    long sentCommitted() {
        return sentCommitted;
    }

    long unacknowledgedBytes() {
        return unacknowledgedBytes;
    }

    /// Forgets what is known of the log if the answer begins a new life of it.
    ///
    /// @return false if the answer is about an earlier life of the log, and so is to be ignored
    private boolean isOfThisLife(LogLife answered) {
        if (answered.equals(life)) return true;
        if (answered.compareTo(life) < 0) return false;
        life = answered;
        written = 0;
        synced = 0;
        committed = 0;
        isOffered = false;
        return true;
    }

    /// Within an epoch and a life of the log, a follower's offsets only grow, so a late answer does no harm.
    void accepted(Message.Accepted answer) {
        if (!isOfThisLife(answer.life())) return;
        answered(!isProbed);
        written = Math.max(written, answer.written());
        synced = Math.max(synced, answer.synced());
        committed = answer.committed();
        if (written >= next) isOffered = false;
        next = Math.max(next, written + 1);
        if (written + 1 >= next) unacknowledgedBytes = 0;
        Invariant.check("L2: a follower's synced <= written < next", synced <= written && written < next);
    }

    /// Adapts the patience: doubles it after an answer that took a probe, and lowers it by a tick after a quick
    /// one.
    private void answered(boolean isUnasked) {
        if (!isUnasked) patienceTicks = Math.min(PATIENCE_TICKS_MAX, 2 * patienceTicks);
        else if (2 * silentTicks < patienceTicks) patienceTicks = Math.max(1, patienceTicks - 1);
        silentTicks = 0;
        isProbed = false;
    }

    void sent(List<Entry> entries, long committedThen) {
        for (Entry entry : entries) unacknowledgedBytes += entry.payload().length;
        next += entries.size();
        sentCommitted = committedThen;
    }

    /// Continues from where the follower's log parts from the leader's.
    ///
    /// @param offset the first entry that the follower lacks, or has of another epoch
    /// @param answered life of the follower's log. Within one life, synced entries stay, so an answer that ends
    ///     before them is late
    /// @param heldBytes bytes that count as unacknowledged until the follower accepts something. Each append
    ///     already on its way meets the same gap and brings this same answer; otherwise each answer would have
    ///     everything sent again
    void goOnFrom(long offset, LogLife answered, long heldBytes) {
        if (!isOfThisLife(answered)) return;
        silentTicks = 0;
        isProbed = false;
        isOffered = false;
        written = Math.min(written, Math.max(offset - 1, synced));
        next = Math.max(offset, synced + 1);
        committed = 0;
        unacknowledgedBytes = heldBytes;
        sentCommitted = 0;
    }

    boolean isBehind(long end, long committedNow) {
        return synced < end || committed < committedNow;
    }

    /// Counts a tick in which an answer was due.
    ///
    /// @param slackTicks the time that a distant link adds
    /// @return whether the follower has been silent for longer than usual
    boolean isOverdue(int slackTicks) {
        if (silentTicks >= patienceTicks + slackTicks) return true;
        silentTicks++;
        return false;
    }

    /// Starts to probe a silent follower: one small message at a time asks which entries it has. An entry is sent
    /// again only if the follower reports it missing, since everything twice would slow a busy node down further.
    void probe() {
        isOffered = false;
        sentCommitted = 0;
        isProbed = true;
    }

    boolean isProbed() {
        return isProbed;
    }

    @Override
    public String toString() {
        return "n" + node + " life " + life + " next " + next + " written " + written + " synced " + synced
                + " committed " + committed
                + " told " + sentCommitted + " under way " + unacknowledgedBytes + " B"
                + (silentTicks > 0 ? " silent for " + silentTicks : "")
                + (patienceTicks > 1 ? " of " + patienceTicks + " ticks" : "")
                + (isProbed ? " probed" : "")
                + (isOffered ? " offered" : "");
    }
}
