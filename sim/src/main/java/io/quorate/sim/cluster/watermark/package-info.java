/// The profile `watermark`: watermarks of tables with and without leaders.
///
/// Begin at [WatermarkSimulation].
///
/// May use `cluster.harness`, `cluster.node`, `cluster.quorum`, `core`, `run`, `workload`.
@NullMarked
package io.quorate.sim.cluster.watermark;

import org.jspecify.annotations.NullMarked;
