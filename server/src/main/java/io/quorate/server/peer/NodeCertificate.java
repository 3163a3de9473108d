package io.quorate.server.peer;

import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Tells the certificate of a node from that of a client, when one authority has signed both.
///
/// TLS checks the host of the accepting end only. So each end also checks that the other's certificate is one of a
/// server, and names the host at which the other says that it is reached.
final class NodeCertificate {
    private static final String SERVER = "1.3.6.1.5.5.7.3.1";
    private static final String ANY_PURPOSE = "2.5.29.37.0";
    private static final Integer DNS_NAME = 2;
    private static final Integer IP_ADDRESS = 7;

    private NodeCertificate() {}

    /// Why a trusted certificate is not that of a node at `host`; empty if it is.
    static Optional<String> objection(X509Certificate certificate, String host) {
        String named =
                "the certificate '" + certificate.getSubjectX500Principal().getName() + "'";
        try {
            List<String> purposes = certificate.getExtendedKeyUsage();
            if (purposes != null && !purposes.contains(SERVER) && !purposes.contains(ANY_PURPOSE)) {
                return Optional.of("not a node: " + named + " is for clients only (a node's needs the purposes"
                        + " serverAuth and clientAuth)");
            }
            List<String> names = alternatives(certificate, DNS_NAME);
            List<String> addresses = alternatives(certificate, IP_ADDRESS);
            boolean isNamed = literal(host)
                    .map(address ->
                            addresses.stream().anyMatch(each -> literal(each).equals(Optional.of(address))))
                    .orElseGet(() -> names.stream().anyMatch(name -> matches(name, host)));
            if (isNamed) return Optional.empty();
            names.addAll(addresses);
            return Optional.of("wrong host: " + named + " is not for " + host + ", the address of its node (its"
                    + " alternative names: " + (names.isEmpty() ? "none" : String.join(", ", names)) + ")");
        } catch (CertificateParsingException damaged) {
            return Optional.of("damaged: " + named + ": " + damaged.getMessage());
        }
    }

    private static List<String> alternatives(X509Certificate certificate, Integer type)
            throws CertificateParsingException {
        Collection<List<?>> all = certificate.getSubjectAlternativeNames();
        List<String> found = new ArrayList<>();
        if (all == null) return found;
        for (List<?> each : all) if (type.equals(each.getFirst())) found.add(String.valueOf(each.get(1)));
        return found;
    }

    private static Optional<InetAddress> literal(String host) {
        try {
            return Optional.of(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// A star stands for the first label (RFC 9525, section 6.3).
    private static boolean matches(String name, String host) {
        String whole = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
        if (!name.startsWith("*.")) return name.equalsIgnoreCase(whole);
        int dot = whole.indexOf('.');
        return dot > 0 && name.substring(1).equalsIgnoreCase(whole.substring(dot));
    }
}
