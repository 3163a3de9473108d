/// The profile `session`: causal reads at any node.
///
/// Begin at [SessionSimulation].
///
/// May use `cluster.harness`, `cluster.node`, `core`, `machine`, `run`, `workload`.
@NullMarked
package io.quorate.sim.cluster.session;

import org.jspecify.annotations.NullMarked;
