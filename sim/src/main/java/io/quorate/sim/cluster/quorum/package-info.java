/// The profile `quorum`: the replication of a leaderless table.
///
/// Begin at [QuorumSimulation].
///
/// May use `cluster.check`, `cluster.fault`, `cluster.harness`, `cluster.node`, `core`, `fault`, `machine`, `run`.
@NullMarked
package io.quorate.sim.cluster.quorum;

import org.jspecify.annotations.NullMarked;
