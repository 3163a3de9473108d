/// Forwards requests to the leaders of their partitions, so that any node of a cluster answers for any key.
///
/// Begin at [Router]: it takes requests for partitions that this node does not lead, and carries out those that other
/// nodes forward. A [ClientRoute] forwards the requests of one client, in a session with each node that it needs. The
/// sessions between two processes share a [Link]. At its other end an [Inlet] carries the requests out, each session on
/// a connection of its own to the shard.
///
/// ```
/// message:  | kind u8 | start of the asking process | start of the asked one | link | taken | number | body |
/// request:  | session | number in it | partition | epoch | count | requests | user | span version | scripts |
/// answer:   | session | number in it | outcome u8 | reply |
/// ```
///
/// A request of number 0 ends its session. One without a user is for the user `default`.
///
/// Holds: a request is carried out at most once, and only in the epoch for which it was sent; requests of one client
/// for one partition are carried out in order; a write that may have been applied is never sent again. A link ends with
/// either of its processes, so that a restarted process never takes a message meant for the one before.
///
/// May use `codec`, `command`, `control.metadata`, `control.placement`, `identity`, `node`, `node.host`, `partition`,
/// `rpc`, `rule`, `shard`, `shard.env`, `shard.forwarding`, `shard.partition`, `shard.request`, `shard.session`,
/// `store` and `wire`.
@NullMarked
package io.quorate.core.route;

import org.jspecify.annotations.NullMarked;
