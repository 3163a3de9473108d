/// Clients that keep values in a cache of their own, and are told when these change: `CLIENT TRACKING`.
///
/// Begin at [Tracking]. [TrackedKeys] knows which [Tracker] may hold which key. The nodes that lead partitions name the
/// keys that change there to all nodes with such clients: [ChangeStreams].
///
/// Holds: a client that has read a value is told when it changes, after the reply with that value. Where a message may
/// have been lost, the client is told to drop everything. Values are read as from a leader; others are to be dropped at
/// once. May use `codec`, `command`, `identity`, `rpc`, `rule`, `shard`, `shard.env`, `shard.multi`, `shard.request`,
/// `store`, `wire`. Used by `server` and `sim`.
@NullMarked
package io.quorate.core.tracking;

import org.jspecify.annotations.NullMarked;
