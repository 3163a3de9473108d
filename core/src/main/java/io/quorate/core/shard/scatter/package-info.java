/// Commands that are split over several partitions: [ScatterGather].
///
/// May use `command`, `control`, `identity`, `partition`, `shard.env`, `shard.forwarding`, `shard.multi`,
/// `shard.partition`, `shard.request`, `shard.session`, `shard.slots`, `table`.
@NullMarked
package io.quorate.core.shard.scatter;

import org.jspecify.annotations.NullMarked;
