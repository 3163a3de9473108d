/// Plans that move replicas and keys, and their consequences.
///
/// Begin at [Rearrangement] for an operator's changes of members, at [Balancer] for load and bytes, and at
/// [LayoutPlanner] for gathered keys. [Redundancy] and [Outage] say which copies a plan leaves.
///
/// May use `control.metadata`, `identity`, `partition`, `rule` and `table`.
@NullMarked
package io.quorate.core.control.placement;

import org.jspecify.annotations.NullMarked;
