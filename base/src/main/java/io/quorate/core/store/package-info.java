/// The state of a shard as ordered rows: committed rows on disk, newer ones in memory, and a cache of recently
/// used rows.
///
/// Begin at [Transaction], through which a command reads and writes; it is built on [Rows]. [OrderedStore] is
/// the port to the disk. The key of a row is its space, then (slot, hash of the key, key). So a partition is
/// one contiguous run of rows, a cursor needs no state, and a random key takes one seek.
/// May use `partition`, `rule`, `time` and `wire`. Used by `command`, `shard`, `storage` and `sim`.
/// Holds: a read of a row finds its newest version or reports that it is not in memory; it never finds an older
/// one.
@NullMarked
package io.quorate.core.store;

import org.jspecify.annotations.NullMarked;
