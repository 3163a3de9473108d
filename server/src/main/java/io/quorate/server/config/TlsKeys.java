package io.quorate.server.config;

import io.quorate.server.config.Kind.Choice;
import io.quorate.server.config.Kind.Count;
import io.quorate.server.config.Kind.Text;
import java.util.Arrays;
import java.util.List;

/// The configuration keys of TLS, with the names that Redis gives them.
public final class TlsKeys {
    /// Whether a client must show a certificate.
    public enum AuthClients {
        YES,
        NO,
        /// A client may come without a certificate, but not with a bad one.
        OPTIONAL
    }

    static final KeyGroup KEYS = new KeyGroup();

    private static final List<String> VERSIONS = List.of("TLSv1.2", "TLSv1.3");

    public static final Key<Long> PORT = port("tls-port", -1, """
        Port for clients with [TLS](security.md#tls). 0: any free port. -1: none.\
        """);
    public static final Key<Long> DIRECT_PORT = port("tls-direct-port", 0, """
        Port for cluster clients with TLS. 0: `tls-port` + 1000, or none without `tls-port`. -1: none.\
        """);
    public static final Key<Long> SENTINEL_PORT = port("tls-sentinel-port", -1, """
        As `sentinel-port`, with TLS. 0: `tls-port` + 20000. -1: none.\
        """);
    public static final Key<Long> ADMIN_PORT = port("tls-admin-port", -1, """
        As `admin-port`, with HTTPS. 0: `tls-port` + 2000. -1: none.\
        """);
    public static final Key<String> CERT_FILE = file("tls-cert-file", """
        The node's certificate in PEM, with its intermediate certificates. `CONFIG SET` of any live `tls-` key, and \
        SIGHUP, read all files of TLS again.\
        """);
    public static final Key<String> KEY_FILE = file("tls-key-file", """
        The private key of that certificate in PEM: RSA, EC or EdDSA. Empty: the key is in `tls-cert-file`.\
        """);
    public static final Key<String> KEY_FILE_PASS = KEYS.add(
            new Key<>("tls-key-file-pass", new Text("a password"), "", true, true, "Password of an encrypted key."));
    public static final Key<String> KEY_FILE_PASS_FILE = KEYS.add(SecretFiles.keyOf(KEY_FILE_PASS));
    public static final Key<String> CA_CERT_FILE = file("tls-ca-cert-file", """
        The authorities whose certificates are accepted from clients and other nodes, in PEM.\
        """);
    public static final Key<AuthClients> AUTH_CLIENTS =
            KEYS.live("tls-auth-clients", new Choice<>(AuthClients.class), AuthClients.YES, """
                Whether a client with TLS must show a certificate of an authority in `tls-ca-cert-file`. `optional`: \
                a certificate is checked if the client shows one.\
                """);
    public static final Key<String> PROTOCOLS = KEYS.live("tls-protocols", new Text("versions"), "", """
        Accepted versions of TLS, separated by spaces: `TLSv1.2`, `TLSv1.3`. Empty: both.\
        """);

    private TlsKeys() {}

    /// All keys of TLS, in the order of the manual.
    public static List<Key<?>> all() {
        return KEYS.all();
    }

    /// The versions that `tls-protocols` names, as the JDK spells them.
    ///
    /// @throws ConfigurationException if it names another version
    public static List<String> protocols(Configuration configuration) {
        String given = configuration.get(PROTOCOLS);
        List<String> named = Arrays.stream(given.split("[\\s,]+", -1))
                .filter(word -> !word.isEmpty())
                .map(word -> VERSIONS.stream()
                        .filter(word::equalsIgnoreCase)
                        .findFirst()
                        .orElseThrow(() -> new ConfigurationException("tls-protocols: " + given
                                + " (must be TLSv1.2, TLSv1.3, or both with a space between; older versions are not"
                                + " safe)")))
                .distinct()
                .toList();
        return named.isEmpty() ? VERSIONS : named;
    }

    private static Key<Long> port(String name, long byDefault, String about) {
        return KEYS.fixed(name, new Count(Ports.NONE, Ports.MAX), byDefault, about);
    }

    private static Key<String> file(String name, String about) {
        return KEYS.live(name, new Text("a file"), "", about);
    }
}
