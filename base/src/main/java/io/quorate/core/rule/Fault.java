package io.quorate.core.rule;

/// A fault point: a place where the simulator can make the code do something that is allowed but rare. No guarantee
/// may depend on whether a fault strikes.
public enum Fault {
    /// A leader offers a snapshot to a silent follower, although the entries are still in memory.
    NEEDLESS_SNAPSHOT,
    /// The sender of a snapshot closes its view before the receiver has all chunks, or while it is being opened.
    CLOSED_VIEW,
    /// The receiver of a snapshot gives it up while a chunk is being written.
    ABANDONED_SNAPSHOT,
    /// A replica keeps no entries for slow followers.
    EARLY_RELEASE,
    /// An elected leader steps down, as if it heard no majority.
    RESIGNATION,
    /// The controller replaces a leader that serves.
    NEEDLESS_FAILOVER,
    /// The controller gives up a learner that has just caught up.
    DROPPED_LEARNER,
    /// The controller adds no learner for now.
    POSTPONED_MOVE,
    /// A leader proposes the partition for a split on the nodes that it hears, however few, as older releases do.
    SHORT_PARTITION,
    /// A router gives a link up, as if the other process were silent.
    LOST_LINK,
    /// A router closes the receiving end of a link, as if the other process were silent.
    CLOSED_INLET,
    /// The receiving end of a link refuses a session, as if it had too many.
    FULL_INLET,
    /// A router gives up the session of a client, as if an answer were overdue.
    OVERDUE_ANSWER,

    /// A node cannot tell whose change of users or libraries was made, as if it had missed very many.
    FORGOTTEN_WISH
}
