/// The profile `clocks`: clusters whose clocks go wrong.
///
/// Begin at [ClockSimulation].
///
/// May use `cluster.fault`, `cluster.harness`, `cluster.log`, `cluster.node`, `cluster.quorum`,
/// `cluster.watermark`, `core`, `machine`, `run`, `verify`, `workload`.
@NullMarked
package io.quorate.sim.cluster.clocks;

import org.jspecify.annotations.NullMarked;
