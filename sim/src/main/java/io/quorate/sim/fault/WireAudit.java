package io.quorate.sim.fault;

import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.log.MessageCodec;
import io.quorate.core.log.ShardMessage;
import io.quorate.core.wire.ByteSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Follows the links of routers, the epochs of leaders and the confirmations of reads, by the messages that nodes send.
public final class WireAudit {
    // Kind bytes within the protocols.
    private static final int ASKING = 1;
    private static final int ANSWERING = 2;
    private static final int CONFIRMED = 10;
    private static final int APPEND = 6;
    private static final int NOTED = 4;
    private static final int HAND_OVER = 5;

    private record Copy(long node, long partition) {}

    private record Direction(long from, long to) {
        Direction(NodeId from, NodeId to) {
            this(from.value(), to.value());
        }
    }

    /// The highest numbers that one end of a link has sent and acknowledged.
    private static final class LinkEnd {
        long sent;
        long taken;
    }

    private record Way(ShardId from, ShardId to, int kind) {}

    private final Map<Way, NavigableMap<Long, LinkEnd>> links = new LinkedHashMap<>();
    private final Map<Direction, Long> confirmedNanos = new LinkedHashMap<>();
    private final Map<Direction, Long> grantedNanos = new LinkedHashMap<>();

    /// The newest epoch in which each copy has sent entries.
    private final Map<Copy, Long> ledEpochs = new LinkedHashMap<>();

    /// Takes a message that is sent now.
    ///
    /// @throws IllegalStateException if the sender has mixed up two links or epochs
    public void sent(WireMessage message, long nowNanos) {
        switch (message.protocol()) {
            case DETOUR -> message.wrapped().forEach(inner -> sent(inner, nowNanos));
            case CONFIRMATION -> {
                if (message.kind() == CONFIRMED) confirms(message, nowNanos);
            }
            case ROUTE -> {
                if (message.kind() <= ANSWERING) checkNumbers(message);
            }
            case LOG -> {
                if (message.kind() == APPEND)
                    ledEpochs.put(new Copy(message.from().value(), message.partition()), message.round());
            }
            case CONTROL -> {
                if (message.kind() == NOTED
                        && hasLedAfter(
                                message.from(),
                                PartitionId.SYSTEM.code(),
                                fields(message).getVarint())) {
                    throw new IllegalStateException(
                            message.from() + " takes a report that was meant for a former controller");
                }
            }
            case QUORUM, OTHER -> {}
        }
    }

    private void confirms(WireMessage message, long nowNanos) {
        var direction = new Direction(message.from(), message.to());
        confirmedNanos.put(direction, nowNanos);
        var answer = (ShardMessage.Confirmed) MessageCodec.decodeBetweenShards(CONFIRMED, message.body());
        if (answer.leaseNanos() > 0) grantedNanos.put(direction, nowNanos);
    }

    private boolean hasLedAfter(NodeId node, long partition, long epoch) {
        return ledEpochs.getOrDefault(new Copy(node.value(), partition), 0L) > epoch;
    }

    /// The bytes behind the kind that a message has within its protocol.
    private static ByteSource fields(WireMessage message) {
        ByteSource fields = message.body();
        fields.getByte();
        return fields;
    }

    private void checkNumbers(WireMessage message) {
        ByteSource body = fields(message);
        for (int part = 0; part < 3; part++) body.getVarint(); // the link's name
        long taken = body.getVarint();
        LinkEnd own = ends(message.sender(), message.receiver(), message.kind())
                .computeIfAbsent(message.round(), _ -> new LinkEnd());
        LinkEnd other = otherEnds(message).getOrDefault(message.round(), new LinkEnd());
        if (taken < own.taken || taken > other.sent) {
            throw new IllegalStateException(message.from() + " acknowledges " + taken + " messages of a link after "
                    + own.taken + ", and " + message.to() + " has sent " + other.sent);
        }
        own.taken = taken;
        own.sent = Math.max(own.sent, body.getVarint());
    }

    private NavigableMap<Long, LinkEnd> ends(ShardId from, ShardId to, int kind) {
        return links.computeIfAbsent(new Way(from, to, kind), _ -> new TreeMap<>());
    }

    private NavigableMap<Long, LinkEnd> otherEnds(WireMessage message) {
        return ends(message.receiver(), message.sender(), message.kind() == ASKING ? ANSWERING : ASKING);
    }

    /// True for a message of a link that its receiver has replaced, or an order to hand over a reign that has ended.
    public boolean isObsolete(WireMessage message) {
        if (message.protocol() == WireMessage.Protocol.CONTROL && message.kind() == HAND_OVER) {
            ByteSource fields = fields(message);
            return hasLedAfter(message.to(), fields.getVarint(), fields.getVarint());
        }
        return message.protocol() == WireMessage.Protocol.ROUTE
                && otherEnds(message).higherKey(message.round()) != null;
    }

    /// The last time that a node has confirmed the reads of another; -1 if it never has.
    public long confirmedNanos(NodeId from, NodeId to) {
        return confirmedNanos.getOrDefault(new Direction(from, to), -1L);
    }

    /// The last time that a node has granted another a lease; the lowest `long` if it never has.
    public long grantedNanos(NodeId from, NodeId to) {
        return grantedNanos.getOrDefault(new Direction(from, to), Long.MIN_VALUE);
    }
}
