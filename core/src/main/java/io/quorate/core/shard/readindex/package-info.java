/// Linearizable reads from a follower's own copy, at a read index of the leader. Begin at [FollowerReads].
///
/// May use `command`, `identity`, `partition`, `rpc`, `rule`, `shard.hold`, `shard.multi`, `shard.partition`,
/// `shard.request`, `store`, `wire`.
@NullMarked
package io.quorate.core.shard.readindex;

import org.jspecify.annotations.NullMarked;
