/// Measurements of large clusters. Begin at [LoadTrial] for whole nodes under load, and at [ScaleTrial] for the control
/// plane alone.
///
/// May use `cluster.harness`, `cluster.node`, `core`, `machine`, `run`.
@NullMarked
package io.quorate.sim.cluster.scale;

import org.jspecify.annotations.NullMarked;
