/// Plans for deleting rows that no request touches: expired keys, elements of deleted collections, old tokens and
/// replies. Begin at [SweepPlan].
///
/// May use `collection`, `command`, `lock`, `rule`, `shard.slots`, `store`, `time`, `wire`.
@NullMarked
package io.quorate.core.shard.gc;

import org.jspecify.annotations.NullMarked;
