/// The profile `tables`: tables that are created, altered and dropped.
///
/// Begin at [TableSimulation].
///
/// May use `cluster.harness`, `cluster.node`, `core`, `machine`, `run`, `verify`, `workload`.
@NullMarked
package io.quorate.sim.cluster.tables;

import org.jspecify.annotations.NullMarked;
