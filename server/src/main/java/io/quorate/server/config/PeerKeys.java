package io.quorate.server.config;

import io.quorate.server.config.Kind.Choice;
import io.quorate.server.config.Kind.Flag;
import io.quorate.server.config.Kind.Text;

/// The keys that protect the connections between nodes.
public final class PeerKeys {
    /// The use of TLS between nodes.
    public enum TlsPeers {
        /// Plain text only.
        OFF,
        /// TLS where it works, else plain text.
        ACCEPT,
        /// TLS only.
        REQUIRE
    }

    static final KeyGroup KEYS = new KeyGroup();

    public static final Key<TlsPeers> TLS = KEYS.fixed("tls-peers", new Choice<>(TlsPeers.class), TlsPeers.OFF, """
                Mutual TLS [between nodes](security.md#tls-between-nodes). `accept`: TLS where it works, else \
                plain text; it \
                protects nothing, and is the step from `off` to `require` in a running cluster.\
                """);
    public static final Key<String> SECRET =
            KEYS.add(new Key<>("cluster-secret", new Text("a secret"), "", false, true, """
        Secret that the nodes of a cluster prove to each other. Empty: a new node needs the password of `default`.\
        """));
    public static final Key<String> SECRET_FILE = KEYS.add(SecretFiles.keyOf(SECRET));
    public static final Key<String> FORMER_SECRET =
            KEYS.add(new Key<>("cluster-secret-former", new Text("a secret"), "", false, true, """
                The secret or `requirepass` that other nodes still use, while a running cluster changes to a new \
                `cluster-secret`.\
                """));
    public static final Key<String> FORMER_SECRET_FILE = KEYS.add(SecretFiles.keyOf(FORMER_SECRET));
    public static final Key<Boolean> SECRET_OPTIONAL = KEYS.fixed("cluster-secret-optional", new Flag(), false, """
                Also accept nodes without any secret, while a running cluster gets its first `cluster-secret`.\
                """);

    private PeerKeys() {}
}
