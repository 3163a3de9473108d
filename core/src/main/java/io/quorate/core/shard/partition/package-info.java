/// A node's copy of a partition: its rows, its log, and the way of its records into the store. Begin at [Partition].
/// This package knows no request and no feature; features attach as a [PartitionObserver].
///
/// May use `bulk`, `command`, `commitlog`, `control.metadata`, `identity`, `leaderless`, `lock`, `log`,
/// `partition`, `rpc`, `rule`, `shard.env`, `shard.gc`, `shard.hold`, `shard.slots`, `store`, `table`, `time` and
/// `wire`.
@NullMarked
package io.quorate.core.shard.partition;

import org.jspecify.annotations.NullMarked;
