package io.quorate.cli;

import io.quorate.server.config.Configuration;
import io.quorate.server.config.Key;
import io.quorate.server.config.TlsKeys;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `quorate start` for TLS, with the names that redis-server gives them.
final class TlsPortOptions {
    @Option(
            names = "--tls-port",
            paramLabel = "P",
            description = "Port for clients with TLS (default: none; 0: any free port).")
    private @Nullable String port;

    @Option(
            names = "--tls-direct-port",
            paramLabel = "P",
            description = "Port for cluster clients with TLS (default: the TLS port + 1000; -1: none).")
    private @Nullable String directPort;

    @Option(
            names = "--tls-admin-port",
            paramLabel = "P",
            description = "Admin port with HTTPS (default: none; 0: the TLS port + 2000).")
    private @Nullable String adminPort;

    @Option(
            names = "--tls-cert-file",
            paramLabel = "FILE",
            description = "The node's certificate (PEM). SIGHUP reads the files of TLS again.")
    private @Nullable String certificate;

    @Option(names = "--tls-key-file", paramLabel = "FILE", description = "The key of that certificate (PEM).")
    private @Nullable String key;

    @Option(
            names = "--tls-ca-cert-file",
            paramLabel = "FILE",
            description = "Authorities of clients and other nodes (PEM).")
    private @Nullable String authorities;

    @Option(
            names = "--tls-auth-clients",
            paramLabel = "yes|no|optional",
            description = "Whether clients must show a certificate (default: yes).")
    private @Nullable String authClients;

    @Option(
            names = "--tls-protocols",
            paramLabel = "VERSIONS",
            description = "TLSv1.2, TLSv1.3, or both (default: both).")
    private @Nullable String protocols;

    /// The configuration with the options that are given.
    Configuration addTo(Configuration base) {
        Configuration result = with(base, TlsKeys.PORT, port);
        result = with(result, TlsKeys.DIRECT_PORT, directPort);
        result = with(result, TlsKeys.ADMIN_PORT, adminPort);
        result = with(result, TlsKeys.CERT_FILE, certificate);
        result = with(result, TlsKeys.KEY_FILE, key);
        result = with(result, TlsKeys.CA_CERT_FILE, authorities);
        result = with(result, TlsKeys.AUTH_CLIENTS, authClients);
        return with(result, TlsKeys.PROTOCOLS, protocols);
    }

    private static Configuration with(Configuration base, Key<?> key, @Nullable String text) {
        return text == null ? base : base.with(key, text);
    }
}
