/// Reads the state of a running cluster from outside, and prints it for people.
///
/// Begin at [AdminPort]; [ClusterReport] is the reply of `/cluster`. Clients that outlive a failure keep a
/// [Connection]. Used by the command line, `cluster`, `dev`, `migration` and `workload`.
/// May use `core`, `server.admin`, `server.client`, `server.cluster` and `server.tls`.
@NullMarked
package io.quorate.cli.status;

import org.jspecify.annotations.NullMarked;
