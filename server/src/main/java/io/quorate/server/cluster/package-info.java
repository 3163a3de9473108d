/// A node as part of a cluster: how it joins, and how it then runs.
///
/// A node whose data folder names no cluster begins with [io.quorate.server.cluster.Gathering]: it forms a cluster
/// with the other nodes of the list or joins an existing one, and writes the result to the folder. From then on, and
/// at each later start, [io.quorate.server.cluster.ClusterNode] runs a
/// [io.quorate.core.runtime.NodeRuntime] on one thread, over the
/// connections of [io.quorate.server.peer.PeerBridge].
/// May use `command`, `config`, `core`, `json`, `log`, `net`, `peer` and `storage`.
@NullMarked
package io.quorate.server.cluster;

import org.jspecify.annotations.NullMarked;
