/// The prefix `ONCE`, which makes a write idempotent: [OncePrefix].
///
/// May use `command`, `lock`, `once`, `rule`, `shard.auth`, `shard.blocking`, `shard.multi`,
/// `shard.partition`, `shard.request`, `shard.slots`, `store`, `table`.
@NullMarked
package io.quorate.core.shard.once;

import org.jspecify.annotations.NullMarked;
