/// The ports of a shard, its life cycle, and the boundary that keeps a bug inside its request. Begin at [ShardEnv].
///
/// May use `command`, `rpc`, `rule`, `store`.
@NullMarked
package io.quorate.core.shard.env;

import org.jspecify.annotations.NullMarked;
