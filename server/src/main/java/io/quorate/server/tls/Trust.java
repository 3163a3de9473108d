package io.quorate.server.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.PKIXReason;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/// The JDK's check of a peer's certificates, with a clear reason for each refusal.
///
/// The JDK does not look at the dates of a certificate that it trusts. This class does, as OpenSSL does.
final class Trust extends X509ExtendedTrustManager {
    /// A refusal whose message is one line for the log.
    static final class Refused extends CertificateException {
        private static final long serialVersionUID = 1;

        Refused(String message) {
            super(message);
        }
    }

    private interface Check {
        void run() throws CertificateException;
    }

    private final X509ExtendedTrustManager jdk;

    private Trust(X509ExtendedTrustManager jdk) {
        this.jdk = jdk;
    }

    /// Trusts the given authorities only.
    static Trust of(List<X509Certificate> authorities) throws GeneralSecurityException {
        var store = KeyStore.getInstance("PKCS12");
        try {
            store.load(null, null);
        } catch (IOException impossible) {
            throw new IllegalStateException("an empty store reads nothing", impossible);
        }
        for (int i = 0; i < authorities.size(); i++) store.setCertificateEntry("authority-" + i, authorities.get(i));
        var factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return new Trust((X509ExtendedTrustManager) factory.getTrustManagers()[0]);
    }

    /// Trusts the public authorities that the JDK knows.
    static Trust ofJdk() throws GeneralSecurityException {
        var factory = TrustManagerFactory.getInstance("PKIX");
        factory.init((KeyStore) null);
        return new Trust((X509ExtendedTrustManager) factory.getTrustManagers()[0]);
    }

    /// The authorities that are part of a chain, or are named as an issuer in it.
    static List<X509Certificate> anchors(List<X509Certificate> chain, List<X509Certificate> authorities) {
        return authorities.stream()
                .filter(authority -> chain.contains(authority)
                        || chain.stream()
                                .anyMatch(each ->
                                        each.getIssuerX500Principal().equals(authority.getSubjectX500Principal())))
                .toList();
    }

    private void check(X509Certificate[] chain, Check ofJdk) throws CertificateException {
        Instant now = Instant.now();
        refuse(Validity.fault("the certificate", chain[0], now));
        try {
            ofJdk.run();
        } catch (CertificateException refused) {
            for (X509Certificate each : chain) refuse(Validity.fault("the intermediate certificate", each, now));
            throw new Refused(why(chain, refused));
        }
        List<Optional<String>> faults = anchors(Arrays.asList(chain), Arrays.asList(getAcceptedIssuers())).stream()
                .map(anchor -> Validity.fault("the authority", anchor, now))
                .toList();
        if (!faults.isEmpty() && faults.stream().allMatch(Optional::isPresent)) refuse(faults.getFirst());
    }

    private static void refuse(Optional<String> fault) throws Refused {
        if (fault.isPresent()) throw new Refused(fault.get());
    }

    private static String why(X509Certificate[] chain, CertificateException refused) {
        String named = "the certificate " + Validity.name(chain[0]);
        Throwable cause = refused.getCause();
        boolean isForeign = cause instanceof CertPathBuilderException
                || cause instanceof CertPathValidatorException path
                        && (path.getReason() == PKIXReason.NO_TRUST_ANCHOR
                                || path.getReason() == CertPathValidatorException.BasicReason.INVALID_SIGNATURE);
        if (isForeign) {
            return "foreign authority: " + named + " comes from "
                    + Validity.quoted(
                            chain[chain.length - 1].getIssuerX500Principal().getName())
                    + ", whose key is not among the trusted authorities";
        }
        String said = String.valueOf(refused.getMessage());
        boolean isOfHost = said.startsWith("No subject alternative") || said.startsWith("No name matching");
        return isOfHost
                ? "wrong host: " + named + " is for another host (" + said + ")"
                : named + " is refused: " + said;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(chain, () -> jdk.checkClientTrusted(chain, type, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(chain, () -> jdk.checkServerTrusted(chain, type, engine));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(chain, () -> jdk.checkClientTrusted(chain, type, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(chain, () -> jdk.checkServerTrusted(chain, type, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain, () -> jdk.checkClientTrusted(chain, type));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain, () -> jdk.checkServerTrusted(chain, type));
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return jdk.getAcceptedIssuers();
    }
}
