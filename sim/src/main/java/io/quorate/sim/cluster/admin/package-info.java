/// The profile `admin`: operators who ask for impossible and conflicting changes, run diagnostics, and upgrade nodes.
///
/// Begin at [AdminSimulation].
///
/// May use `cluster.check`, `cluster.fault`, `cluster.harness`, `cluster.node`, `core`, `fault`, `machine`, `run`,
/// `workload`.
@NullMarked
package io.quorate.sim.cluster.admin;

import org.jspecify.annotations.NullMarked;
