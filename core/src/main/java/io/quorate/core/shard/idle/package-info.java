/// The times since keys were last used, for `OBJECT IDLETIME`.
///
/// Begin at [IdleTimes]. Each shard remembers the uses by the requests that it has run ([LastUses]), as a leader, a
/// follower or a coordinator. So a use costs no message, and a question goes to all shards. So does an idle time
/// that `RESTORE` sets.
///
/// Holds: uses that are forgotten, or known only to a silent node, make an idle time shorter and never longer.
///
/// May use `command`, `identity`, `rpc`, `shard.env`, `shard.request`, `store`, `wire`.
@NullMarked
package io.quorate.core.shard.idle;

import org.jspecify.annotations.NullMarked;
