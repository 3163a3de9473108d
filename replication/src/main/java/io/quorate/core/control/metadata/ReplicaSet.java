package io.quorate.core.control.metadata;

import io.quorate.core.codec.Fields;
import io.quorate.core.identity.NodeId;
import io.quorate.core.table.PlacementClass;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/// The nodes whose copies of a partition count. Sets with the same nodes are equal.
///
/// @param nodes 1 to [#NODES_MAX] nodes, in ascending order, without repetition
public record ReplicaSet(List<NodeId> nodes) {
    /// The largest n, plus the replica that is added before another one is removed.
    public static final int NODES_MAX = PlacementClass.N_MAX + 1;

    public ReplicaSet {
        nodes = List.copyOf(new TreeSet<>(nodes));
        if (nodes.isEmpty() || nodes.size() > NODES_MAX) {
            throw new IllegalArgumentException(
                    "a replica set of " + nodes.size() + " nodes (must be 1 to " + NODES_MAX + ")");
        }
    }

    /// The set of the given nodes, in any order.
    public static ReplicaSet of(Collection<NodeId> nodes) {
        return new ReplicaSet(List.copyOf(nodes));
    }

    public boolean contains(NodeId node) {
        return nodes.contains(node);
    }

    public int size() {
        return nodes.size();
    }

    /// Number of replicas that form a majority.
    public int majority() {
        return nodes.size() / 2 + 1;
    }

    /// The set with one more node.
    public ReplicaSet with(NodeId node) {
        var more = new ArrayList<>(nodes);
        more.add(node);
        return of(more);
    }

    /// The set without a node, which must not be its last.
    public ReplicaSet without(NodeId node) {
        return of(nodes.stream().filter(each -> !each.equals(node)).toList());
    }

    /// True if the sets differ by exactly one node more or less. Majorities of such sets always overlap; those of
    /// sets that differ by more need not.
    public boolean differsByOne(ReplicaSet other) {
        return switch (other.size() - size()) {
            case 1 -> other.nodes.containsAll(nodes);
            case -1 -> nodes.containsAll(other.nodes);
            default -> false;
        };
    }

    void encode(ByteSink sink) {
        Fields.put(sink, nodes, NodeId::encode);
    }

    static ReplicaSet decode(ByteSource source) {
        return of(Fields.list(source, NodeId.BYTES, NodeId::decode));
    }

    @Override
    public String toString() {
        return nodes.toString();
    }
}
