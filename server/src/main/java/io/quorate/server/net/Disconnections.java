package io.quorate.server.net;

import io.quorate.server.log.NodeLog;
import io.quorate.server.resp.ProtocolException;
import io.quorate.server.stats.Traffic;
import java.util.function.BooleanSupplier;

/// Counts and logs the clients that are disconnected for a fault, their own or the node's.
record Disconnections(Traffic traffic, BooleanSupplier mayLogMisuse) {

    void protocolError(ClientConnection client, ProtocolException wrong) {
        traffic.closed(Traffic.Closed.PROTOCOL_ERROR);
        if (!mayLogMisuse.getAsBoolean()) return;
        String address = client.state().address();
        NodeLog.warn("client.protocol-error", "id", client.id(), "address", address, "why", wrong.why());
    }

    /// @param key the limit
    /// @param replyBytes size of the unread replies in memory
    void overLimit(ClientConnection client, String key, long max, long replyBytes) {
        traffic.closed(Traffic.Closed.OVER_LIMIT);
        NodeLog.warn(
                "client.over-limit",
                "id",
                client.id(),
                "address",
                client.state().address(),
                "key",
                key,
                "max",
                max,
                "request-bytes",
                client.requestBytes(),
                "reply-bytes",
                replyBytes);
    }

    void tooSlow(ClientConnection client, long secondsMax) {
        traffic.closed(Traffic.Closed.OVER_LIMIT);
        NodeLog.warn(
                "client.too-slow",
                "id",
                client.id(),
                "address",
                client.state().address(),
                "key",
                "limits.input-stall",
                "max",
                secondsMax,
                "request-bytes",
                client.requestBytes());
    }

    void missedMessage(ClientConnection client) {
        traffic.closed(Traffic.Closed.MISSED_MESSAGE);
        if (mayLogMisuse.getAsBoolean())
            NodeLog.warn(
                    "client.missed-message",
                    "id",
                    client.id(),
                    "address",
                    client.state().address());
    }

    void internalError() {
        traffic.closed(Traffic.Closed.INTERNAL_ERROR);
    }
}
