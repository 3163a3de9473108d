/// The profile `once`: retries with idempotency tokens.
///
/// Begin at [OnceSimulation].
///
/// May use `cluster.harness`, `cluster.node`, `core`, `run`, `workload`.
@NullMarked
package io.quorate.sim.cluster.once;

import org.jspecify.annotations.NullMarked;
