/// Oracles and histories, which judge a run from outside.
///
/// Begin at [LogOracle], which knows the committed log of a partition, and checks each replica against it.
///
/// May use `core`, `fault`, `machine`, `run`.
@NullMarked
package io.quorate.sim.cluster.check;

import org.jspecify.annotations.NullMarked;
