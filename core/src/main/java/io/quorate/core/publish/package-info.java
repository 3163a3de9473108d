/// Publish and subscribe: the clients that subscribe to channels and patterns, and the way of a message to them.
///
/// Begin at [Exchange]: it takes each published message to the subscribers of this node, and in a cluster to the
/// [Neighbours], which are all other nodes. [Subscriptions] knows the subscribers of this node, and a [Neighbour] the
/// number of those at another one. [EventSetting] says which events of keys are published.
///
/// Holds: a message reaches each subscriber at most once, and the messages of one client in their order. Nothing is
/// stored, as in Redis: a subscriber that may have missed a message is disconnected. May use `codec`, `command`,
/// `identity`, `rpc`, `shard.env`, `shard.order`, `shard.request`, `store`, `wire`. Used by `server`.
@NullMarked
package io.quorate.core.publish;

import org.jspecify.annotations.NullMarked;
