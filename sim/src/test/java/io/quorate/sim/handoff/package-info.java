/// A model of the move of one key between two partitions, searched exhaustively. Begin at [HandOff].
@NullMarked
package io.quorate.sim.handoff;

import org.jspecify.annotations.NullMarked;
