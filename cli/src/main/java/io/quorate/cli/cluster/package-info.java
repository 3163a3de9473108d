/// Clusters of real processes with real sockets and disks, clients that use them, and faults.
///
/// Begin at [ClusterProcesses]. [ClusterWorkload] runs the clients; the keys of each [Episode] are read back, and the
/// checkers of `verify` judge the replies. May use `server.client`, `server.config`, `server.process`, `status` and
/// `verify`. Used by the command line, by `dev`, by `migration` and by tests.
@NullMarked
package io.quorate.cli.cluster;

import org.jspecify.annotations.NullMarked;
