/// Event logs of Apache Spark, read into a [Run] each. Needs no Spark.
///
/// Begin at [EventLogs]. May use nothing. Used by `analysis` and `cli`.
///
/// Holds: memory grows with the number of tasks and plans, not with the size of a file. A log that ends early is read
/// as far as it goes; one that is damaged in the middle is refused with the line.
@NullMarked
package io.quorate.doctor.eventlog;

import org.jspecify.annotations.NullMarked;
