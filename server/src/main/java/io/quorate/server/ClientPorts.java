package io.quorate.server;

import io.netty.channel.EventLoop;
import io.quorate.core.shard.request.Connection;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Key;
import io.quorate.server.config.Keys;
import io.quorate.server.config.Ports;
import io.quorate.server.config.TlsKeys;
import io.quorate.server.log.NodeLog;
import io.quorate.server.net.EarlyClient;
import io.quorate.server.net.Listener;
import io.quorate.server.net.Transport;
import io.quorate.server.tls.Handshakes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.List;

/// A node's ports for clients: with and without TLS, and the same two for cluster clients and for those of Sentinel.
final class ClientPorts {
    private final EventLoop loop;
    private final Transport transport;
    private final Configuration configuration;
    private final Handshakes handshakes;
    /// Complete before the shard's thread first uses it.
    private final List<Listener> listeners = new ArrayList<>();

    /// Their clients wait until the node serves: they would remember the mode that early clients are told.
    private List<Listener> sentinels = List.of();

    private final Ports numbers;

    /// Opens `port` and `tls-port`. After a failure the end of the event loop closes those that are open.
    ClientPorts(EventLoop loop, Transport transport, Configuration configuration, Handshakes handshakes)
            throws StartException {
        this.loop = loop;
        this.transport = transport;
        this.configuration = configuration;
        this.handshakes = handshakes;
        numbers = new Ports(
                configuration,
                open(Keys.PORT, configuration.count(Keys.PORT), Connection.Kind.PLAIN),
                open(TlsKeys.PORT, configuration.count(TlsKeys.PORT), Connection.Kind.PLAIN));
        if (configuration.get(Keys.PORT) == 0 && numbers.tls() != Ports.NONE) {
            NodeLog.warn(
                    "port.plain",
                    "port",
                    numbers.plain(),
                    "why",
                    "port=0 opens any free port, without TLS; unlike in Redis, port=-1 switches the plain port off");
        }
    }

    /// Opens the ports that call themselves Sentinels.
    void openSentinels() throws StartException {
        int first = listeners.size();
        open(Keys.SENTINEL_PORT, numbers.sentinel(), Connection.Kind.PLAIN);
        open(TlsKeys.SENTINEL_PORT, numbers.tlsSentinel(), Connection.Kind.PLAIN);
        sentinels = List.copyOf(listeners.subList(first, listeners.size()));
    }

    /// Opens the ports for cluster clients.
    void openDirect() throws StartException {
        open(Keys.DIRECT_PORT, numbers.direct(), Connection.Kind.DIRECT);
        open(TlsKeys.DIRECT_PORT, numbers.tlsDirect(), Connection.Kind.DIRECT);
        if (numbers.plain() == Ports.NONE && numbers.direct() != Ports.NONE) {
            NodeLog.warn(
                    "port.plain",
                    "port",
                    numbers.direct(),
                    "why",
                    "direct-port is set, and serves without TLS although port=-1; direct-port=-1 switches it off");
        }
    }

    /// @return the port's number, also if any free port was asked for
    private int open(Key<Long> key, int number, Connection.Kind kind) throws StartException {
        if (number == Ports.NONE) return number;
        var port = new Listener.Port(key.name(), number, kind, TlsKeys.all().contains(key));
        String host = configuration.get(Keys.HOST);
        try {
            listeners.add(Listener.open(loop, transport, configuration, port, handshakes));
            return listeners.getLast().port();
        } catch (IOException failure) {
            if (!isOfThisMachine(host)) {
                throw new StartException(
                        "host: " + host + " is not an address of this machine (set one that is, or"
                                + " 0.0.0.0 for all of them; --advertise sets the address that others use)",
                        failure);
            }
            throw new StartException(
                    key.name() + ": " + number + (kind == Connection.Kind.PLAIN ? " on " + host : "")
                            + " cannot be opened: " + failure.getMessage() + " (set another with --" + key.name() + ")",
                    failure);
        }
    }

    private static boolean isOfThisMachine(String host) throws StartException {
        try {
            InetAddress address = InetAddress.getByName(host);
            return address.isLoopbackAddress()
                    || address.isAnyLocalAddress()
                    || NetworkInterface.getByInetAddress(address) != null;
        } catch (IOException unknown) {
            throw new StartException("host: " + host + " (unknown host; must be an address of this machine)", unknown);
        }
    }

    /// The numbers of all ports of the node.
    Ports numbers() {
        return numbers;
    }

    /// Answers early clients, until [#accept]. On the shard's thread.
    void greet(EarlyClient.Service service) {
        for (Listener listener : listeners) if (!sentinels.contains(listener)) listener.greet(service);
    }

    /// See [Listener#accept].
    void accept(List<Listener.Door> doors) {
        for (Listener listener : listeners) listener.accept(doors);
    }

    /// Accepts no more connections.
    void close() {
        for (Listener listener : listeners) listener.close();
    }
}
