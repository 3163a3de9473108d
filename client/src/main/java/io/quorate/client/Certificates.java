package io.quorate.client;

import io.lettuce.core.SslOptions;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import org.jspecify.annotations.Nullable;

/// The certificates and the key of a client, as PEM text. Settings carry the text and not the names of files, so they
/// work in a process on another machine.
///
/// @param authorities those that may sign the certificates of nodes; null for those that the JVM trusts
/// @param chain the client's certificate, then those of intermediate authorities; null for none
/// @param key the private key of the client's certificate; null for none
public record Certificates(
        @Nullable String authorities,
        @Nullable String chain,
        @Nullable String key) implements Serializable {
    public static final Certificates NONE = new Certificates(null, null, null);

    /// @throws IllegalArgumentException if only one of chain and key is given
    public Certificates {
        if ((chain == null) != (key == null)) {
            throw new IllegalArgumentException("a client certificate and its key need each other");
        }
    }

    Certificates withAuthorities(Path file) {
        String text = SecretFiles.pem(file);
        var unused = parsed(file, () -> Pem.certificates(text));
        return new Certificates(text, chain, key);
    }

    Certificates withOwn(Path chainFile, Path keyFile) {
        String chainText = SecretFiles.pem(chainFile);
        String keyText = SecretFiles.pem(keyFile);
        X509Certificate own =
                parsed(chainFile, () -> Pem.certificates(chainText)).get(0);
        var unused = parsed(keyFile, () -> Pem.key(keyText, own));
        return new Certificates(authorities, chainText, keyText);
    }

    /// @throws IllegalArgumentException if a text is malformed
    SslOptions forLettuce() {
        List<X509Certificate> trusted =
                authorities == null ? List.of() : parsed("'authorities'", () -> Pem.certificates(authorities));
        List<X509Certificate> own = chain == null ? List.of() : parsed("'chain'", () -> Pem.certificates(chain));
        var keys = key == null ? null : keyManagers(parsed("'key'", () -> Pem.key(key, own.get(0))), own);
        return SslOptions.builder()
                .jdkSslProvider()
                .sslContext(context -> {
                    if (!trusted.isEmpty()) context.trustManager(trusted);
                    if (keys != null) context.keyManager(keys);
                })
                .build();
    }

    /// Made once for all connections. Lettuce would make it for each, and a key store spends thousands of hashes on
    /// the password of a key.
    private static KeyManagerFactory keyManagers(PrivateKey key, List<X509Certificate> chain) {
        try {
            var store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry("own", key, new char[0], chain.toArray(new X509Certificate[0]));
            var managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            managers.init(store, new char[0]);
            return managers;
        } catch (GeneralSecurityException | IOException refused) {
            throw new IllegalArgumentException("'chain' and 'key' cannot be used: " + refused.getMessage(), refused);
        }
    }

    private static <T> T parsed(Object source, Supplier<T> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException malformed) {
            throw new IllegalArgumentException(source + " " + malformed.getMessage());
        }
    }

    /// The parts that are given; never their content.
    @Override
    public String toString() {
        return (authorities == null ? "the JVM's authorities" : "own authorities")
                + (chain == null ? "" : ", a client certificate");
    }
}
