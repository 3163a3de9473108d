/// Tables with `salt=K`: each counter, set or hash has K hidden parts in different partitions. Begin at [Salt].
///
/// The key itself is the anchor: it has the type and a dummy value, and exists exactly as long as a part does. A
/// command about one part that exists runs in that part's partition. All others are transactions over several
/// partitions.
///
/// May use `bulk`, `command`, `command.keyspace`, `command.scatter`,
/// `identity`, `partition`, `shard.partition`, `shard.request`,
/// `shard.slots`, `store`, `table`.
@NullMarked
package io.quorate.core.shard.salt;

import org.jspecify.annotations.NullMarked;
