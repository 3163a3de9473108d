/// The numbers of keys in a whole cluster, which each node knows without asking another.
///
/// Begin at [KeyCensus]. Leaders report the counts of their partitions to all other nodes.
///
/// ```
/// report:  | number | count | entry | entry | ...
/// entry:   | partition | epoch | keys | expiring keys | counts by database, sized |
/// ```
///
/// Holds: each partition is counted once, and a report never replaces a newer one. Reports may be lost, repeated, late
/// and out of order. May use `identity`, `rpc`, `shard.env`, `shard.partition`, `shard.replicated`, `store`, `wire`.
/// Used by `server`.
@NullMarked
package io.quorate.core.census;

import org.jspecify.annotations.NullMarked;
