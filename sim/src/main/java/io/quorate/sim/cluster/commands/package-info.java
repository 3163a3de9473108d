/// The profile `commands`: commands, transactions, scripts, blocking pops and client caches.
///
/// Begin at [CommandSimulation].
///
/// May use `cluster.check`, `cluster.control`, `cluster.fault`, `cluster.harness`, `cluster.node`, `core`,
/// `machine`, `run`, `workload`.
@NullMarked
package io.quorate.sim.cluster.commands;

import org.jspecify.annotations.NullMarked;
