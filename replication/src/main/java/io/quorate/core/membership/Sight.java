package io.quorate.core.membership;

/// How a node knows whether a peer is alive.
///
/// ```
/// from       to         why
/// HEARD      RELAYED    silent beyond the threshold, but other nodes hear it
/// HEARD      SUSPECT    silent beyond the threshold, and no node that was asked has heard it since; or its machine
///                       says that the process is gone, and no node that was asked hears it
/// RELAYED    SUSPECT    the same
/// RELAYED    HEARD      a heartbeat arrived
/// SUSPECT    HEARD      a heartbeat arrived
/// SUSPECT    RELAYED    others passed on its newer incarnation: it is alive, but the link to it is broken
/// ```
public enum Sight {
    /// The peer's own heartbeats arrive.
    HEARD,
    /// The peer's own heartbeats do not arrive, but other nodes hear it.
    RELAYED,
    /// No node that was asked hears it.
    SUSPECT
}
