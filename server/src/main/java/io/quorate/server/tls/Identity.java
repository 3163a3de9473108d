package io.quorate.server.tls;

import io.quorate.server.config.ConfigurationException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/// A private key with its certificate and the intermediate ones.
///
/// The certificate is shown whichever authorities the peer asks for. The peer can then say what is wrong with it.
final class Identity extends X509ExtendedKeyManager {
    private static final String ALIAS = "own";

    private final PrivateKey key;
    private final List<X509Certificate> chain;

    private Identity(PrivateKey key, List<X509Certificate> chain) {
        this.key = key;
        this.chain = List.copyOf(chain);
    }

    /// @param certificates in any order
    /// @throws ConfigurationException if no certificate belongs to the key
    static Identity of(Pem certificates, Pem keyFile, String password) {
        List<X509Certificate> rest = new ArrayList<>(certificates.certificates());
        PrivateKey key = PrivateKeys.read(keyFile, password);
        byte[] signed = sign(key, keyFile);
        X509Certificate own = rest.stream()
                .filter(each -> verifies(each, key, signed))
                .findFirst()
                .orElseThrow(() -> keyFile.wrong("the key does not match the certificate "
                        + Validity.name(rest.getFirst()) + " of " + certificates.source()));
        List<X509Certificate> chain = new ArrayList<>();
        for (X509Certificate next = own; next != null; next = issuer(next, rest)) {
            chain.add(next);
            rest.removeIf(next::equals);
        }
        chain.addAll(rest);
        return new Identity(key, chain);
    }

    private static @Nullable X509Certificate issuer(X509Certificate of, List<X509Certificate> among) {
        return among.stream()
                .filter(each -> each.getSubjectX500Principal().equals(of.getIssuerX500Principal()))
                .findFirst()
                .orElse(null);
    }

    /// A signature of no bytes. The JDK reads keys of curves with which it cannot sign, and this finds them too.
    private static byte[] sign(PrivateKey key, Pem keyFile) {
        try {
            Signature signature = signature(key);
            signature.initSign(key);
            return signature.sign();
        } catch (GeneralSecurityException | RuntimeException _) {
            throw keyFile.wrong("the key cannot sign: it is damaged, or its curve is none of P-256, P-384 and P-521");
        }
    }

    private static boolean verifies(X509Certificate certificate, PrivateKey key, byte[] signed) {
        try {
            Signature signature = signature(key);
            signature.initVerify(certificate.getPublicKey());
            return signature.verify(signed);
        } catch (GeneralSecurityException _) { // a key of another algorithm or size
            return false;
        }
    }

    private static Signature signature(PrivateKey key) throws GeneralSecurityException {
        if (key instanceof RSAKey) return Signature.getInstance("SHA256withRSA");
        return Signature.getInstance(key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "EdDSA");
    }

    /// The key's certificate first, then its issuers.
    List<X509Certificate> chain() {
        return chain;
    }

    private @Nullable String alias(String... keyTypes) {
        return Arrays.asList(keyTypes).contains(key.getAlgorithm()) ? ALIAS : null;
    }

    @Override
    public @Nullable String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
        return alias(keyType);
    }

    @Override
    public @Nullable String chooseEngineClientAlias(String[] keyTypes, Principal[] issuers, SSLEngine engine) {
        return alias(keyTypes);
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        return alias(keyType);
    }

    @Override
    public @Nullable String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
        return alias(keyTypes);
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
        return alias(keyType) == null ? new String[0] : new String[] {ALIAS};
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
        return getServerAliases(keyType, issuers);
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return chain.toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return key;
    }
}
