/// Requests that take several turns: [Pieces], and the keys that such requests over several partitions keep:
/// [Reservations].
///
/// May use `command`, `rule`, `shard.env`, `shard.multi`, `shard.partition`, `shard.request`, `store`.
@NullMarked
package io.quorate.core.shard.pieces;

import org.jspecify.annotations.NullMarked;
