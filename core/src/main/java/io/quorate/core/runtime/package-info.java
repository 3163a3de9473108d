/// The assembly of a node, the same for the server and the simulator.
///
/// Begin at [NodeRuntime], which builds a cluster's node from its ports. [NodeServices] has the parts that a single
/// node has, too. Used by `server` and `sim`.
///
/// May use `acl`, `backup`, `bulk`, `census`, `clients`, `clocks`, `codec`, `command`, `commitlog`, `control.metadata`,
/// `control.placement`, `identity`, `log`, `membership`, `node`, `node.admin`, `node.host`, `node.metadata`,
/// `node.transport`, `partition`, `publish`, `quorum`, `route`, `rpc`, `rule`, `script`, `shard`, `shard.auth`,
/// `shard.cache`, `shard.coordinator`, `shard.env`, `shard.feed`, `shard.idle`, `shard.load`, `shard.move`,
/// `shard.participant`, `shard.partition`, `shard.readindex`, `shard.replicated`, `shard.request`, `shard.script`,
/// `shard.slots`, `shard.stamp`, `store`, `table`, `tracking`, `txn`, `users` and `wire`.
@NullMarked
package io.quorate.core.runtime;

import org.jspecify.annotations.NullMarked;
