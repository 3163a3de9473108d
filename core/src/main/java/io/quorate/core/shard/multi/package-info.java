/// `MULTI`, `EXEC` and `WATCH` within one partition. Begin at [TransactionCommands]; other features ask [MultiState]
/// which commands and keys an `EXEC` stands for.
///
/// May use `command`, `rule`, `shard.env`, `shard.partition`, `shard.request`, `store`, `wire`.
@NullMarked
package io.quorate.core.shard.multi;

import org.jspecify.annotations.NullMarked;
