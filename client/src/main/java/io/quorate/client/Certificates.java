package io.quorate.client;

import io.lettuce.core.SslOptions;
import java.io.Serializable;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;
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
        var privateKey = key == null ? null : parsed("'key'", () -> Pem.key(key, own.get(0)));
        return SslOptions.builder()
                .jdkSslProvider()
                .sslContext(context -> {
                    if (!trusted.isEmpty()) context.trustManager(trusted);
                    if (privateKey != null) context.keyManager(privateKey, own);
                })
                .build();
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
