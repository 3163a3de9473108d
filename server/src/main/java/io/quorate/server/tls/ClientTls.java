package io.quorate.server.tls;

import io.quorate.server.config.ConfigurationException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/// TLS for tools that connect to a node.
public final class ClientTls {
    private ClientTls() {}

    /// A context from PEM files.
    ///
    /// @param authorities null for the public authorities that the JDK knows
    /// @param certificate null for a client that shows none
    /// @param key null if the key is in the certificate's file
    /// @param keyPassword empty if the key is not encrypted
    /// @throws ConfigurationException if a file cannot be used; the message names it
    public static SSLContext context(
            @Nullable Path authorities, @Nullable Path certificate, @Nullable Path key, String keyPassword) {
        KeyManager[] own = {};
        if (certificate != null) {
            Pem chain = Pem.read("certificate", certificate);
            own = new KeyManager[] {Identity.of(chain, key == null ? chain : Pem.read("key", key), keyPassword)};
        } else if (key != null) {
            throw new ConfigurationException("key: " + key + " (needs its certificate)");
        }
        try {
            Trust trust = authorities == null
                    ? Trust.ofJdk()
                    : Trust.of(Pem.read("authorities", authorities).certificates());
            var context = SSLContext.getInstance("TLS");
            context.init(own, new TrustManager[] {trust}, null);
            return context;
        } catch (GeneralSecurityException failure) {
            throw new ConfigurationException("TLS cannot be set up: " + failure.getMessage());
        }
    }
}
