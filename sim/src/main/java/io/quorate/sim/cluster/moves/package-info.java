/// The profile `moves`: splits, merges and tables that change their placement. Begin at [MoveSimulation].
///
/// May use `cluster.check`, `cluster.harness`, `cluster.lock`, `cluster.node`, `cluster.once`, `cluster.session`,
/// `cluster.transactions`, `core`, `fault`, `run`, `workload`.
@NullMarked
package io.quorate.sim.cluster.moves;

import org.jspecify.annotations.NullMarked;
