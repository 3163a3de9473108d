package io.quorate.server;

import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.ConfigurationException;
import io.quorate.server.config.Key;
import io.quorate.server.config.Keys;
import io.quorate.server.config.PeerKeys;
import io.quorate.server.config.PeerKeys.TlsPeers;
import io.quorate.server.guard.Audit;
import io.quorate.server.peer.Compression;
import io.quorate.server.peer.PeerConfig;
import io.quorate.server.peer.PeerLimits;
import io.quorate.server.peer.PeerSecrets;
import io.quorate.server.peer.PeerTls;
import io.quorate.server.tls.Credentials;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Optional;

/// Reads the settings of the peer port, and refuses those that leave it open to strangers.
final class PeerSettings {
    private PeerSettings() {}

    /// Also logs what will not work, but does not stop the node.
    ///
    /// @param own the address at which others reach this node
    /// @param configuration that of the node's start: a password that is changed later is not the nodes' secret
    /// @throws ConfigurationException if the settings contradict each other, or protected mode forbids them
    static PeerConfig of(Configuration configuration, Endpoint own, Credentials credentials, Audit audit) {
        var config = new PeerConfig(
                configuration.get(Keys.HOST),
                own.port(),
                secrets(configuration),
                tls(configuration, credentials),
                PeerLimits.DEFAULT,
                audit,
                compresses(configuration) && Compression.load(),
                Optional.of(Path.of(configuration.get(Keys.DATA))));
        if (config.isOpen() && configuration.get(Keys.PROTECTED_MODE) && !isLoopback(config.host())) {
            throw new ConfigurationException("host: " + config.host()
                    + " (must be loopback as long as anybody may connect as a node, and so read and write without a"
                    + " user; set cluster-secret-file or tls-peers=require, or start with --no-protected-mode)");
        }
        config.tls().rehearse(own);
        return config;
    }

    private static PeerSecrets secrets(Configuration configuration) {
        String current = configuration.get(PeerKeys.SECRET);
        String former = configuration.get(PeerKeys.FORMER_SECRET);
        boolean isOptional = configuration.get(PeerKeys.SECRET_OPTIONAL);
        if (isOptional && !former.isEmpty()) {
            throw new ConfigurationException("cluster-secret-optional: yes (cluster-secret-former is set, too; the"
                    + " other nodes have either a former secret or none)");
        }
        if (!current.isEmpty()) return new PeerSecrets(current, former, isOptional);
        if (isOptional) throw needsSecret(PeerKeys.SECRET_OPTIONAL);
        if (!former.isEmpty()) throw needsSecret(PeerKeys.FORMER_SECRET);
        return PeerSecrets.of(configuration.get(Keys.REQUIREPASS));
    }

    private static ConfigurationException needsSecret(Key<?> key) {
        return new ConfigurationException("cluster-secret: not set (" + key.name() + " has no use without it)");
    }

    /// The lengths of compressed messages would give away some of what TLS hides, so that takes an explicit setting.
    static boolean compresses(Configuration configuration) {
        return !configuration.get(Keys.REGION).isEmpty()
                && configuration.get(Keys.REGION_COMPRESSION)
                && (configuration.get(PeerKeys.TLS) == TlsPeers.OFF || configuration.has(Keys.REGION_COMPRESSION));
    }

    private static PeerTls tls(Configuration configuration, Credentials credentials) {
        TlsPeers mode = configuration.get(PeerKeys.TLS);
        if (mode == TlsPeers.OFF || credentials.hasAuthorities()) return new PeerTls(mode, credentials);
        throw new ConfigurationException((credentials.isOn() ? "tls-ca-cert-file" : "tls-cert-file")
                + ": not set (tls-peers is " + configuration.print(PeerKeys.TLS)
                + ", which needs the node's certificate and the authority of the others; quorate certs makes both)");
    }

    private static boolean isLoopback(String host) {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException _) {
            return false;
        }
    }
}
