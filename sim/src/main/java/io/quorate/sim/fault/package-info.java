/// Faults that lead into the rare paths of the protocols, and audits that notice a wrong step there at once.
///
/// Begin at [FaultPoints], which strikes inside the code, and [StaleMessages], which repeats old messages. A wrong step
/// seldom reaches a client, so [ReplicaAudit], [QuorumAudit] and [WireAudit] check each step against the messages
/// that were sent.
/// May use `core` and `run`.
@NullMarked
package io.quorate.sim.fault;

import org.jspecify.annotations.NullMarked;
