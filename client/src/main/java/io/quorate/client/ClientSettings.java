package io.quorate.client;

import java.io.Serializable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The addresses of a cluster, and the way to connect to them.
///
/// @param addresses `host:port` of the plain ports or TLS ports of some nodes, tried in this order; at least one
/// @param user null for the user `default`
/// @param password null if none is needed
/// @param tls whether the addresses speak TLS, as nodes or as proxies. Their certificates must name their hosts
/// @param timeout the longest wait for a reply, the retries of a write included
/// @param zone the client's zone, whose copies bulk reads prefer; null for none
/// @param once whether writes get tokens of `ONCE`, with which uncertain ones are repeated
/// @param session whether the client keeps its session token, so that causal reads hold over its connections
/// @param certificates for TLS; [Certificates#NONE] without it
public record ClientSettings(
        List<String> addresses,
        @Nullable String user,
        @Nullable String password,
        boolean tls,
        Duration timeout,
        @Nullable String zone,
        boolean once,
        boolean session,
        Certificates certificates)
        implements Serializable {
    /// Longer than a node takes to give up on a request, so that its reason arrives.
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /// @throws IllegalArgumentException if an address is malformed, a user has no password, or certificates are given
    ///     without TLS
    public ClientSettings {
        addresses = List.copyOf(addresses);
        if (addresses.isEmpty()) throw new IllegalArgumentException("no address is given (write host:port)");
        addresses.forEach(Address::of);
        if (user != null && password == null) {
            throw new IllegalArgumentException("user '" + user + "' is given without a password");
        }
        if (!tls && !certificates.equals(Certificates.NONE)) {
            throw new IllegalArgumentException("certificates are given, but TLS is off");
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
        this(addresses, user, password, tls, timeout, zone, true, true, Certificates.NONE);
    }

    /// @param addresses `host:port`, several with commas
    public static ClientSettings of(String addresses) {
        List<String> each =
                Arrays.stream(addresses.split(",", -1)).map(String::strip).toList();
        return new ClientSettings(each, null, null, false, TIMEOUT, null);
    }

    public ClientSettings withLogin(@Nullable String user, @Nullable String password) {
        return new ClientSettings(addresses, user, password, tls, timeout, zone, once, session, certificates);
    }

    /// As [#withLogin], with the password from a file of one line. The file is read now.
    ///
    /// @throws IllegalArgumentException if the file cannot be read, or has no line or several
    public ClientSettings withPasswordFile(@Nullable String user, Path file) {
        return withLogin(user, SecretFiles.password(file));
    }

    /// Turns TLS on, and trusts only the authorities in a PEM file. The file is read now.
    ///
    /// @throws IllegalArgumentException if the file cannot be read, or has no certificate
    public ClientSettings withAuthority(Path file) {
        return withCertificates(certificates.withAuthorities(file));
    }

    /// Turns TLS on, and shows a certificate to nodes that ask for one. The PEM files are read now.
    ///
    /// @param keyFile without a passphrase; may be the same file
    /// @throws IllegalArgumentException if a file cannot be read, or the key is not that of the certificate
    public ClientSettings withCertificate(Path certificateFile, Path keyFile) {
        return withCertificates(certificates.withOwn(certificateFile, keyFile));
    }

    /// Turns TLS on, with certificates that are not in files.
    public ClientSettings withCertificates(Certificates certificates) {
        return new ClientSettings(addresses, user, password, true, timeout, zone, once, session, certificates);
    }

    public ClientSettings withTls(boolean tls) {
        return new ClientSettings(addresses, user, password, tls, timeout, zone, once, session, certificates);
    }

    public ClientSettings withTimeout(Duration timeout) {
        return new ClientSettings(addresses, user, password, tls, timeout, zone, once, session, certificates);
    }

    public ClientSettings withZone(@Nullable String zone) {
        return new ClientSettings(addresses, user, password, tls, timeout, zone, once, session, certificates);
    }

    public ClientSettings withOnce(boolean once) {
        return new ClientSettings(addresses, user, password, tls, timeout, zone, once, session, certificates);
    }

    public ClientSettings withSession(boolean session) {
        return new ClientSettings(addresses, user, password, tls, timeout, zone, once, session, certificates);
    }

    /// The addresses; never the password or the key.
    @Override
    public String toString() {
        return String.join(",", addresses);
    }
}
