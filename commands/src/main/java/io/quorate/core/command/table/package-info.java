/// Commands on whole tables: `TABLE` and `LATENESS`. Begin at [TableCommands].
///
/// May use `collection`, `command`, `command.scatter`, `lateness`, `partition`, `store`, `table`, `wire`.
@NullMarked
package io.quorate.core.command.table;

import org.jspecify.annotations.NullMarked;
