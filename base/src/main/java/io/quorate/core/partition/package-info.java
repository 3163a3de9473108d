/// Distribution of keys over the key space: hash slots as in Redis Cluster, and partitions as runs of slots.
///
/// Begin at [HashSlot], then [Partitioning]. May use `wire`.
@NullMarked
package io.quorate.core.partition;

import org.jspecify.annotations.NullMarked;
