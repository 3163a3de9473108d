/// Whole nodes, and the connections of clients to them.
///
/// Begin at [NodeCluster], which runs workloads on [NodeProcess]es. [Callers] gives a workload its clients.
///
/// May use `cluster.check`, `cluster.control`, `cluster.harness`, `core`, `machine`, `run`, `workload`.
@NullMarked
package io.quorate.sim.cluster.node;

import org.jspecify.annotations.NullMarked;
