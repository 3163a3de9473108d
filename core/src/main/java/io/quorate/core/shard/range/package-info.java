/// `RANGE`: reads the keys of a range table in order. Begin at [RangeCommands].
///
/// May use `bulk`, `command`, `command.scatter`, `control.metadata`, `partition`, `shard.partition`,
/// `shard.request`, `shard.session`, `shard.slots`, `store` and `table`.
@NullMarked
package io.quorate.core.shard.range;

import org.jspecify.annotations.NullMarked;
