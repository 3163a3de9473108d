/// Locks and fencing tokens on the request path: [Locks] and [FencedPrefix].
///
/// May use `command`, `lock`, `rule`, `shard.blocking`, `shard.env`, `shard.multi`, `shard.partition`,
/// `shard.request`, `store`, `table`.
@NullMarked
package io.quorate.core.shard.lock;

import org.jspecify.annotations.NullMarked;
