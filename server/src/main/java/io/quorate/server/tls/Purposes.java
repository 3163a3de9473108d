package io.quorate.server.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/// The uses that a certificate allows (RFC 5280, sections 4.2.1.3 and 4.2.1.12).
final class Purposes {
    private static final String SERVER = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT = "1.3.6.1.5.5.7.3.2";
    private static final String ANY = "2.5.29.37.0";

    private Purposes() {}

    /// Why clients refuse a server with this certificate, whatever they trust; empty if they need not.
    static Optional<String> faultOfServer(X509Certificate certificate) {
        return fault(certificate, SERVER, "serverAuth");
    }

    /// The same for the end that connects.
    static Optional<String> faultOfClient(X509Certificate certificate) {
        return fault(certificate, CLIENT, "clientAuth");
    }

    private static Optional<String> fault(X509Certificate certificate, String purpose, String name) {
        String named = "the certificate " + Validity.name(certificate);
        try {
            List<String> purposes = certificate.getExtendedKeyUsage();
            if (purposes != null && !purposes.contains(purpose) && !purposes.contains(ANY)) {
                return Optional.of("wrong purpose: " + named + " lacks " + name + " in its extended key usage");
            }
        } catch (CertificateParsingException damaged) {
            return Optional.of("damaged: " + named + ": " + damaged.getMessage());
        }
        boolean[] usage = certificate.getKeyUsage();
        boolean maySign = usage == null || usage[0]; // all allowed ciphers sign the handshake
        return maySign
                ? Optional.empty()
                : Optional.of("wrong purpose: " + named + " lacks digitalSignature in its key usage");
    }
}
