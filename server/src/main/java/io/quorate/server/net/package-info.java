/// Sockets: the event loop that is a shard's thread, and the client connections on it.
///
/// Begin at [ClientConnection], one client's socket. Its [Intake] passes requests to the shard, as many at a time as a
/// [RequestWindow] allows, and its [Outlet] writes the replies. [Clients] is shared by the connections of one thread,
/// [Listener] opens a port for them, [EventLoopEnv] is the event loop as the shard's environment. May use `config`,
/// `core`, `guard`, `log`, `resp`, `stats`, `tls` and `users`. Used by `command`, `admin` and the node. Holds:
/// everything here runs on the shard's thread; a client's replies are written at the end of a turn, in one write; the
/// memory of each client, and of all together, is bounded.
@NullMarked
package io.quorate.server.net;

import org.jspecify.annotations.NullMarked;
