package io.quorate.cli.clients;

import io.lettuce.core.AbstractRedisClient;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.ClientOptions.DisconnectedBehavior;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.sync.RedisClusterCommands;
import java.time.Duration;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

final class LiveLettuce implements LiveClient {
    /// Lettuce logs every attempt to reach a dead node. The logger is kept in a field, because its level would
    /// otherwise be lost.
    private static final Logger LOGGER = Logger.getLogger("io.lettuce");

    static {
        LOGGER.setLevel(Level.OFF);
    }

    private final AbstractRedisClient client;
    private final RedisClusterCommands<String, String> commands;

    LiveLettuce(Settings settings) {
        // A request for a dead node waits until its timeout, even if another node leads by then.
        var uris = settings.ports().stream()
                .map(port -> uri(port, settings.login()))
                .toList();
        SslOptions tls = settings.login().map(LiveLettuce::tls).orElseGet(SslOptions::create);
        if (settings.isCluster()) {
            var cluster = RedisClusterClient.create(uris);
            var options = ClusterClientOptions.builder().sslOptions(tls);
            if (settings.isAdvised()) {
                var refresh = ClusterTopologyRefreshOptions.builder()
                        .adaptiveRefreshTriggersTimeout(Duration.ofMillis(500))
                        .build();
                options.topologyRefreshOptions(refresh).disconnectedBehavior(DisconnectedBehavior.REJECT_COMMANDS);
            }
            cluster.setOptions(options.build());
            client = cluster;
            commands = cluster.connect().sync();
        } else {
            var single = RedisClient.create(uris.getFirst());
            var options = ClientOptions.builder().sslOptions(tls);
            if (settings.isAdvised()) options.disconnectedBehavior(DisconnectedBehavior.REJECT_COMMANDS);
            single.setOptions(options.build());
            client = single;
            commands = single.connect().sync();
        }
    }

    private static RedisURI uri(int port, Optional<Login> login) {
        var uri = RedisURI.builder().withHost("127.0.0.1").withPort(port).withTimeout(Duration.ofSeconds(5));
        login.ifPresent(its -> uri.withSsl(true).withAuthentication(its.user(), its.password()));
        return uri.build();
    }

    private static SslOptions tls(Login login) {
        return SslOptions.builder()
                .trustManager(login.authority().toFile())
                .keyManager(login.certificate().toFile(), login.key().toFile(), null)
                .build();
    }

    @Override
    public @Nullable String ask(String call, String... words) {
        return switch (call) {
            case "GET" -> commands.get(words[0]);
            case "SET" -> commands.set(words[0], words[1]);
            case "INCR" -> Long.toString(commands.incr(words[0]));
            default -> throw new IllegalArgumentException(call);
        };
    }

    @Override
    public int leader(int slot) {
        var leader = ((RedisClusterClient) client).getPartitions().getPartitionBySlot(slot);
        return leader == null ? 0 : leader.getUri().getPort();
    }

    @Override
    public void close() {
        client.shutdown(Duration.ZERO, Duration.ofSeconds(5));
    }
}
