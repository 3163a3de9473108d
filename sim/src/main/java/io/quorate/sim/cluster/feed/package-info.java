/// The profile `feed`: change feeds of tables that split, move and are flushed. Begin at [FeedSimulation].
@NullMarked
package io.quorate.sim.cluster.feed;

import org.jspecify.annotations.NullMarked;
