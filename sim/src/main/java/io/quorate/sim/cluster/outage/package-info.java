/// The profile `outage`: nodes that are lost for good.
///
/// Begin at [OutageSimulation].
///
/// May use `cluster.fault`, `cluster.harness`, `cluster.node`, `core`, `machine`, `run`.
@NullMarked
package io.quorate.sim.cluster.outage;

import org.jspecify.annotations.NullMarked;
