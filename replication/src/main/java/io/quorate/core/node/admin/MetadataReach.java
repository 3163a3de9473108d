package io.quorate.core.node.admin;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Tracks how far the metadata has reached the other shards, of this node too. A client that was told of a change may
/// ask any node next.
///
/// A node reports the index of its metadata when it is asked, and again when it reaches the index that it was asked
/// about.
public final class MetadataReach {
    private final ShardId self;
    private final Rules rules;
    private final Supplier<Metadata> metadata;
    private final Predicate<NodeId> isHeard;
    private final BiConsumer<ShardId, ControlMessage> messenger;
    /// The newest index that each node is known to have reached. After a restart a node may be behind it for a
    /// moment, in which it leads nothing.
    private final Map<ShardId, Long> known = new TreeMap<>();
    /// Nodes that wait until this node reaches an index.
    private final Map<ShardId, Long> awaiting = new TreeMap<>();

    /// @param metadata the newest metadata that this node knows
    /// @param isHeard whether a node's heartbeats arrive here directly
    public MetadataReach(
            ShardId self,
            Supplier<Metadata> metadata,
            Predicate<NodeId> isHeard,
            BiConsumer<ShardId, ControlMessage> messenger,
            Rules rules) {
        this.self = self;
        this.rules = rules;
        this.metadata = metadata;
        this.isHeard = isHeard;
        this.messenger = messenger;
    }

    /// The shards of heard members that are not known to have reached an index. Nodes that are not heard are not
    /// waited for: they are dead or cut off, and the leaders that replaced them were named by newer metadata.
    List<ShardId> missing(long index) {
        List<NodeId> nodes = metadata.get().members().present().stream()
                .filter(node -> node.equals(self.node()) || isHeard.test(node))
                .toList();
        return lacking(nodes, index);
    }

    private List<ShardId> lacking(List<NodeId> nodes, long index) {
        return metadata.get().shards().of(nodes).stream()
                .filter(shard -> shard.isFirst() || rules.hold(Rule.REACH_COUNTS_ALL_SHARDS))
                .filter(shard -> !shard.equals(self) && known.getOrDefault(shard, 0L) < index)
                .toList();
    }

    /// True if all other shards of a node are known to have reached an index.
    boolean hasReached(NodeId node, long index) {
        return lacking(List.of(node), index).isEmpty();
    }

    /// Asks the nodes that are missing.
    void ask(long index) {
        for (ShardId shard : missing(index)) messenger.accept(shard, new ControlMessage.MetadataAwaited(index));
    }

    public void asked(ShardId from, ControlMessage.MetadataAwaited question) {
        long index = metadata.get().index();
        if (index < question.index()) awaiting.merge(from, question.index(), Math::max);
        else messenger.accept(from, new ControlMessage.MetadataKnown(index));
    }

    public void told(ShardId from, ControlMessage.MetadataKnown told) {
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
