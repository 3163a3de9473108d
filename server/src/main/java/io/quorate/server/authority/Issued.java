package io.quorate.server.authority;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Base64;

/// A certificate with its private key.
public record Issued(X509Certificate certificate, PrivateKey key) {
    private static final int LINE_CHARS = 64;

    /// The two files of a certificate.
    public record Written(Path certificate, Path key) {}

    public String certificatePem() {
        return pem(certificate);
    }

    /// The key in PKCS#8, not encrypted.
    public String keyPem() {
        return pem("PRIVATE KEY", key.getEncoded());
    }

    /// Writes `<name>.key` and `<name>.crt` into a folder, in place of existing ones. Only the owner can read the key.
    public Written write(Path folder, String name) throws IOException {
        var files = new Written(folder.resolve(name + ".crt"), folder.resolve(name + ".key"));
        WholeFile.writeSecret(files.key(), keyPem());
        WholeFile.write(files.certificate(), certificatePem());
        return files;
    }

    /// A certificate in PEM.
    public static String pem(X509Certificate certificate) {
        try {
            return pem("CERTIFICATE", certificate.getEncoded());
        } catch (CertificateEncodingException impossible) {
            throw new IllegalStateException("a certificate keeps the bytes that it was read from", impossible);
        }
    }

    private static String pem(String label, byte[] der) {
        String digits = Base64.getMimeEncoder(LINE_CHARS, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + digits + "\n-----END " + label + "-----\n";
    }

    @Override
    public String toString() {
        return certificate.getSubjectX500Principal().getName(); // without the key
    }
}
