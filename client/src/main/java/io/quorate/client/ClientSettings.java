package io.quorate.client;

import java.io.Serializable;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The addresses of a cluster, and the way to connect to them.
///
/// @param addresses `host:port` of the plain ports of some nodes, tried in this order; at least one
/// @param user null for the user `default`
/// @param password null if none is needed
/// @param tls whether the addresses are those of a proxy that speaks TLS, with a certificate that the JVM trusts
/// @param timeout the longest wait for a reply, the retries of a write included
/// @param zone the client's zone, whose copies bulk reads prefer; null for none
/// @param once whether writes get tokens of `ONCE`, with which uncertain ones are repeated
/// @param session whether the client keeps its session token, so that causal reads hold over its connections
public record ClientSettings(
        List<String> addresses,
        @Nullable String user,
        @Nullable String password,
        boolean tls,
        Duration timeout,
        @Nullable String zone,
        boolean once,
        boolean session)
        implements Serializable {
    /// Longer than a node takes to give up on a request, so that its reason arrives.
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /// @throws IllegalArgumentException if an address is malformed, or a user has no password
    public ClientSettings {
        addresses = List.copyOf(addresses);
        if (addresses.isEmpty()) throw new IllegalArgumentException("no address is given (write host:port)");
        addresses.forEach(Address::of);
        if (user != null && password == null) {
            throw new IllegalArgumentException("user '" + user + "' is given without a password");
        }
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("timeout: " + timeout + " (must be above 0)");
        }
    }

    /// Settings with tokens of `ONCE` and with a session.
    public ClientSettings(
            List<String> addresses,
            @Nullable String user,
            @Nullable String password,
            boolean tls,
            Duration timeout,
            @Nullable String zone) {
        this(addresses, user, password, tls, timeout, zone, true, true);
    }

    /// @param addresses `host:port`, several with commas
    public static ClientSettings of(String addresses) {
        List<String> each =
                Arrays.stream(addresses.split(",", -1)).map(String::strip).toList();
        return new ClientSettings(each, null, null, false, TIMEOUT, null);
    }

    public ClientSettings withLogin(@Nullable String user, @Nullable String password) {
        return new ClientSettings(addresses, user, password, tls, timeout, zone, once, session);
    }

    public ClientSettings withTls(boolean tls) {
        return new ClientSettings(addresses, user, password, tls, timeout, zone, once, session);
    }

    public ClientSettings withTimeout(Duration timeout) {
        return new ClientSettings(addresses, user, password, tls, timeout, zone, once, session);
    }

    public ClientSettings withZone(@Nullable String zone) {
        return new ClientSettings(addresses, user, password, tls, timeout, zone, once, session);
    }

    public ClientSettings withOnce(boolean once) {
        return new ClientSettings(addresses, user, password, tls, timeout, zone, once, session);
    }

    public ClientSettings withSession(boolean session) {
        return new ClientSettings(addresses, user, password, tls, timeout, zone, once, session);
    }

    /// The addresses; never the password.
    @Override
    public String toString() {
        return String.join(",", addresses);
    }
}
