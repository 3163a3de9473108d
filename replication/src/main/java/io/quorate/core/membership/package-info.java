/// The failure detector: accrual detection, gossip about which nodes hear each other, indirect probes, clock offsets.
///
/// Begin at [Membership], one for each node process: ticks and messages go in, and [Verdict]s come out. It acts only
/// through [MembershipEnv]. [MembershipMessage] lists the messages between nodes. May use `codec`, `identity`, `rule`
/// and `wire`. Used by `node`, `server` and `sim`.
///
/// Each node hears every other node directly. A verdict therefore rests on the node's own observations, and on the
/// answers to its questions. The opinions of others are passed on for people and for the controller, but are never
/// adopted. This differs from SWIM, in which suspicion spreads: here, a node that no longer receives messages convinces
/// no other.
///
/// Holds:
/// - M1: a time in which this process itself was stopped never counts as the silence of a peer.
/// - M2: the known incarnation of a node never decreases, and neither does the known version of its row.
/// - M3: a node is suspected only after others were asked whether they hear it, if there are any to ask.
/// - M4: a suspicion ends only with a message from the suspected node, or with a newer incarnation of it that others
///   pass on.
/// - M5: without faults, two nodes exchange one message in each direction per heartbeat interval, whatever data they
///   store.
///
/// A verdict is an opinion. A wrong one endangers no data, because epochs fence former leaders.
/// After Hayashibara, Defago, Yared and Katayama 2004, "The phi accrual failure detector"; Das, Gupta and
/// Motivala 2002, "SWIM", sections 4.1 and 4.2 (indirect probes, incarnations); Mills 2010, RFC 5905, section 8
/// (clock offsets).
@NullMarked
package io.quorate.core.membership;

import org.jspecify.annotations.NullMarked;
