package io.quorate.sim.fault;

import io.quorate.core.identity.NodeId;
import io.quorate.core.wire.ByteSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Follows the links of routers and the confirmations of reads, by the messages that nodes send.
public final class WireAudit {
    // Kind bytes within the protocols.
    private static final int ASKING = 1;
    private static final int ANSWERING = 2;
    private static final int CONFIRMED = 10;

    private record Direction(long from, long to, int kind) {
        Direction(NodeId from, NodeId to, int kind) {
            this(from.value(), to.value(), kind);
        }
    }

    /// The highest numbers that one end of a link has sent and acknowledged.
    private static final class LinkEnd {
        long sent;
        long taken;
    }

    private final Map<Direction, NavigableMap<Long, LinkEnd>> links = new LinkedHashMap<>();
    private final Map<Direction, Long> confirmedNanos = new LinkedHashMap<>();

    /// Takes a message that is sent now.
    ///
    /// @throws IllegalStateException if the sender has mixed up two links
    public void sent(WireMessage message, long nowNanos) {
        switch (message.protocol()) {
            case DETOUR -> message.wrapped().forEach(inner -> sent(inner, nowNanos));
            case CONFIRMATION ->
                confirmedNanos.put(new Direction(message.from(), message.to(), message.kind()), nowNanos);
            case ROUTE -> {
                if (message.kind() <= ANSWERING) checkNumbers(message);
            }
            case LOG, QUORUM, CONTROL, OTHER -> {}
        }
    }

    private void checkNumbers(WireMessage message) {
        ByteSource body = message.body();
        body.getByte();
        for (int part = 0; part < 3; part++) body.getVarint(); // the link's name
        long taken = body.getVarint();
        LinkEnd own =
                ends(message.from(), message.to(), message.kind()).computeIfAbsent(message.round(), _ -> new LinkEnd());
        LinkEnd other = otherEnds(message).getOrDefault(message.round(), new LinkEnd());
        if (taken < own.taken || taken > other.sent) {
            throw new IllegalStateException(message.from() + " acknowledges " + taken + " messages of a link after "
                    + own.taken + ", and " + message.to() + " has sent " + other.sent);
        }
        own.taken = taken;
        own.sent = Math.max(own.sent, body.getVarint());
    }

    private NavigableMap<Long, LinkEnd> ends(NodeId from, NodeId to, int kind) {
        return links.computeIfAbsent(new Direction(from, to, kind), _ -> new TreeMap<>());
    }

    private NavigableMap<Long, LinkEnd> otherEnds(WireMessage message) {
        return ends(message.to(), message.from(), message.kind() == ASKING ? ANSWERING : ASKING);
    }

    /// True for a message between routers whose receiver has already used a later link.
    public boolean isOfFormerLink(WireMessage message) {
        return message.protocol() == WireMessage.Protocol.ROUTE
                && otherEnds(message).higherKey(message.round()) != null;
    }

    /// The last time that a node has confirmed the reads of another; -1 if it never has.
    public long confirmedNanos(NodeId from, NodeId to) {
        return confirmedNanos.getOrDefault(new Direction(from, to, CONFIRMED), -1L);
    }
}
