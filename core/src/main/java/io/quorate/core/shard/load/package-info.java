/// Measures the size and the load of partitions, and finds hot keys and keys that are used together. Begin at [Gauge],
/// [HotKeys] and [RequestSampler].
///
/// May use `collection`, `command`, `control.metadata`, `identity`, `partition`, `rpc`, `rule`, `shard.env`,
/// `shard.gc`, `shard.multi`, `shard.partition`, `shard.request`, `shard.slots`, `store` and `table`.
@NullMarked
package io.quorate.core.shard.load;

import org.jspecify.annotations.NullMarked;
