package io.quorate.server.cluster;

import io.quorate.core.control.metadata.Addresses;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.ConfigurationException;
import io.quorate.server.config.Keys;
import io.quorate.server.config.Ports;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The configured addresses of this node and of the nodes with which it forms a cluster.
///
/// @param own addresses of this node's ports
/// @param list peer addresses of the nodes that are to form the cluster; empty if not set
/// @param isPool whether the entries of the list are names for many nodes: see [Discovery]
public record OwnAddresses(Addresses own, List<Endpoint> list, boolean isPool) {
    public OwnAddresses {
        list = List.copyOf(list);
    }

    /// Reads the addresses from the configuration. May block on name lookups.
    ///
    /// @throws ConfigurationException if the settings contradict each other
    public static OwnAddresses of(Ports ports) {
        int peerPort = ports.peer();
        List<Endpoint> list = list(ports.configuration().get(Keys.JOIN), peerPort);
        boolean isExpecting = ports.configuration().get(Keys.EXPECT) > 0;
        boolean isPool = isExpecting && !list.isEmpty()
                || list.size() == 1 && Discovery.resolve(list).size() > 1;
        String host = host(ports.configuration(), isPool ? candidates(ports.configuration(), list) : list, peerPort);
        Addresses own = Addresses.ofOpen(
                new Endpoint(host, peerPort),
                endpoint(host, ports.plain()),
                endpoint(host, ports.direct()),
                endpoint(host, ports.tls()),
                endpoint(host, ports.tlsDirect()));
        return new OwnAddresses(own, list, isPool);
    }

    /// The addresses of a pool among which this node's own is to be found; none if it listens on a single one.
    private static List<Endpoint> candidates(Configuration configuration, List<Endpoint> names) {
        return isWildcard(configuration.get(Keys.HOST)) ? Discovery.resolve(names) : List.of();
    }

    private static Optional<Endpoint> endpoint(String host, int port) {
        return port == Ports.NONE ? Optional.empty() : Optional.of(new Endpoint(host, port));
    }

    private static List<Endpoint> list(String join, int peerPort) {
        List<Endpoint> list = new ArrayList<>();
        if (join.isBlank()) return list;
        for (String entry : join.split(",", -1)) {
            String address = entry.strip();
            list.add(Endpoint.parse(hasPort(address) ? address : bracketed(address) + ":" + peerPort)
                    .orElseThrow(() -> new ConfigurationException("join: '" + address
                            + "' (must be address or address:port, with IPv6 addresses in brackets)")));
        }
        return list;
    }

    private static boolean hasPort(String address) {
        return address.startsWith("[") ? address.indexOf("]:") > 0 : address.indexOf(':') >= 0 && !isBareIpV6(address);
    }

    private static String bracketed(String address) {
        return isBareIpV6(address) ? "[" + address + "]" : address;
    }

    private static boolean isBareIpV6(String address) {
        return !address.startsWith("[") && address.indexOf(':') != address.lastIndexOf(':');
    }

    /// The address by which others reach this node: `advertise`, else its entry in `join`, else `host`.
    private static String host(Configuration configuration, List<Endpoint> list, int peerPort) {
        String told = configuration.get(Keys.ADVERTISE);
        if (!told.isEmpty()) return told;
        List<Endpoint> listed = list.stream()
                .filter(entry -> entry.port() == peerPort && isOfThisMachine(entry.host()))
                .toList();
        String listening = configuration.get(Keys.HOST);
        // A node that was told to listen on one address is not reached at another one of its machine.
        boolean isBound = !isWildcard(listening)
                && !listening.equals(Configuration.defaults().get(Keys.HOST));
        String host = listed.stream()
                .map(Endpoint::host)
                .filter(entry -> isSame(entry, listening))
                .findFirst()
                .orElseGet(() ->
                        isBound ? listening : only(listed).map(Endpoint::host).orElse(listening));
        if (isWildcard(host)) {
            throw new ConfigurationException("advertise: not set, and host " + host
                    + " means all addresses of this machine: set the one that the other nodes use");
        }
        return host;
    }

    /// The only entry that is an address of this machine; empty if there is none.
    ///
    /// @throws ConfigurationException if there are several: two nodes that both think they are the same entry never
    ///     form a cluster
    private static Optional<Endpoint> only(List<Endpoint> listed) {
        if (listed.size() > 1) {
            throw new ConfigurationException("join: " + listed.get(0) + " and " + listed.get(1)
                    + " are both addresses of this machine (set host or advertise to the one of this node)");
        }
        return listed.stream().findFirst();
    }

    /// True if any address of a name is the one on which this node listens.
    private static boolean isSame(String name, String listening) {
        try {
            return List.of(InetAddress.getAllByName(name)).contains(InetAddress.getByName(listening));
        } catch (UnknownHostException unknown) {
            return false;
        }
    }

    /// An address at which a node reaches itself, given the one on which it listens.
    public static String reachable(String listening) {
        return isWildcard(listening) ? InetAddress.getLoopbackAddress().getHostAddress() : listening;
    }

    private static boolean isWildcard(String host) {
        try {
            return InetAddress.getByName(host).isAnyLocalAddress();
        } catch (UnknownHostException unknown) {
            return false; // opening the port reports it
        }
    }

    private static boolean isOfThisMachine(String host) {
        try {
            for (InetAddress address : InetAddress.getAllByName(host)) {
                if (address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null) return true;
            }
            return false;
        } catch (UnknownHostException | SocketException elsewhere) {
            return false;
        }
    }
}
