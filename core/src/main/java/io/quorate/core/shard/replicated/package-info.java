/// The partitions of a cluster's node, above the replicas of their logs. Begin at [ReplicatedPartition]; [SlotResolver]
/// finds the partition of a request.
///
/// May use `bulk`, `command`, `command.keyspace`, `command.table`, `commitlog`, `control.metadata`, `identity`,
/// `log`, `node.diagnostics`, `node.host`, `partition`, `rpc`, `rule`, `shard.env`, `shard.gc`, `shard.hold`,
/// `shard.leaderless`, `shard.multi`, `shard.partition`, `shard.request`, `shard.session`, `shard.slots`, `store`,
/// `table`, `time`, `txn` and `wire`.
@NullMarked
package io.quorate.core.shard.replicated;

import org.jspecify.annotations.NullMarked;
