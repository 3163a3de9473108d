/// The data types and their commands, as pure functions: arguments and a view of the state in, a reply and writes out.
///
/// Begin at [Command], which declares a command, and [DataCommands], which lists all of them. A command is declared
/// once, in the file of its family ([Strings], [Keys], ...); parsing, routing, `COMMAND`, the manual and the tests read
/// that declaration. [Execution] is the context in which a command's body runs. May use `collection`, `geo`,
/// `lateness`, `partition`, `rdb`, `rule`, `store`, `table` and `wire`. Used by `shard`, `server` and `sim`. Semantics,
/// error texts and edge cases are those of Redis 7.4.
@NullMarked
package io.quorate.core.command;

import org.jspecify.annotations.NullMarked;
