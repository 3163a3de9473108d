/// The map from keys to tables, and from slots to partitions, as the metadata of a cluster give it. Begin at [SlotMap].
///
/// May use `bulk`, `command`, `control.metadata`, `identity`, `partition`, `store`, `table` and `wire`.
@NullMarked
package io.quorate.core.shard.slots;

import org.jspecify.annotations.NullMarked;
