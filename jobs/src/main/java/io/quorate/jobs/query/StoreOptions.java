package io.quorate.jobs.query;

import io.quorate.client.ClientSettings;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateException;
import io.quorate.jobs.run.Refusal;
import java.util.LinkedHashMap;
import java.util.Map;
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

    @Option(names = "--tls", description = "Connect with TLS.")
    private boolean usesTls;

    /// The options for a node without a password.
    public static StoreOptions at(String address) {
        var options = new StoreOptions();
        options.address = address;
        options.password = "";
        return options;
    }

    /// True if the user gave any of these options.
    public boolean isGiven() {
        return address != null || user != null || password != null || usesTls;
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

    public ClientSettings settings() {
        return ClientSettings.of(address()).withLogin(user, password()).withTls(usesTls);
    }

    /// The same, as options of the connector.
    public Map<String, String> forConnector() {
        var options = new LinkedHashMap<String, String>();
        options.put("address", address());
        if (user != null) options.put("user", user);
        String secret = password();
        if (secret != null) options.put("password", secret);
        if (usesTls) options.put("tls", "true");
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
