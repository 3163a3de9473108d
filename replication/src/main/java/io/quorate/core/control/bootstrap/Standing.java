package io.quorate.core.control.bootstrap;

import io.quorate.core.codec.Fields;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.ChangeCodec;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.List;
import java.util.Optional;

/// The content of a node's folder about the node: its identity and its cluster. Durable before other nodes learn any of
/// it.
///
/// @param node drawn at random when the folder was created
/// @param starts number of processes that have used the folder, including the running one
/// @param pledgedTo the node that may form the cluster which this one will belong to
/// @param cluster the cluster that the node belongs to
public record Standing(NodeId node, long starts, Optional<NodeId> pledgedTo, Optional<Belonging> cluster) {
    /// First byte of the encoding: its version.
    private static final int VERSION = 1;

    /// Membership in a cluster.
    ///
    /// @param clusterId identifies the cluster
    /// @param founding the change that formed the cluster, if this node is a founder
    /// @param contacts nodes through which it joins, if it is not a founder
    /// @param seed the backup with which the cluster has begun, if this node is a founder
    public record Belonging(
            long clusterId, Optional<Change.Formed> founding, List<NodeId> contacts, Optional<Seed> seed) {
        public Belonging {
            contacts = List.copyOf(contacts);
        }

        /// Membership without a backup to fetch.
        public Belonging(long clusterId, Optional<Change.Formed> founding, List<NodeId> contacts) {
            this(clusterId, founding, contacts, Optional.empty());
        }
    }

    /// The standing in a new folder.
    ///
    /// @param node drawn at random
    public static Standing first(NodeId node) {
        return new Standing(node, 0, Optional.empty(), Optional.empty());
    }

    /// The process that currently uses the folder.
    public ProcessId process() {
        return new ProcessId(node, starts);
    }

    /// The state of the folder, as other nodes are told.
    ///
    /// @param hasData whether the folder contains single-node data
    public Introduction.State state(boolean hasData) {
        if (cluster.isPresent())
            return new Introduction.State.Settled(cluster.get().clusterId());
        // A pledge from when the folder was empty no longer holds: this data must not go into another node's cluster.
        return hasData
                ? new Introduction.State.Alone(pledgedTo.filter(node::equals))
                : new Introduction.State.Empty(pledgedTo);
    }

    /// The standing after another start.
    public Standing startedAgain() {
        return new Standing(node, starts + 1, pledgedTo, cluster);
    }

    /// The standing after a pledge to a node that may form a cluster.
    public Standing pledgedTo(NodeId former) {
        return new Standing(node, starts, Optional.of(former), cluster);
    }

    /// The standing of a node in a cluster.
    public Standing belonging(Belonging belonging) {
        return new Standing(node, starts, pledgedTo, Optional.of(belonging));
    }

    /// Appends the encoded standing to a sink.
    public void encode(ByteSink sink) {
        sink.putByte(VERSION);
        node.encode(sink);
        sink.putVarint(starts);
        Fields.put(sink, pledgedTo, NodeId::encode);
        Fields.put(sink, cluster, (belonging, to) -> {
            to.putLong(belonging.clusterId());
            Fields.put(to, belonging.founding(), ChangeCodec::encode);
            Fields.put(to, belonging.contacts(), NodeId::encode);
            Seed.append(belonging.seed(), to);
        });
    }

    /// Reads what [#encode] wrote.
    ///
    /// @throws MalformedException if the bytes are not a standing
    public static Standing decode(ByteSource source) {
        int version = source.getByte();
        if (version != VERSION) throw new MalformedException("version " + version + " of a node's standing is unknown");
        return new Standing(
                NodeId.decode(source),
                source.getVarint(),
                Fields.optional(source, NodeId::decode),
                Fields.optional(source, Standing::belonging));
    }

    private static Belonging belonging(ByteSource source) {
        return new Belonging(
                source.getLong(),
                Fields.optional(source, Standing::founding),
                Fields.list(source, NodeId.BYTES, NodeId::decode),
                Seed.rest(source));
    }

    static Change.Formed founding(ByteSource source) {
        if (ChangeCodec.decode(source) instanceof Change.Formed formed) return formed;
        throw new MalformedException("the first change of a cluster does not form it");
    }
}
