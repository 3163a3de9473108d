/// The way of a node into its cluster.
///
/// Begin at [Arrival]. [Formation] decides how nodes become a cluster, and [Founding] makes its first change.
/// [Vouching] finds out whether a node's folder is an old copy.
///
/// May use `codec`, `control.metadata`, `control.placement`, `identity`, `membership`, `partition`, `rule`, `table` and
/// `wire`.
@NullMarked
package io.quorate.core.control.bootstrap;

import org.jspecify.annotations.NullMarked;
