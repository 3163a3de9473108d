/// Consistency levels, causal sessions and receipts. Begin at [SessionState], then [CausalRequests].
///
/// May use `command`, `control.metadata`, `identity`, `log`, `partition`, `rule`, `shard.env`, `shard.partition`,
/// `shard.request`, `shard.slots`, `table` and `wire`.
@NullMarked
package io.quorate.core.shard.session;

import org.jspecify.annotations.NullMarked;
