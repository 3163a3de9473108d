package io.quorate.core.log;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import java.util.List;

/// Messages between the replicas of a partition. Each may be lost, repeated, late and out of order.
public sealed interface Message {
    /// The epoch of the leader that sends the message, or that it answers.
    long epoch();

    /// Asks for a promise to refuse every epoch older than this one, which the sender is taking over.
    record Fence(long epoch, ProcessId leader) implements Message {}

    /// Grants a [Fence]. Sent once the promise, and all of the log before it, are synced.
    ///
    /// @param leader the process that asked: a promise to another process on its node does not count for it
    /// @param end end of the log at that time
    record Promised(long epoch, ProcessId leader, Position end) implements Message {}

    /// Refuses a message, because the sender has promised a newer epoch.
    ///
    /// @param epoch the refused epoch
    /// @param promised the newer epoch
    record Refused(long epoch, long promised) implements Message {}

    /// Asks for entries: a process that is taking over asks a replica with a longer log.
    ///
    /// @param end end of the asking log
    /// @param history epochs of the asking log
    record Pull(long epoch, Position end, EpochHistory history) implements Message {}

    /// Answers a [Pull], with as many entries as fit.
    ///
    /// @param previous position of the entry before the first one
    record Tail(long epoch, Position previous, List<Entry> entries) implements Message {}

    /// Entries from the leader, and its commit offset.
    ///
    /// @param previous position of the entry before the first one
    record Append(long epoch, Position previous, List<Entry> entries, long committed) implements Message {}

    /// Acknowledges entries. Written and synced offsets count only as far as the log is known to match the leader's
    /// in this epoch.
    ///
    /// @param written highest offset handed to the operating system
    /// @param synced highest offset that survives a loss of power
    /// @param committed highest offset known to be committed
    /// @param life the life of the log that the offsets belong to
    record Accepted(long epoch, long written, long synced, long committed, LogLife life) implements Message {}

    /// Reports that the log lacks the entry before an append. A restarted follower also sends it unasked, to
    /// receive the entries that it lacks.
    ///
    /// @param end end of the log
    /// @param history epochs of the log
    /// @param life the life of the log that this is about
    record Mismatched(long epoch, Position end, EpochHistory history, LogLife life) implements Message {}

    /// Offers a snapshot, because the receiver's log ends before the first entry that the sender still has in
    /// memory.
    record Offer(long epoch, Snapshot snapshot) implements Message {}

    /// Asks a follower to offer its snapshot to a node of its region, in the place of the distant leader.
    ///
    /// @param base the snapshot must reach this offset, behind which the leader has the entries
    record Delegate(long epoch, NodeId to, long base) implements Message {}

    /// Asks for the next chunk of a snapshot.
    ///
    /// @param after where it begins, as given by the previous chunk; empty for the first
    record Fetch(long epoch, SnapshotId snapshot, byte[] after) implements Message {}

    /// A chunk of a snapshot; answers a [Fetch].
    record Chunk(long epoch, SnapshotId snapshot, SnapshotChunk chunk) implements Message {}

    /// Asks the sender of a rolling snapshot, and the leader, to keep the entries behind an offset.
    record Awaits(long epoch, long offset) implements Message {}

    /// Gives up all leases that the receiver has granted for this partition, until the reign ends. Sent by a leader
    /// that is ready to hand over.
    record LeaseGivenUp(long epoch) implements Message {}

    /// Asks whether the receiver would vote for the sender. A node that has not heard from a leader asks before it
    /// stands, because standing for an epoch unseats any current leader.
    ///
    /// @param epoch newest epoch that the sender has promised
    /// @param round number of the sender's pre-vote, which tells late answers from current ones
    record PreVote(long epoch, long round) implements Message {}

    /// Consents to a [PreVote]: the sender has not heard from a leader either. A node that has heard from one does
    /// not answer.
    ///
    /// @param epoch epoch in the question
    /// @param promised newest epoch that the sender has promised; the candidate must stand for a newer one
    record PreVoted(long epoch, long round, long promised) implements Message {}
}
