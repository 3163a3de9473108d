package io.quorate.server.command;

import io.quorate.core.command.Caller;
import io.quorate.core.shard.request.Connection;
import io.quorate.server.config.Ports;
import io.quorate.server.net.ClientConnection;
import java.util.Locale;

/// The mode that a port reports. Tools choose by it how they send requests.
///
/// The plain port answers for every key and never with `MOVED`, also in a cluster: its clients see a single server.
/// The direct port of a cluster's node behaves like a node of a Redis Cluster. The Sentinel port differs from the
/// plain port only in what it says about itself.
enum Mode {
    STANDALONE,
    CLUSTER,
    SENTINEL;

    /// The mode of the port that a client uses.
    static Mode of(Host host, Caller caller) {
        // The caller of a script may be a client of another node.
        boolean isDirect = ((Connection) caller).kind() == Connection.Kind.DIRECT;
        if (((Connection) caller).client() instanceof ClientConnection client) {
            Ports ports = host.facts().ports();
            int own = client.state().isTls() ? ports.tlsSentinel() : ports.sentinel();
            if (own != Ports.NONE && client.state().localAddress().endsWith(":" + own)) return SENTINEL;
        }
        return isDirect && host.topology().isPresent() ? CLUSTER : STANDALONE;
    }

    /// The mode in the format of `HELLO` and `INFO`.
    String printed() {
        return name().toLowerCase(Locale.ROOT);
    }
}
