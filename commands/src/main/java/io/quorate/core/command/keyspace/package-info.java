/// Commands on all keys of a database: count, scan, pick, flush, swap. Begin at [Keyspace].
///
/// May use `collection`, `command`, `command.scatter`, `partition`, `store`.
@NullMarked
package io.quorate.core.command.keyspace;

import org.jspecify.annotations.NullMarked;
