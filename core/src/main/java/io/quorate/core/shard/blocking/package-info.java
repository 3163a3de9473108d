/// Commands that wait for data in their keys. Begin at [BlockingRequests]. Holds: first come, first served; a pop is
/// carried out once, and never for a client whose node has seen it leave.
///
/// May use `command`, `identity`, `lock`, `partition`, `rpc`, `rule`, `shard.env`, `shard.forwarding`, `shard.gc`,
/// `shard.multi`, `shard.partition`, `shard.request`, `store`, `txn`, `wire`.
@NullMarked
package io.quorate.core.shard.blocking;

import org.jspecify.annotations.NullMarked;
