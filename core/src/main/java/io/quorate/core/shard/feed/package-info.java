/// Change feeds: every committed change of a table, in the order of its stamps.
///
/// Begin at [ChangeFeeds], which attaches the feature to a shard. The [Recorder] adds [Event]s to the record of each
/// write. At a partition's leader, [Closing] finds the time up to which they are complete, a [Ledger] serves and trims
/// them, and [Budgets] keeps all partitions within `changes-bytes`. On the client's shard a [Reading] merges the
/// partitions, and the [Readers] that wait share one [Tail].
///
/// Holds F1 to F10 (docs/internals/protocol/feeds.md). May use `bulk`, `codec`, `collection`, `command`, `commitlog`,
/// `control.metadata`, `identity`, `partition`, `rpc`, `rule`, `shard.env`, `shard.hold`, `shard.partition`,
/// `shard.request`, `shard.slots`, `store`, `table`, `time`, `txn` and `wire`. Used by `shard` and `server`.
@NullMarked
package io.quorate.core.shard.feed;

import org.jspecify.annotations.NullMarked;
