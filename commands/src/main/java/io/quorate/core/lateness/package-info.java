/// How much later than their events the rows of a table have arrived: the figures behind `LATENESS`.
///
/// Begin at [Tally], which counts rows by the day of their event. [EventTime] reads the time that a row names.
/// May use `partition`, `time` and `wire`. Used by `command` and `leaderless`.
///
/// Holds: the figures and digests of some rows do not depend on their order, nor on how they were divided into tallies.
@NullMarked
package io.quorate.core.lateness;

import org.jspecify.annotations.NullMarked;
