package io.quorate.jobs.query;

import io.quorate.client.ClientSettings;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateException;
import io.quorate.jobs.run.Refusal;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that say how to reach the store.
public final class StoreOptions {
    /// The first node of `quorate dev`.
    private static final String DEV_ADDRESS = "127.0.0.1:7001";

    @Option(
            names = "--address",
            paramLabel = "HOST:PORT",
            description = "Nodes of the store, with commas (default: " + DEV_ADDRESS + ", as of quorate dev).")
    private @Nullable String address;

    @Option(names = "--user", paramLabel = "NAME", description = "User of the store.")
    private @Nullable String user;

    @Option(
            names = "--password",
            paramLabel = "TEXT",
            description = "Password of the store (default: the variable REDISCLI_AUTH).")
    private @Nullable String password;

    @Option(names = "--password-file", paramLabel = "FILE", description = "File with the password of the store.")
    private @Nullable Path passwordFile;

    @Option(names = "--tls", description = "Connect with TLS. The next three options imply it.")
    private boolean usesTls;

    @Option(
            names = "--cacert",
            paramLabel = "FILE",
            description = "Authority of the nodes' certificates, as PEM (default: those that Java trusts).")
    private @Nullable Path authority;

    @Option(names = "--cert", paramLabel = "FILE", description = "Client certificate, as PEM.")
    private @Nullable Path certificate;

    @Option(names = "--key", paramLabel = "FILE", description = "Private key of the client certificate, as PEM.")
    private @Nullable Path key;

    /// The options for a node without a password.
    public static StoreOptions at(String address) {
        var options = new StoreOptions();
        options.address = address;
        options.password = "";
        return options;
    }

    /// True if the user gave any of these options.
    public boolean isGiven() {
        return usesTls
                || Stream.of(address, user, password, passwordFile, authority, certificate, key)
                        .anyMatch(Objects::nonNull);
    }

    /// @throws Refusal if no node answers
    public QuorateClient connect() {
        try {
            return QuorateClient.connect(settings());
        } catch (QuorateException failure) {
            if (address != null) throw failure;
            throw new Refusal(failure.getMessage() + " (start ./quorate dev, or name a node with --address)", failure);
        }
    }

    /// @throws Refusal if options contradict each other
    /// @throws IllegalArgumentException if a file cannot be used
    private ClientSettings settings() {
        if (password != null && passwordFile != null) {
            throw new Refusal("--password and --password-file exclude each other");
        }
        if ((certificate == null) != (key == null)) throw new Refusal("--cert and --key need each other");
        ClientSettings settings = ClientSettings.of(address()).withTls(usesTls);
        if (authority != null) settings = settings.withAuthority(authority);
        if (certificate != null && key != null) settings = settings.withCertificate(certificate, key);
        return passwordFile == null
                ? settings.withLogin(user, password())
                : settings.withPasswordFile(user, passwordFile);
    }

    /// The same, as options of the connector.
    public Map<String, String> forConnector() {
        var options = new LinkedHashMap<String, String>();
        options.put("address", address());
        if (user != null) options.put("user", user);
        String secret = password();
        if (passwordFile != null) options.put("password-file", passwordFile.toString());
        else if (secret != null) options.put("password", secret);
        if (usesTls) options.put("tls", "true");
        if (authority != null) options.put("tls-ca-cert-file", authority.toString());
        if (certificate != null) options.put("tls-cert-file", certificate.toString());
        if (key != null) options.put("tls-key-file", key.toString());
        return options;
    }

    private String address() {
        return address == null ? DEV_ADDRESS : address;
    }

    private @Nullable String password() {
        String secret = password == null ? System.getenv("REDISCLI_AUTH") : password;
        return secret == null || secret.isEmpty() ? null : secret;
    }
}
