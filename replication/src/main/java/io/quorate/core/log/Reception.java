package io.quorate.core.log;

import java.util.Locale;

/// The result of a message for a replica: taken, or the reason why it was ignored.
///
/// An ignored message does no harm: messages may be late, and the sender repeats those that still matter. Many ignored
/// messages of one kind explain why a partition makes no progress.
public enum Reception {
    TAKEN,
    /// The message belongs to another epoch than the promised one.
    OTHER_EPOCH,
    /// The message answers a leader, and this replica does not lead in that epoch.
    NOT_LEADING,
    /// The message answers a takeover that is over.
    NOT_TAKING_OVER,
    /// The replica leads, and so takes no snapshot.
    LEADING,
    /// A lease forbids the promise of a newer epoch for now.
    LEASED,
    /// The state is being dropped.
    RETIRING,
    /// The message is about a vote, and the control plane assigns the epochs.
    NO_VOTE,
    /// The message is of a kind that this version does not know: a newer version has sent it.
    UNKNOWN_KIND,
    /// This node has no copy of the partition.
    NO_COPY,
    /// The frame is for a shard that this node does not have.
    NO_SUCH_SHARD;

    /// The reason in words, such as `other epoch`.
    public String reason() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
