/// Commands as pure functions: arguments and a view of the state in, a reply and writes out.
///
/// Begin at [Command], which declares a command. A command is declared once, in the package of its family (`string`,
/// `hash`, `key`, ...), and `catalog` lists all families; parsing, routing, `COMMAND`, the manual and the tests read
/// that declaration. [Execution] is the context in which a command's body runs. Semantics, error texts and edge cases
/// are those of Redis 7.4. A [ValueType] has all that other code needs to know of a type of value.
///
/// May use `collection`, `partition`, `rdb`, `rule`, `store`, `table`, `wire`.
@NullMarked
package io.quorate.core.command;

import org.jspecify.annotations.NullMarked;
