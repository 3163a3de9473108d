/// `RANGE`: reads the keys of a range table in order. Begin at [RangeCommands].
///
/// May use `bulk`, `command`, `command.scatter`, `control`, `partition`, `shard.partition`,
/// `shard.request`, `shard.session`, `shard.slots`, `store`,
/// `table`.
@NullMarked
package io.quorate.core.shard.range;

import org.jspecify.annotations.NullMarked;
