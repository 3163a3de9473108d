/// Linearizable reads from a follower's own copy, at a read index of the leader. Begin at [FollowerReads].
///
/// May use `command`, `identity`, `rpc`, `rule`, `shard.env`, `shard.hold`, `shard.multi`, `shard.partition`,
/// `shard.request`, `store`, `table`, `wire`.
@NullMarked
package io.quorate.core.shard.readindex;

import org.jspecify.annotations.NullMarked;
