package io.quorate.core.control.metadata;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The addresses of a node's ports, as its [Description] publishes them.
///
/// Each entry of [Description#addresses()] has the form `port=host:port`, with an IPv6 host in brackets. Entries for
/// ports unknown here belong to another version.
///
/// Older programs need all of `peer`, `plain` and `direct`. So a port that is switched off has the address of another
/// port for clients, and [#forClients] and [#forClusterClients] say which ports are open.
///
/// @param peer for other nodes
/// @param plain for clients that know of no cluster; any node serves any key there
/// @param direct for cluster clients, which ask each node for the keys that it leads
/// @param tls as `plain`, with TLS
/// @param tlsDirect as `direct`, with TLS
public record Addresses(
        Endpoint peer, Endpoint plain, Endpoint direct, Optional<Endpoint> tls, Optional<Endpoint> tlsDirect) {
    private static final String PEER = "peer=";
    private static final String PLAIN = "plain=";
    private static final String DIRECT = "direct=";
    private static final String TLS = "tls=";
    private static final String TLS_DIRECT = "tls-direct=";

    /// The addresses of a node without TLS.
    public Addresses(Endpoint peer, Endpoint plain, Endpoint direct) {
        this(peer, plain, direct, Optional.empty(), Optional.empty());
    }

    /// A host and a port.
    ///
    /// @param host a name or an address; IPv6 without brackets
    /// @param port 1 to 65535
    public record Endpoint(String host, int port) {
        private static final int PORT_MAX = 65_535;

        public Endpoint {
            if (host.isEmpty() || port < 1 || port > PORT_MAX) {
                throw new IllegalArgumentException("address '" + host + "', port " + port
                        + " (must be a host and a port from 1 to " + PORT_MAX + ")");
            }
        }

        /// Reads what [#toString] wrote; empty if the text has another form.
        public static Optional<Endpoint> parse(String text) {
            int colon = text.lastIndexOf(':');
            if (colon < 1) return Optional.empty();
            String host = text.substring(0, colon);
            boolean isBracketed = host.startsWith("[") && host.endsWith("]");
            try {
                int port = Integer.parseInt(text.substring(colon + 1));
                return Optional.of(new Endpoint(isBracketed ? host.substring(1, host.length() - 1) : host, port));
            } catch (IllegalArgumentException _) { // not a number, or not a port
                return Optional.empty();
            }
        }

        @Override
        public String toString() {
            return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
        }
    }

    /// The addresses in a description; empty if any is missing or malformed.
    public static Optional<Addresses> of(Description description) {
        Optional<Endpoint> peer = find(description.addresses(), PEER);
        Optional<Endpoint> plain = find(description.addresses(), PLAIN);
        Optional<Endpoint> direct = find(description.addresses(), DIRECT);
        if (peer.isEmpty() || plain.isEmpty() || direct.isEmpty()) return Optional.empty();
        return Optional.of(new Addresses(
                peer.get(),
                plain.get(),
                direct.get(),
                find(description.addresses(), TLS),
                find(description.addresses(), TLS_DIRECT)));
    }

    /// The addresses of a node that has the given ports, of which `plain` or `tls` must be one.
    public static Addresses ofOpen(
            Endpoint peer,
            Optional<Endpoint> plain,
            Optional<Endpoint> direct,
            Optional<Endpoint> tls,
            Optional<Endpoint> tlsDirect) {
        Endpoint any = plain.or(() -> tls).orElseThrow();
        return new Addresses(peer, any, direct.or(() -> tlsDirect).orElse(any), tls, tlsDirect);
    }

    /// The port for clients with or without TLS; empty if the node has none.
    public Optional<Endpoint> forClients(boolean isTls) {
        if (isTls) return tls;
        return tls.equals(Optional.of(plain)) ? Optional.empty() : Optional.of(plain);
    }

    /// The port for cluster clients with or without TLS; empty if the node has none.
    public Optional<Endpoint> forClusterClients(boolean isTls) {
        if (isTls) return tlsDirect;
        return direct.equals(plain) || tlsDirect.equals(Optional.of(direct)) ? Optional.empty() : Optional.of(direct);
    }

    private static Optional<Endpoint> find(List<String> entries, String port) {
        return entries.stream()
                .filter(entry -> entry.startsWith(port))
                .findFirst()
                .flatMap(entry -> Endpoint.parse(entry.substring(port.length())));
    }

    /// The entries for [Description#addresses()].
    public List<String> entries() {
        List<String> entries = new ArrayList<>();
        entries.add(PEER + peer);
        entries.add(PLAIN + plain);
        entries.add(DIRECT + direct);
        tls.ifPresent(its -> entries.add(TLS + its));
        tlsDirect.ifPresent(its -> entries.add(TLS_DIRECT + its));
        return entries;
    }
}
