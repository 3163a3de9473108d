/// The leaders' side of transactions over several partitions. Begin at [Participants].
///
/// Holds: an intent ends only by its home's word or an operator's; a decision stays until all its intents are gone.
///
/// May use `command`, `commitlog`, `control.metadata`, `identity`, `log`, `rule`, `shard.env`, `shard.hold`,
/// `shard.multi`, `shard.partition`, `shard.pieces`, `shard.request`, `shard.slots`, `shard.stamp`, `store`,
/// `table`, `time`, `txn` and `wire`.
@NullMarked
package io.quorate.core.shard.participant;

import org.jspecify.annotations.NullMarked;
