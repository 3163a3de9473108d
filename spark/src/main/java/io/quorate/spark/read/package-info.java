/// Reads: the schema from a sample, the plan of a scan, and its tasks.
///
/// Begin at [Pushdown], which takes filters, columns, limits and counts from Spark and makes a [Query]. [Scanning]
/// divides the query into [Piece]s; a [PieceReader] reads one, and [Decoder] turns its rows into Spark's. No row is
/// dropped silently: a row that does not fit fails the task with its key. [Sample] infers the schema, and [Size]
/// gives Spark its statistics.
///
/// May use `store`, `value` and `client`. Used by `spark`.
@NullMarked
package io.quorate.spark.read;

import org.jspecify.annotations.NullMarked;
