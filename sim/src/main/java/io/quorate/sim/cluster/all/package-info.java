/// The profile `all`: all workloads and faults together.
///
/// Begin at [AllSimulation].
///
/// May use `cluster.admin`, `cluster.aimed`, `cluster.check`, `cluster.commands`, `cluster.fault`, `cluster.feed`,
/// `cluster.harness`, `cluster.lock`, `cluster.moves`, `cluster.node`, `cluster.once`, `cluster.session`,
/// `cluster.tables`, `cluster.transactions`, `cluster.watermark`, `core`, `fault`, `machine`, `run`, `workload`.
@NullMarked
package io.quorate.sim.cluster.all;

import org.jspecify.annotations.NullMarked;
