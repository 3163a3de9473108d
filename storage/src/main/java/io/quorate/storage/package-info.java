/// Real disks: the data folder, the commit log's files, the rows in RocksDB, backup and restore.
///
/// Begin at [DataFolder] for the layout, at [FileDisk] for the commit log's files, at [RocksStore] for rows and at
/// [Backup] for copies of them. May use `core`. Only `storage` uses RocksDB. Used by `server` and `bench`.
/// Holds: data that a port reports as durable survives a loss of power; damaged data is reported, never served; the
/// shard's thread blocks on the disk only for log writes and reads of rows that it chose to carry out itself.
@NullMarked
package io.quorate.storage;

import org.jspecify.annotations.NullMarked;
