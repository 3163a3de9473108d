/// A node of a cluster as a single-threaded state machine: its replicas, its messages to other nodes, its part in the
/// control plane, and its failure detector.
///
/// Begin at [Node]; [ControlPlane] connects the packages below. A node acts only through its `NodeEnv` and the commit
/// log, and never blocks: in production an event loop drives it, in the simulator virtual time.
///
/// May use `commitlog`, `control.controller`, `control.metadata`, `control.placement`, `identity`, `log`,
/// `membership`, `node.admin`, `node.diagnostics`, `node.host`, `node.metadata`, `node.transport`, `quorum`, `rpc`,
/// `rule`, `store` and `wire`.
@NullMarked
package io.quorate.core.node;

import org.jspecify.annotations.NullMarked;
