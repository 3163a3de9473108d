/// Whole nodes that a test, a measurement or a scenario drives step by step, without a storm.
///
/// Begin at [Story].
///
/// May use `cluster.harness`, `cluster.node`, `core`, `run`.
@NullMarked
package io.quorate.sim.cluster.story;

import org.jspecify.annotations.NullMarked;
