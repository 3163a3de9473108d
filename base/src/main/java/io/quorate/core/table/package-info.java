/// The options of a table: trade-offs between guarantees, speed and availability, as values that do not contradict each
/// other.
///
/// Begin at [Table]. May use `identity`, `partition`, `time`, `wire`.
@NullMarked
package io.quorate.core.table;

import org.jspecify.annotations.NullMarked;
