/// The users of a cluster, as accounts and as text in the metadata.
///
/// Begin at [ClusterUsers]. Holds: a node lets nobody in before it knows the cluster's users.
///
/// May use `acl`, `command`, `control.metadata`, `identity`, `node`, `node.admin` and `shard.env`.
@NullMarked
package io.quorate.core.users;

import org.jspecify.annotations.NullMarked;
