/// The clients' side of transactions over several partitions. Begin at [SpanningRequests]; [Attempt] has the protocol.
///
/// Holds: all keys of a transaction are held together at one moment between its request and its reply; it is repeated
/// only if it is certain not to commit.
///
/// May use `bulk`, `collection`, `command`, `command.catalog`, `command.keyspace`, `command.scatter`,
/// `control.metadata`, `identity`, `lock`, `log`, `rule`, `shard.blocking`, `shard.env`, `shard.forwarding`,
/// `shard.hold`, `shard.multi`, `shard.once`, `shard.order`, `shard.partition`, `shard.request`, `shard.script`,
/// `shard.session`, `shard.slots`, `shard.stamp`, `store`, `table`, `time` and `txn`.
@NullMarked
package io.quorate.core.shard.coordinator;

import org.jspecify.annotations.NullMarked;
