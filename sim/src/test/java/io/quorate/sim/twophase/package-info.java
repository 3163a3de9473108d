/// A model of two-phase locking and two-phase commit over the logs of two partitions, explored in every order.
///
/// Begin at [Protocol]. The model checks the design of transactions over partitions; nodes do not run it. A log is
/// abstract here, because `explore` checks the log protocol.
@NullMarked
package io.quorate.sim.twophase;

import org.jspecify.annotations.NullMarked;
