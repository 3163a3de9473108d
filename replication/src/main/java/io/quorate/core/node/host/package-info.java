/// A node's replicas over one commit log. Begin at [Replicas]. Each partition's copy is a [Hosted]. In a partition with
/// a leader it is a [HostedReplica]: the replica, and the layer above it with its state and held replies.
///
/// May use `codec`, `commitlog`, `control.metadata`, `identity`, `log`, `membership`, `node.transport`, `partition`,
/// `quorum`, `rpc`, `rule`, `store`, `table` and `wire`.
@NullMarked
package io.quorate.core.node.host;

import org.jspecify.annotations.NullMarked;
