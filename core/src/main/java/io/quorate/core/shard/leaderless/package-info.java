/// A shard's copies of leaderless tables ([LeaderlessPartition]), and the requests for them ([LeaderlessRequests]).
///
/// May use `bulk`, `command`, `commitlog`, `control.metadata`, `identity`, `leaderless`, `log`, `merge`,
/// `node.host`, `quorum`, `rpc`, `rule`, `shard.bulk`, `shard.env`, `shard.forwarding`, `shard.multi`,
/// `shard.partition`, `shard.request`, `shard.session`, `shard.slots`, `shard.watermark`, `store`, `table`, `time`
/// and `wire`.
@NullMarked
package io.quorate.core.shard.leaderless;

import org.jspecify.annotations.NullMarked;
