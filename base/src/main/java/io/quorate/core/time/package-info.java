/// Time in the protocols: hybrid logical time, which stays close to the wall clock and never contradicts causality.
///
/// Begin at [HybridClock]. Nothing here reads a clock: the wall clock's reading is an argument. [LatencyBuckets]
/// counts durations. May use `wire`. After Kulkarni, Demirbas, Madappa, Avva and Leone 2014, "Logical Physical
/// Clocks".
@NullMarked
package io.quorate.core.time;

import org.jspecify.annotations.NullMarked;
