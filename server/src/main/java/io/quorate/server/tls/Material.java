package io.quorate.server.tls;

import io.quorate.server.config.Configuration;
import io.quorate.server.config.ConfigurationException;
import io.quorate.server.config.Key;
import io.quorate.server.config.Ports;
import io.quorate.server.config.TlsKeys;
import io.quorate.server.config.TlsKeys.AuthClients;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;

/// The files of TLS as they were read at one time. Immutable.
///
/// @param settings the configuration that names the files
/// @param chain the node's certificate, then its issuers
/// @param context has sessions of its own, so no client resumes a session that former authorities allowed
record Material(
        Configuration settings, List<X509Certificate> chain, List<X509Certificate> authorities, SSLContext context) {
    /// Sessions that are kept for clients without tickets; each holds its client's certificates.
    private static final int SESSIONS_MAX = 1024;
    /// A resumed session is not checked again, so it must not last long. The same as in Redis.
    private static final int SESSION_SECONDS = 300;

    /// Reads the files; empty if the configuration names no certificate.
    ///
    /// @throws ConfigurationException if a file cannot be used, or one that is needed is not named
    static Optional<Material> read(Configuration settings) {
        TlsKeys.protocols(settings);
        Optional<Key<Long>> port = portInUse(settings);
        if (settings.get(TlsKeys.CERT_FILE).isEmpty()) {
            refuseWithoutCertificate(settings, port);
            return Optional.empty();
        }
        boolean hasAuthorities = !settings.get(TlsKeys.CA_CERT_FILE).isEmpty();
        if (port.isPresent() && !hasAuthorities && settings.get(TlsKeys.AUTH_CLIENTS) != AuthClients.NO) {
            throw new ConfigurationException("tls-ca-cert-file: not set (tls-auth-clients is "
                    + settings.print(TlsKeys.AUTH_CLIENTS) + ", so the certificates of clients are checked; name their"
                    + " authority, or set tls-auth-clients=no)");
        }
        Pem certificates = pem(settings, TlsKeys.CERT_FILE);
        Pem key = settings.get(TlsKeys.KEY_FILE).isEmpty() ? certificates : pem(settings, TlsKeys.KEY_FILE);
        var identity = Identity.of(certificates, key, settings.get(TlsKeys.KEY_FILE_PASS));
        List<X509Certificate> authorities =
                hasAuthorities ? pem(settings, TlsKeys.CA_CERT_FILE).certificates() : List.of();
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {identity}, new TrustManager[] {Trust.of(authorities)}, null);
            context.getServerSessionContext().setSessionCacheSize(SESSIONS_MAX);
            context.getServerSessionContext().setSessionTimeout(SESSION_SECONDS);
            return Optional.of(new Material(settings, identity.chain(), authorities, context));
        } catch (GeneralSecurityException failure) {
            throw certificates.wrong("cannot be used: " + failure.getMessage());
        }
    }

    private static Optional<Key<Long>> portInUse(Configuration settings) {
        if (settings.get(TlsKeys.PORT) != Ports.NONE) return Optional.of(TlsKeys.PORT);
        if (settings.get(TlsKeys.DIRECT_PORT) > 0) return Optional.of(TlsKeys.DIRECT_PORT);
        if (settings.get(TlsKeys.SENTINEL_PORT) > 0) return Optional.of(TlsKeys.SENTINEL_PORT);
        return settings.get(TlsKeys.ADMIN_PORT) > 0 ? Optional.of(TlsKeys.ADMIN_PORT) : Optional.empty();
    }

    private static void refuseWithoutCertificate(Configuration settings, Optional<Key<Long>> port) {
        if (port.isPresent()) {
            throw new ConfigurationException(
                    "tls-cert-file: not set (" + port.get().name()
                            + " needs a certificate; quorate certs makes one, and -1 switches the port off)");
        }
        for (Key<String> key :
                List.of(TlsKeys.KEY_FILE, TlsKeys.CA_CERT_FILE, TlsKeys.KEY_FILE_PASS_FILE, TlsKeys.KEY_FILE_PASS)) {
            if (settings.get(key).isEmpty()) continue;
            throw new ConfigurationException("tls-cert-file: not set (" + key.name() + " has no use without it)");
        }
    }

    private static Pem pem(Configuration settings, Key<String> key) {
        return Pem.read(key.name(), path(settings, key));
    }

    private static Path path(Configuration settings, Key<String> key) {
        try {
            return Path.of(settings.get(key));
        } catch (InvalidPathException wrong) {
            throw new ConfigurationException(key.name() + ": not a path (" + wrong.getReason() + ")");
        }
    }

    /// The versions and the ciphers: only those with forward secrecy and authenticated encryption.
    SSLParameters parameters() {
        SSLParameters parameters = context.getDefaultSSLParameters();
        parameters.setProtocols(TlsKeys.protocols(settings).toArray(String[]::new));
        parameters.setCipherSuites(Arrays.stream(parameters.getCipherSuites())
                .filter(suite -> suite.startsWith("TLS_ECDHE_") || !suite.contains("_WITH_"))
                .filter(suite -> !suite.contains("_CBC_"))
                .toArray(String[]::new));
        parameters.setUseCipherSuitesOrder(true);
        return parameters;
    }

    /// Why the node's own certificate is not valid for a server; empty if it is.
    Optional<String> fault(Instant now) {
        return Validity.fault("this node's certificate", chain.getFirst(), now)
                .or(() -> Purposes.faultOfServer(chain.getFirst()));
    }

    /// The authority on which this node depends longest: of those behind its own certificate, or else of all. Others
    /// may expire, as the former authority does after a change.
    private Optional<X509Certificate> lastAuthority() {
        List<X509Certificate> own = Trust.anchors(chain, authorities);
        return (own.isEmpty() ? authorities : own).stream().max(Comparator.comparing(Validity::end));
    }

    /// When the first certificate expires that the node depends on.
    Instant expiry() {
        List<X509Certificate> all = new ArrayList<>(chain);
        lastAuthority().ifPresent(all::add);
        return all.stream().map(Validity::end).min(Comparator.naturalOrder()).orElseThrow();
    }

    /// A sentence for each certificate that is not valid, or expires soon.
    List<String> alarms(Instant now) {
        List<String> alarms = new ArrayList<>();
        Purposes.faultOfServer(chain.getFirst()).ifPresent(why -> alarms.add(renew(why, TlsKeys.CERT_FILE)));
        for (X509Certificate each : chain) {
            Validity.alarm("the TLS certificate", each, now)
                    .ifPresent(why -> alarms.add(renew(why, TlsKeys.CERT_FILE)));
        }
        lastAuthority()
                .filter(authority -> !chain.contains(authority))
                .flatMap(authority -> Validity.alarm("the certificate of the TLS authority", authority, now))
                .ifPresent(why -> alarms.add(renew(why, TlsKeys.CA_CERT_FILE)));
        return alarms;
    }

    private String renew(String why, Key<String> file) {
        return why + ": replace " + Validity.printable(settings.get(file), Short.MAX_VALUE) + ", then send SIGHUP";
    }
}
