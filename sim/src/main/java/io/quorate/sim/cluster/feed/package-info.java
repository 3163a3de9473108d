/// The profile `feed`: change feeds of tables that split, move and are flushed. Begin at [FeedSimulation].
///
/// May use `cluster.harness`, `cluster.moves`, `cluster.node`, `cluster.transactions`, `core`, `machine`, `run`,
/// `verify`, `workload`.
@NullMarked
package io.quorate.sim.cluster.feed;

import org.jspecify.annotations.NullMarked;
