/// The profile `log`: log replication alone, with registers above the logs, and the control plane of whole nodes
/// while it moves replicas.
///
/// Begin at [ClusterSimulation].
///
/// May use `cluster.check`, `cluster.control`, `cluster.fault`, `cluster.harness`, `cluster.node`,
/// `cluster.transactions`, `core`, `fault`, `machine`, `run`, `verify`.
@NullMarked
package io.quorate.sim.cluster.log;

import org.jspecify.annotations.NullMarked;
