package io.quorate.cli.clients;

import io.quorate.server.authority.Authority;
import io.quorate.server.authority.Issued;
import io.quorate.server.authority.Subject;
import io.quorate.server.client.RespClient;
import io.quorate.server.tls.ClientTls;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Map;

/// A user, and the files with which its application speaks TLS.
///
/// @param store the content of the three PEM files as PKCS #12
record Login(String user, String password, Path authority, Path certificate, Path key, Path store) {
    static final String STORE_PASSWORD = "of the store";

    private static final int ANSWER_MILLIS = 60_000;

    /// Issues a client certificate, and writes the files into a folder.
    static Login of(String user, String password, Authority authority, Path folder)
            throws IOException, GeneralSecurityException {
        Issued own = authority.issue(Subject.client(user));
        Issued.Written files = own.write(folder, user);
        Path trusted = authority.own().write(folder, "ca").certificate();
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("ca", authority.own().certificate());
        store.setKeyEntry(user, own.key(), STORE_PASSWORD.toCharArray(), new Certificate[] {own.certificate()});
        Path stored = folder.resolve(user + ".p12");
        try (OutputStream out = Files.newOutputStream(stored)) {
            store.store(out, STORE_PASSWORD.toCharArray());
        }
        return new Login(user, password, trusted, files.certificate(), files.key(), stored);
    }

    /// The variables that the scripts read.
    Map<String, String> environment() {
        return Map.of(
                "CLIENT_USER", user,
                "CLIENT_PASSWORD", password,
                "CLIENT_AUTHORITY", authority.toString(),
                "CLIENT_CERTIFICATE", certificate.toString(),
                "CLIENT_KEY", key.toString());
    }

    /// A connection to a TLS port on 127.0.0.1 that is logged in.
    RespClient connect(int port) throws IOException {
        var client = new RespClient(
                new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port),
                ANSWER_MILLIS,
                ClientTls.context(authority, certificate, key, ""));
        try {
            client.call("AUTH", user, password);
            return client;
        } catch (IOException refused) {
            client.close();
            throw refused;
        }
    }
}
