/// The profile `transactions`: requests over several partitions, and cuts. Begin at [TransactionSimulation].
///
/// May use `cluster.harness`, `cluster.node`, `core`, `machine`, `run`, `verify`, `workload`.
@NullMarked
package io.quorate.sim.cluster.transactions;

import org.jspecify.annotations.NullMarked;
