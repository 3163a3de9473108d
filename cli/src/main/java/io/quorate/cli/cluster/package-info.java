/// Clusters of real processes with real sockets and disks, clients that use them, and faults.
///
/// Begin at [ClusterProcesses]. [ClusterWorkload] runs the clients, with new workloads for each [Episode]. May
/// use `server.client`, `server.config`, `server.process`, `status`, `verify` and `workload`. Used by `dev`,
/// `migration`, `tools` and tests.
@NullMarked
package io.quorate.cli.cluster;

import org.jspecify.annotations.NullMarked;
