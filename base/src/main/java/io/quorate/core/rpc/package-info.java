/// Messages and calls between the services of different nodes.
///
/// A [PeerService] receives the messages of one [MessageKind], and sends through its [PeerChannel]. Messages may be
/// lost, repeated, late and out of order. A service that expects answers asks through [PeerCalls], which has the
/// request ids, time-outs and resending; the encoding stays with the service.
///
/// May use `identity`, `wire`.
@NullMarked
package io.quorate.core.rpc;

import org.jspecify.annotations.NullMarked;
