package io.quorate.sim.fault;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.log.Message;
import io.quorate.core.log.MessageCodec;
import io.quorate.core.log.SnapshotId;
import io.quorate.core.node.transport.ControlCodec;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.node.transport.ShardNumber;
import io.quorate.core.quorum.QuorumCodec;
import io.quorate.core.quorum.QuorumMessage;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One message of a frame, as the network sees it.
///
/// @param partition the partition's code; 0 in protocols between whole nodes
/// @param kind the kind of the message within its protocol
/// @param round changes with the epoch, snapshot, link or process that the message belongs to
/// @param frame this message alone, without its shards: see [#addressed()]
public record WireMessage(
        NodeId from,
        NodeId to,
        Protocol protocol,
        int partition,
        int kind,
        long round,
        byte[] frame,
        ShardNumber shards) {
    /// The protocol of a message. `OTHER` stands for heartbeats, arrivals and services.
    public enum Protocol {
        LOG,
        CONFIRMATION,
        QUORUM,
        CONTROL,
        ROUTE,
        DETOUR,
        OTHER
    }

    // Kind bytes in a frame. They are fixed by the released protocol.
    private static final int OFFER = 11;
    private static final int CHUNK = 13;
    private static final int LEADERLESS = 127;
    private static final int CONTROL = 129;
    private static final int SHARD_NUMBER = 252;
    private static final int DETOUR = 253;

    /// Bytes of kind and length in front of each message.
    private static final int HEADER_BYTES = 5;

    /// Bits of a question's number, between leaderless replicas, that count the questions of one copy.
    private static final int QUESTION_BITS = 40;

    private WireMessage(NodeId from, NodeId to, Protocol protocol, int partition, int kind, long round, byte[] frame) {
        this(from, to, protocol, partition, kind, round, frame, ShardNumber.FIRST);
    }

    private WireMessage between(ShardNumber its) {
        return new WireMessage(from, to, protocol, partition, kind, round, frame, its);
    }

    /// A frame with this message alone.
    public byte[] addressed() {
        return addressed(List.of(this));
    }

    /// A frame with some messages between the same shards.
    public static byte[] addressed(List<WireMessage> messages) {
        var sink = new ByteSink(64);
        if (!messages.isEmpty() && !messages.getFirst().shards.equals(ShardNumber.FIRST))
            messages.getFirst().shards.put(sink);
        for (WireMessage message : messages) sink.putBytes(message.frame);
        return sink.toByteArray();
    }

    public ShardId sender() {
        return new ShardId(from, shards.from());
    }

    public ShardId receiver() {
        return new ShardId(to, shards.to());
    }

    /// The messages of a frame.
    public static List<WireMessage> split(NodeId from, NodeId to, byte[] frame) {
        var source = new ByteSource(frame);
        int first = source.peekByte();
        // Leaderless replicas without a node around them send bare messages.
        if (first < LEADERLESS && frame.length > 1) return List.of(ofQuorum(from, to, 0, source, frame));
        if (first != SHARD_NUMBER && first != DETOUR)
            return List.of(new WireMessage(from, to, Protocol.OTHER, 0, first, 0, frame));
        List<WireMessage> messages = new ArrayList<>(2);
        ShardNumber shards = ShardNumber.take(source);
        while (source.remaining() > 0) {
            int begin = frame.length - source.remaining();
            int kind = source.getByte();
            ByteSource body = source.slice(source.getInt());

            messages.add(of(from, to, kind, body, Arrays.copyOfRange(frame, begin, frame.length - source.remaining()))
                    .between(shards));
        }
        return messages;
    }

    private static WireMessage of(NodeId from, NodeId to, int kind, ByteSource body, byte[] frame) {
        if (MessageCodec.isBetweenShards(kind))
            return new WireMessage(from, to, Protocol.CONFIRMATION, 0, kind, body.getVarint(), frame);
        if (kind < LEADERLESS) {
            int partition = MessageCodec.partition(body);
            long round = body.getVarint();
            if (OFFER <= kind && kind <= CHUNK)
                round = (round << 16) + SnapshotId.decode(body).number();
            return new WireMessage(from, to, Protocol.LOG, partition, kind, round, frame);
        }
        if (kind == LEADERLESS) return ofQuorum(from, to, MessageCodec.partition(body), body, frame);
        // Most messages of the control plane begin with the start number of the asking process.
        if (kind == CONTROL)
            return new WireMessage(from, to, Protocol.CONTROL, 0, body.getByte(), body.getByte(), frame);
        if (kind == MessageKind.FORWARDING.code()) {
            int own = body.getByte();
            long originStart = body.getVarint();
            long targetStart = body.getVarint();
            // Later links between two nodes get higher numbers.
            long link = (originStart << 40) + (body.getVarint() << 16) + targetStart;
            return new WireMessage(from, to, Protocol.ROUTE, 0, own, link, frame);
        }
        return new WireMessage(from, to, kind == DETOUR ? Protocol.DETOUR : Protocol.OTHER, 0, kind, 0, frame);
    }

    private static WireMessage ofQuorum(NodeId from, NodeId to, int partition, ByteSource body, byte[] frame) {
        return new WireMessage(
                from, to, Protocol.QUORUM, partition, body.getByte(), body.getVarint() >> QUESTION_BITS, frame);
    }

    /// The content, if the message is between the replicas of a partition's log; null otherwise.
    public @Nullable Message inLog(int code) {
        if (protocol != Protocol.LOG || partition != code) return null;
        return ((MessageCodec.Addressed) MessageCodec.decode(new ByteSource(frame))).message();
    }

    /// The content, if the message is between leaderless replicas; null otherwise.
    public @Nullable QuorumMessage inQuorum() {
        if (protocol != Protocol.QUORUM) return null;
        if (frame[0] != LEADERLESS) return QuorumCodec.decode(new ByteSource(frame));
        ByteSource body = body();
        int _ = MessageCodec.partition(body);
        return QuorumCodec.decode(body);
    }

    /// The content, if the message is one of the control plane; null otherwise.
    public @Nullable ControlMessage inControlPlane() {
        return protocol == Protocol.CONTROL ? ControlCodec.decode(body()) : null;
    }

    /// The bytes behind kind and length.
    ByteSource body() {
        var source = new ByteSource(frame);
        var _ = source.slice(HEADER_BYTES);
        return source;
    }

    /// The messages that begin a detour with this one; none if the sender only passes them on.
    List<WireMessage> wrapped() {
        ByteSource body = body();
        NodeId origin = NodeId.decode(body);
        NodeId target = NodeId.decode(body);
        body.getByte(); // the urgency
        return origin.equals(from) ? split(origin, target, body.getBytes(body.remaining())) : List.of();
    }
}
