/// The clients of all nodes of a cluster: ids that no two of them share, and commands for the clients of other nodes.
///
/// Begin at [ClientIds], which makes ids and finds their nodes. [RemoteClients] takes a command to such a node,
/// and [Redirections] the invalidations for one of its clients.
///
/// Holds: clients of two nodes never have the same id; a command is carried out at most once on each node. Messages may
/// be lost, repeated, late and out of order. May use `command`, `identity`, `rpc`, `wire`. Used by
/// `server`.
@NullMarked
package io.quorate.core.clients;

import org.jspecify.annotations.NullMarked;
