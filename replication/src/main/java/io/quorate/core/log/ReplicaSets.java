package io.quorate.core.log;

import io.quorate.core.codec.Fields;
import io.quorate.core.identity.NodeId;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// The replica sets that a log names. The newest is in force as soon as it is in the log; if it is cut, the one before
/// is in force again.
///
/// @param named by offset: the set in force at the last entry that the state holds durably, and all later ones
/// @see <a href="https://web.stanford.edu/~ouster/cgi-bin/papers/OngaroPhD.pdf">Ongaro 2014, section 4.1</a>
public record ReplicaSets(List<Named> named) {
    /// No replica sets.
    public static final ReplicaSets NONE = new ReplicaSets(List.of());

    /// Smallest encoding of a set: offset, count, one node.
    private static final int NAMED_BYTES_MIN = 2 + NodeId.BYTES;

    /// A replica set, and the offset of the entry that names it.
    public record Named(long offset, List<NodeId> nodes) {
        public Named {
            nodes = List.copyOf(nodes);
        }
    }

    public ReplicaSets {
        named = List.copyOf(named);
    }

    /// The set in force; empty if the log names none.
    public Optional<Named> newest() {
        return named.isEmpty() ? Optional.empty() : Optional.of(named.getLast());
    }

    /// The sets, followed by a newer one.
    ReplicaSets with(Entry entry) {
        List<Named> more = new ArrayList<>(named);
        more.add(new Named(entry.offset(), entry.replicaSet()));
        return new ReplicaSets(more);
    }

    /// The sets that the log names up to an offset.
    public ReplicaSets cutAfter(long offset) {
        if (named.isEmpty() || named.getLast().offset() <= offset) return this;
        return new ReplicaSets(
                named.stream().filter(one -> one.offset() <= offset).toList());
    }

    /// The sets without those that were replaced up to an offset.
    ReplicaSets truncated(long offset) {
        int dropped = 0;
        while (dropped + 1 < named.size() && named.get(dropped + 1).offset() <= offset) dropped++;
        return dropped == 0 ? this : new ReplicaSets(named.subList(dropped, named.size()));
    }

    /// Appends the encoded sets to a sink.
    void encode(ByteSink sink) {
        sink.putVarint(named.size());
        for (Named one : named) {
            sink.putVarint(one.offset());
            Fields.put(sink, one.nodes(), NodeId::encode);
        }
    }

    /// Reads what [#encode(ByteSink)] wrote.
    ///
    /// @throws MalformedException if the bytes are not replica sets
    static ReplicaSets decode(ByteSource source) {
        return new ReplicaSets(
                Fields.list(source, NAMED_BYTES_MIN, from -> new Named(from.getVarint(), decodeNodes(from))));
    }

    /// Reads the nodes of one set.
    ///
    /// @throws MalformedException if the bytes are not a replica set
    static List<NodeId> decodeNodes(ByteSource source) {
        List<NodeId> nodes = Fields.list(source, NodeId.BYTES, NodeId::decode);
        if (nodes.isEmpty() || new TreeSet<>(nodes).size() < nodes.size()) {
            throw new MalformedException("a replica set without nodes, or with repeated ones: " + nodes);
        }
        return nodes;
    }

    @Override
    public String toString() {
        return named.toString();
    }
}
