/// Measures the size and the load of partitions, and finds hot keys. Begin at [Gauge] and [HotKeys].
///
/// May use `collection`, `command`, `partition`, `rpc`, `rule`, `shard.env`, `shard.gc`, `shard.multi`,
/// `shard.partition`, `shard.request`, `shard.slots`, `store`, `table`.
@NullMarked
package io.quorate.core.shard.load;

import org.jspecify.annotations.NullMarked;
