/// The stamps in receipts, and the option `commit-wait`, which puts them in real-time order. Begin at [CommitWait].
///
/// May use `bulk`, `command`, `membership`, `rule`, `shard.env`, `shard.partition`, `shard.request`, `table`, `time`.
@NullMarked
package io.quorate.core.shard.stamp;

import org.jspecify.annotations.NullMarked;
