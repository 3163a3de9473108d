/// The profile `log`: log replication and the control plane alone, with registers above the logs.
///
/// Begin at [ClusterSimulation].
///
/// May use `cluster.check`, `cluster.control`, `cluster.fault`, `cluster.harness`, `core`, `fault`, `machine`, `run`,
/// `verify`.
@NullMarked
package io.quorate.sim.cluster.log;

import org.jspecify.annotations.NullMarked;
