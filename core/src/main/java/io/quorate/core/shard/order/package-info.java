/// The order of a connection's requests over partitions (docs/internals/protocol/order.md). Begin at [Order], which has
/// a request wait for earlier ones. [SharedTransactions] saves most of these waits.
///
/// Holds: a request takes effect after the earlier ones of its connection, as far as `pipeline-order` promises that.
///
/// May use `command`, `control.metadata`, `rule`, `shard.env`, `shard.multi`, `shard.partition`, `shard.request`,
/// `shard.slots`, `store` and `table`.
@NullMarked
package io.quorate.core.shard.order;

import org.jspecify.annotations.NullMarked;
