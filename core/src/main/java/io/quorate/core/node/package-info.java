/// A node of a cluster as a single-threaded state machine: its replicas over one commit log, its messages to other
/// nodes, its part in the control plane, and its failure detector.
///
/// Begin at [Replicas]. A node acts only through [NodeEnv] and the commit log, and never blocks: in production an event
/// loop drives it, in the simulator virtual time. Each partition's copy is a [Hosted]. In a partition with a leader it
/// is a [HostedReplica]: the replica, and the layer above it with its state and held replies: commands in production,
/// plain registers when the simulator tests the protocol alone. Other components that talk to other nodes are
/// [PeerService]s in its frames.
///
/// May use `commitlog`, `control`, `identity`, `log`, `membership`, `merge`, `partition`, `quorum`, `rpc`, `rule`,
/// `store`, `table`, `time`, `wire`.
@NullMarked
package io.quorate.core.node;

import org.jspecify.annotations.NullMarked;
