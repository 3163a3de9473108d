/// A single node's one partition, directly over its commit log. Begin at [StandaloneProvider]. [Adoption] makes its
/// data those of a cluster.
///
/// May use `bulk`, `command`, `command.keyspace`, `command.table`, `commitlog`, `control.metadata`, `identity`,
/// `leaderless`, `log`, `merge`, `node.host`, `once`, `partition`, `quorum`, `rpc`, `rule`, `shard.bulk`,
/// `shard.env`, `shard.leaderless`, `shard.load`, `shard.multi`, `shard.partition`, `shard.request`,
/// `shard.session`, `shard.slots`, `shard.watermark`, `store`, `table`, `time` and `wire`.
@NullMarked
package io.quorate.core.shard.standalone;

import org.jspecify.annotations.NullMarked;
