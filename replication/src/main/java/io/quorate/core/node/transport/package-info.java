/// Frames between nodes, and the control plane's messages in them. Begin at [NodeEnv], the port through which a node
/// acts; [Outbox] gathers the messages of a turn.
///
/// May use `codec`, `control.controller`, `control.metadata`, `identity`, `log`, `membership`, `quorum`, `rpc`, `rule`,
/// `store`, `table` and `wire`.
@NullMarked
package io.quorate.core.node.transport;

import org.jspecify.annotations.NullMarked;
