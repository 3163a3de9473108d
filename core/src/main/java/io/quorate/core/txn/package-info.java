/// The messages and rows of transactions over several partitions: two-phase locking and two-phase commit over the logs
/// (docs/internals/protocol/transactions.md). Begin at [TxnMessage].
///
/// May use `codec`, `command`, `command.keyspace`, `identity`, `log`, `rpc`, `shard.hold`, `store`, `table`, `wire`.
@NullMarked
package io.quorate.core.txn;

import org.jspecify.annotations.NullMarked;
