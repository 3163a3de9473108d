/// Structured Streaming from a change feed.
///
/// Begin at [FeedTable]. [FeedStream] chooses the cursors between which a batch lies, and a [FeedPiece] reads some hash
/// slots of it. [EventRows] turns the events into Spark's rows. A task reads nothing but events, so a repeated batch
/// has the same rows, or fails with `CURSORLOST`.
///
/// May use `store` and `client`. Used by `spark`.
@NullMarked
package io.quorate.spark.feed;

import org.jspecify.annotations.NullMarked;
