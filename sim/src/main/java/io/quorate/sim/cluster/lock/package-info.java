/// The profile `lock`: contended locks and fenced writes.
///
/// Begin at [LockSimulation].
///
/// May use `cluster.fault`, `cluster.harness`, `cluster.node`, `core`, `run`, `workload`.
@NullMarked
package io.quorate.sim.cluster.lock;

import org.jspecify.annotations.NullMarked;
