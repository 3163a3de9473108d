package io.quorate.client;

/// The consistency level of one request.
public enum Level {
    /// A read sees every write that completed before it began. For tables with leaders.
    LINEARIZABLE,
    /// Any copy may answer. For tables with leaders.
    EVENTUAL,
    /// The answer of a single replica. For tables without leaders.
    ONE,
    /// A majority of the replicas answers. For tables without leaders.
    QUORUM,
    /// All replicas answer. For tables without leaders.
    ALL,
    /// Any copy answers that has all that the client's session has written and seen. For tables with leaders.
    CAUSAL,

    /// A majority of the replicas in the region of the asked node answers. For tables without leaders.
    LOCAL_QUORUM
}
