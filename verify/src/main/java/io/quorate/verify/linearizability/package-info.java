/// Checks whether a history looks as if a single copy had done one operation at a time, each between its invocation and
/// its result.
///
/// Begin at [Linearizability]. May use `history` and `model`. Used by the clients and tests that have recorded a
/// history. A history is linearizable if that of each key is, so keys are checked one by one. After Herlihy and Wing
/// 1990, "Linearizability: A Correctness Condition for Concurrent Objects"; the search after Wing and Gong 1993 and
/// Lowe 2017, the division by keys as in Horn and Kroening 2015.
@NullMarked
package io.quorate.verify.linearizability;

import org.jspecify.annotations.NullMarked;
