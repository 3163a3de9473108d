package io.quorate.core.control.bootstrap;

import io.quorate.core.codec.Fields;
import io.quorate.core.control.metadata.Addresses;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.identity.NodeId;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The message by which a node without a cluster introduces itself to the nodes of its list.
///
/// @param newcomer the sender; its description contains [Addresses]
/// @param list peer addresses of all nodes that should form a cluster, including the sender's, in any order
/// @param state content of the sender's folder
/// @param restore the address of the backup with which a new cluster is to begin; empty for none
public record Introduction(Newcomer newcomer, List<String> list, State state, String restore) {
    /// Prefix of the backup's entry in the encoded list. Older programs so see another list, and form no cluster.
    private static final String RESTORE = "restore=";

    /// Last entry in the encoded list of a front end, whose weight older programs could not read.
    private static final String FRONT_END = "weight=0";

    private static final int EMPTY = 1;
    private static final int SETTLED = 2;
    private static final int ALONE = 3;

    public Introduction {
        list = List.copyOf(list);
    }

    /// The introduction of a node that names no backup.
    public Introduction(Newcomer newcomer, List<String> list, State state) {
        this(newcomer, list, state, "");
    }

    /// Content of a node's folder.
    public sealed interface State {
        /// No data yet.
        ///
        /// @param pledgedTo the node that may form the cluster; durable before other nodes learn of it
        record Empty(Optional<NodeId> pledgedTo) implements State {}

        /// Data of a single node, which becomes that of the cluster.
        ///
        /// @param pledgedTo the node itself, once it is going to form the cluster
        record Alone(Optional<NodeId> pledgedTo) implements State {}

        /// Data of a cluster that the node belongs to.
        record Settled(long clusterId) implements State {}
    }

    Introduction listing(List<String> places) {
        return new Introduction(newcomer, places, state, restore);
    }

    String name() {
        return newcomer.description().name();
    }

    /// The address of the sender's peer port, as the lists contain it; empty if it is not published.
    String place() {
        return Addresses.of(newcomer.description())
                .map(addresses -> addresses.peer().toString())
                .orElse("");
    }

    NodeId id() {
        return newcomer.process().node();
    }

    Optional<NodeId> pledgedTo() {
        return switch (state) {
            case State.Empty empty -> empty.pledgedTo();
            case State.Alone alone -> alone.pledgedTo();
            case State.Settled _ -> Optional.empty();
        };
    }

    /// True if the sender holds single-node data.
    boolean hasData() {
        return state instanceof State.Alone;
    }

    boolean isPledgedTo(NodeId former) {
        return pledgedTo().filter(former::equals).isPresent();
    }

    /// True if the sender is going to form the cluster itself.
    boolean isFormer() {
        return isPledgedTo(id());
    }

    /// Appends the encoded introduction to a sink.
    public void encode(ByteSink sink) {
        newcomer.holdingData().encode(sink);
        List<String> entries = new ArrayList<>(list);
        if (!restore.isEmpty()) entries.add(RESTORE + restore);
        if (newcomer.isFrontEnd()) entries.add(FRONT_END);
        Fields.put(sink, entries, Fields::putText);
        switch (state) {
            case State.Empty empty -> {
                sink.putByte(EMPTY);
                Fields.put(sink, empty.pledgedTo(), NodeId::encode);
            }
            case State.Alone alone -> {
                sink.putByte(ALONE);
                Fields.put(sink, alone.pledgedTo(), NodeId::encode);
            }
            case State.Settled settled -> {
                sink.putByte(SETTLED);
                sink.putLong(settled.clusterId());
            }
        }
    }

    /// Reads what [#encode] wrote.
    ///
    /// @throws MalformedException if the bytes are not an introduction
    public static Introduction decode(ByteSource source) {
        try {
            Newcomer newcomer = Newcomer.decode(source);
            List<String> list = new ArrayList<>(Fields.list(source, 1, ByteSource::getText));
            if (list.remove(FRONT_END)) newcomer = newcomer.weighing(0);
            boolean restores = !list.isEmpty() && list.getLast().startsWith(RESTORE);
            String restore = restores ? list.removeLast().substring(RESTORE.length()) : "";
            return new Introduction(newcomer, list, state(source), restore);
        } catch (IllegalArgumentException wrong) {
            throw new MalformedException("an invalid introduction: " + wrong.getMessage());
        }
    }

    private static State state(ByteSource source) {
        int state = source.getByte();
        return switch (state) {
            case EMPTY -> new State.Empty(Fields.optional(source, NodeId::decode));
            case ALONE -> new State.Alone(Fields.optional(source, NodeId::decode));
            case SETTLED -> new State.Settled(source.getLong());
            default -> throw new MalformedException(state + " is no known state of a folder");
        };
    }
}
