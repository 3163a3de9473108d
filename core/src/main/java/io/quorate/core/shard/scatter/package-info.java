/// Commands that are split over several partitions: [ScatterGather].
///
/// May use `command`, `command.keyspace`, `control.metadata`, `identity`, `partition`, `shard.coordinator`,
/// `shard.env`, `shard.forwarding`, `shard.multi`, `shard.partition`, `shard.request`, `shard.session`,
/// `shard.slots` and `table`.
@NullMarked
package io.quorate.core.shard.scatter;

import org.jspecify.annotations.NullMarked;
