/// The log of the cluster's metadata on one node, the leaders' reports to the controller, and the controller's loop.
/// Begin at [SystemPartition].
///
/// May use `commitlog`, `control.bootstrap`, `control.controller`, `control.metadata`, `identity`, `log`,
/// `membership`, `node.host`, `node.transport`, `quorum`, `rule`, `store` and `wire`.
@NullMarked
package io.quorate.core.node.metadata;

import org.jspecify.annotations.NullMarked;
