/// The replication of a partition without a leader: any replica takes writes, and all become equal by themselves.
///
/// Begin at [QuorumReplica]. [Write] and [Read] carry out clients' operations, [Hints] and [Comparison] bring replicas
/// up to date, [Forgetting] drops what is removed, [Filling] fills a new replica, and [Staleness] measures. The node's
/// rows are behind the port [Copy]. May use `codec`, `identity`, `merge`, `partition`, `rule`, `store`, `table`, `time`
/// and `wire`. Used by `backup`, `leaderless`, `node`, `shard` and `sim`.
///
/// Holds: Q1 to Q6 of docs/internals/leaderless.md.
@NullMarked
package io.quorate.core.quorum;

import org.jspecify.annotations.NullMarked;
