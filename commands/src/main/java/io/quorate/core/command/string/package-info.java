/// Commands on strings, also as numbers, bit arrays and HyperLogLogs. Begin at [Strings].
///
/// May use `collection`, `command`, `command.expiry`, `command.number`, `command.scatter`, `rdb`, `store`.
@NullMarked
package io.quorate.core.command.string;

import org.jspecify.annotations.NullMarked;
