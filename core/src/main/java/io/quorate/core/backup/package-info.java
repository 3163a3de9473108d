/// A backup of a whole cluster. For a folder, one node gathers the rows of all partitions, in the form that a single
/// node has them. For an object store, each node sends its own copies ([Uploads]), and [Restoration] reads them.
///
/// Begin at [ClusterBackup]. Nodes with a copy of a partition provide its rows ([OpenViews]): a snapshot of one moment
/// after the request, of committed rows only. The node that makes the backup ([BackupRun]) has all views opened first,
/// then copies one piece after the other, and restarts a section of slots if one of its views is lost.
///
/// ```
/// message:  | kind u8 | start of the asking process | number of its backup | partition | ...
/// ```
///
/// Holds: a backup has every write that was acknowledged before it began; it has each partition as of one moment, so
/// that no record is torn; it is complete, or its maker is told that it failed. Messages may be lost, duplicated, late
/// and out of order.
///
/// Partitions without leaders are the exception to the one moment: each row is as it was when it was copied.
///
/// May use `codec`, `command`, `control.bootstrap`, `control.metadata`, `control.placement`, `identity`, `log`,
/// `node.host`, `node.metadata`, `partition`, `quorum`, `rpc`, `shard.coordinator`, `shard.env`, `shard.partition`,
/// `shard.slots`, `shard.standalone`, `store`, `table`, `time` and `wire`.
@NullMarked
package io.quorate.core.backup;

import org.jspecify.annotations.NullMarked;
