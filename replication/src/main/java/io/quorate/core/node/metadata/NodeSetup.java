package io.quorate.core.node.metadata;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.identity.NodeId;
import java.util.List;
import java.util.Optional;

/// A process's knowledge about itself and its cluster before it has read any data.
///
/// @param newcomer how the process introduces itself
/// @param founding the change that forms the cluster, for a founder; durable before the process takes part, and the
///     same at each start
/// @param contacts other nodes that it may ask to be let in, if it is not a founder
public record NodeSetup(Newcomer newcomer, Optional<Change.Formed> founding, List<NodeId> contacts, NodeConfig config) {
    public NodeSetup {
        contacts = List.copyOf(contacts);
        if (founding.isEmpty() && contacts.isEmpty()) {
            throw new IllegalArgumentException(
                    newcomer.description().name() + " neither founds a cluster nor names a node to join");
        }
    }
}
