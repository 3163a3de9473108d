package io.quorate.core.node.admin;

import io.quorate.core.control.Metadata;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.transport.ControlMessage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Tracks how far the metadata has reached the other nodes. A client that was told of a change may ask any node next.
///
/// A node reports the index of its metadata when it is asked, and again when it reaches the index that it was asked
/// about.
public final class MetadataReach {
    private final Supplier<Metadata> metadata;
    private final Predicate<NodeId> isHeard;
    private final BiConsumer<NodeId, ControlMessage> messenger;
    /// The newest index that each node is known to have reached. After a restart a node may be behind it for a
    /// moment, in which it leads nothing.
    private final Map<NodeId, Long> known = new TreeMap<>();
    /// Nodes that wait until this node reaches an index.
    private final Map<NodeId, Long> awaiting = new TreeMap<>();

    /// @param metadata the newest metadata that this node knows
    /// @param isHeard whether a node's heartbeats arrive here directly
    public MetadataReach(
            Supplier<Metadata> metadata, Predicate<NodeId> isHeard, BiConsumer<NodeId, ControlMessage> messenger) {
        this.metadata = metadata;
        this.isHeard = isHeard;
        this.messenger = messenger;
    }

    /// The members that are heard, and are not known to have reached an index. Nodes that are not heard are not
    /// waited for: they are dead or cut off, and the leaders that replaced them were named by newer metadata.
    List<NodeId> missing(long index) {
        return metadata.get().members().byId().keySet().stream()
                .filter(node -> metadata.get().members().isPresent(node) && isHeard.test(node))
                .filter(node -> known.getOrDefault(node, 0L) < index)
                .toList();
    }

    /// True if another node is known to have reached an index.
    boolean hasReached(NodeId node, long index) {
        return known.getOrDefault(node, 0L) >= index;
    }

    /// Asks the nodes that are missing.
    void ask(long index) {
        for (NodeId node : missing(index)) messenger.accept(node, new ControlMessage.MetadataAwaited(index));
    }

    public void asked(NodeId from, ControlMessage.MetadataAwaited question) {
        long index = metadata.get().index();
        if (index < question.index()) awaiting.merge(from, question.index(), Math::max);
        else messenger.accept(from, new ControlMessage.MetadataKnown(index));
    }

    public void told(NodeId from, ControlMessage.MetadataKnown told) {
        known.merge(from, told.index(), Math::max);
    }

    /// Reports the new index to the nodes that wait for it.
    public void changed() {
        long index = metadata.get().index();
        awaiting.entrySet().removeIf(each -> {
            if (index < each.getValue()) return false;
            messenger.accept(each.getKey(), new ControlMessage.MetadataKnown(index));
            return true;
        });
    }
}
