package io.quorate.server.tls;

import io.quorate.server.authority.Authority;
import io.quorate.server.authority.Issued.Written;
import io.quorate.server.authority.Subject;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLContext;

/// An authority of a test, with its files in a folder.
final class Issuer {
    private final Path folder;
    private final Authority authority;
    private final Path file;

    Issuer(Path folder, String name) throws IOException {
        this(folder, name, 3650);
    }

    /// @param untilDays the end of the authority's life, from now
    Issuer(Path folder, String name, int untilDays) throws IOException {
        this.folder = folder;
        authority = Authority.create(name, inDays(-100), inDays(untilDays));
        file = authority.own().write(folder, name).certificate();
    }

    private static Instant inDays(int days) {
        return Instant.now().plus(Duration.ofDays(days));
    }

    /// The authority's certificate.
    Path file() {
        return file;
    }

    Written issue(String name) throws IOException {
        return issue(name, -1, 365);
    }

    /// A certificate for a node or a client on this machine, with its life in days from now.
    Written issue(String name, int fromDays, int untilDays) throws IOException {
        return authority
                .issue(Subject.node(name, "localhost", "127.0.0.1"), inDays(fromDays), inDays(untilDays))
                .write(folder, name);
    }

    /// The settings of a node that trusts this authority.
    List<String> settings(Written own) {
        return List.of("tls-cert-file=" + own.certificate(), "tls-key-file=" + own.key(), "tls-ca-cert-file=" + file);
    }

    /// A client that trusts this authority.
    SSLContext client(Written own) {
        return ClientTls.context(file, own.certificate(), own.key(), "");
    }

    /// As [#client], without a certificate.
    SSLContext anonymous() {
        return ClientTls.context(file, null, null, "");
    }

    static RespClient connect(int port, SSLContext tls) throws IOException {
        return new RespClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 60_000, tls);
    }
}
