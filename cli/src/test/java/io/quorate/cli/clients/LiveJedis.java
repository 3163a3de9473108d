package io.quorate.cli.clients;

import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.SslOptions;
import redis.clients.jedis.UnifiedJedis;

final class LiveJedis implements LiveClient {
    private final UnifiedJedis jedis;

    LiveJedis(Settings settings) {
        if (settings.isCluster()) {
            var builder = RedisClusterClient.builder()
                    .nodes(settings.ports().stream()
                            .map(port -> new HostAndPort("127.0.0.1", port))
                            .collect(Collectors.toSet()));
            if (settings.isAdvised()) builder.maxAttempts(1);
            if (settings.login().isPresent())
                builder.clientConfig(configuration(settings.login().get()));
            jedis = builder.build();
        } else if (settings.login().isPresent()) {
            jedis = RedisClient.builder()
                    .hostAndPort("127.0.0.1", settings.ports().getFirst())
                    .clientConfig(configuration(settings.login().get()))
                    .build();
        } else {
            jedis = RedisClient.create("127.0.0.1", settings.ports().getFirst());
        }
    }

    private static JedisClientConfig configuration(Login login) {
        char[] password = Login.STORE_PASSWORD.toCharArray();
        return DefaultJedisClientConfig.builder()
                .user(login.user())
                .password(login.password())
                // The first handshakes of a JVM are slow on a busy machine.
                .timeoutMillis(30_000)
                .sslOptions(SslOptions.builder()
                        .truststore(login.store().toFile(), password)
                        .keystore(login.store().toFile(), password)
                        .build())
                .build();
    }

    @Override
    public @Nullable String ask(String call, String... words) {
        return switch (call) {
            case "GET" -> jedis.get(words[0]);
            case "SET" -> jedis.set(words[0], words[1]);
            case "INCR" -> Long.toString(jedis.incr(words[0]));
            default -> throw new IllegalArgumentException(call);
        };
    }

    @Override
    public int leader(int slot) {
        // Jedis shows its map only through a connection to the node in it.
        try (var connection = ((RedisClusterClient) jedis).getConnectionFromSlot(slot)) {
            return connection.getHostAndPort().getPort();
        }
    }

    @Override
    public void close() {
        jedis.close();
    }
}
