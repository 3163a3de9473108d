package io.quorate.server.tls;

import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;

/// Reads single certificates and keys for tools. A file that cannot be used throws [ConfigurationException].
public final class PemFiles {
    /// A certificate with its private key.
    public record Keyed(X509Certificate certificate, PrivateKey key) {
        @Override
        public String toString() {
            return Validity.name(certificate); // without the key
        }
    }

    private PemFiles() {}

    /// The first certificate in a file.
    public static X509Certificate certificate(Path file) {
        return Pem.read("certificate", file).certificates().getFirst();
    }

    /// A key that is not encrypted, with its own among the certificates of a file.
    public static Keyed keyed(Path certificates, Path key) {
        Pem keyFile = Pem.read("key", key);
        var identity = Identity.of(Pem.read("certificate", certificates), keyFile, "");
        return new Keyed(identity.chain().getFirst(), PrivateKeys.read(keyFile, ""));
    }
}
