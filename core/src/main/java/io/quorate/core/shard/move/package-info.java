/// Moves spans of keys between partitions while they serve: splits, merges, and tables that change their placement
/// (docs/internals/protocol/moves.md). Begin at [Moves].
///
/// The leader of the source copies the rows and the writes since ([Outgoing], [SpanCopy]). The leader of the target
/// commits them as strays ([Incoming]). The source then freezes, sends the rest, and proposes the change of the map.
/// Afterwards both [Settle] their numbers of keys, and the source deletes its strays ([Cleanup]).
///
/// Holds: at most one partition serves a key, and it has every acknowledged write to that key.
///
/// May use `codec`, `commitlog`, `control.metadata`, `control.placement`, `identity`, `node.host`, `once`, `partition`,
/// `rpc`, `rule`, `shard.env`, `shard.gc`, `shard.hold`, `shard.load`, `shard.multi`, `shard.partition`,
/// `shard.request`, `shard.slots`, `store`, `table`, `txn` and `wire`.
@NullMarked
package io.quorate.core.shard.move;

import org.jspecify.annotations.NullMarked;
