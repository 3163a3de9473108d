package io.quorate.cli.clients;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.RedisURI;
import io.lettuce.core.TrackingArgs;
import io.lettuce.core.support.caching.CacheAccessor;
import io.lettuce.core.support.caching.CacheFrontend;
import io.lettuce.core.support.caching.ClientSideCaching;
import io.quorate.cli.cluster.ClusterProcesses;
import io.quorate.cli.node.Launched;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.csc.CacheConfig;

/// The near caches that Jedis and Lettuce bring along.
@Tag("slow")
@Isolated("beside other tests a node may stand still for so long that it is replaced")
@SuppressWarnings("deprecation") // applications still use the near cache of Lettuce
class NearCachesTest {
    private static final int KEYS = 50;
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    @RegisterExtension
    private static final SharedCluster CLUSTER = new SharedCluster();

    private static RedisClient writer() {
        return RedisClient.builder()
                .hostAndPort("127.0.0.1", CLUSTER.nodes().port(1))
                .build();
    }

    /// A client with a near cache.
    private static RedisClient jedis(int port) {
        return RedisClient.builder()
                .hostAndPort("127.0.0.1", port)
                .clientConfig(DefaultJedisClientConfig.builder()
                        .protocol(RedisProtocol.RESP3)
                        .build())
                .cacheConfig(CacheConfig.builder().maxSize(KEYS).build())
                .build();
    }

    @Test
    void jedisAnswersFromItsCacheUntilAValueChanges() {
        try (var writer = writer();
                var reader = jedis(CLUSTER.nodes().port(0))) {
            for (int i = 0; i < KEYS; i++) {
                String key = "near-jedis:" + i;
                writer.set(key, "before");
                for (int read = 0; read < 20; read++)
                    assertThat(reader.get(key)).isEqualTo("before");
                writer.set(key, "after");
                // The message may still be on its way, and arrives without another request.
                await().until(() -> "after".equals(reader.get(key)));
            }
            assertThat(reader.getCache().getStats().getHitCount()).isPositive();
        }
    }

    @Test
    void lettuceAnswersFromItsCacheUntilAValueChanges() {
        Map<String, String> held = new ConcurrentHashMap<>();
        var uri = RedisURI.create("127.0.0.1", CLUSTER.nodes().port(0));
        try (var writer = writer();
                var client = io.lettuce.core.RedisClient.create(uri);
                var connection = client.connect()) {
            CacheFrontend<String, String> cache =
                    ClientSideCaching.enable(CacheAccessor.forMap(held), connection, TrackingArgs.Builder.enabled());
            for (int i = 0; i < KEYS; i++) {
                String key = "near-lettuce:" + i;
                writer.set(key, "before");
                assertThat(cache.get(key)).isEqualTo("before");
                writer.set(key, "after");
                awaitValue(() -> cache.get(key), "after");
            }
            assertThat(held).isNotEmpty();
        }
    }

    /// A single node tells nothing twice, so the message about the deletion has to suffice.
    @Test
    void noOldValueStaysWhenAllKeysAreDeleted(@TempDir Path folder) throws Exception {
        Map<String, String> held = new ConcurrentHashMap<>();
        try (var node = Launched.run(
                        List.of(), "start", "--data", folder.toString(), "--port", "0", "--admin-port", "-1");
                var writer = new RespClient(node.port());
                var jedis = jedis(node.port());
                var client = io.lettuce.core.RedisClient.create(RedisURI.create("127.0.0.1", node.port()));
                var connection = client.connect()) {
            CacheFrontend<String, String> lettuce =
                    ClientSideCaching.enable(CacheAccessor.forMap(held), connection, TrackingArgs.Builder.enabled());
            write(writer, "near", "before");
            assertThat(List.of(jedis.get("near"), lettuce.get("near"))).containsOnly("before");
            writer.call("FLUSHALL");
            write(writer, "near", "after");
            awaitValue(() -> jedis.get("near"), "after");
            awaitValue(() -> lettuce.get("near"), "after");
        }
    }

    /// The caches are those of clients of a node that stays: the messages about the new leader's writes reach them.
    @Test
    void noOldValueStaysWhenTheLeaderDies(@TempDir Path folder) throws Exception {
        Map<String, String> held = new ConcurrentHashMap<>();
        try (var nodes = ClusterProcesses.startWhole(3, folder)) {
            List<Integer> leaders = SlotMap.of(nodes.port(0)).leaders();
            int leader = 0;
            while (!leaders.contains(nodes.directPort(leader))) leader++;
            int port = nodes.port((leader + 1) % 3);
            try (var writer = new RespClient(nodes.port((leader + 2) % 3));
                    var jedis = jedis(port);
                    var client = io.lettuce.core.RedisClient.create(RedisURI.create("127.0.0.1", port));
                    var connection = client.connect()) {
                CacheFrontend<String, String> lettuce = ClientSideCaching.enable(
                        CacheAccessor.forMap(held), connection, TrackingArgs.Builder.enabled());
                for (int i = 0; i < KEYS; i++) {
                    String key = "near:" + i;
                    write(writer, key, "before");
                    awaitValue(() -> jedis.get(key), "before");
                    awaitValue(() -> lettuce.get(key), "before");
                }
                assertThat(jedis.getCache().getSize()).isEqualTo(KEYS);
                assertThat(held).hasSize(KEYS);
                nodes.kill(leader);
                for (int i = 0; i < KEYS; i++) {
                    String key = "near:" + i;
                    write(writer, key, "after");
                    awaitValue(() -> jedis.get(key), "after");
                    awaitValue(() -> lettuce.get(key), "after");
                }
            }
        }
    }

    /// Writes until the write is acknowledged: another node may have to take over first.
    private static void write(RespClient writer, String key, String value) throws IOException {
        await().alias(key + " is written").until(() -> "OK".equals(writer.ask("SET", key, value)));
    }

    /// Reads until the value is the acknowledged one, which must not take longer than to notice a lost connection.
    private static void awaitValue(Supplier<String> read, String value) {
        await().atMost(PATIENCE).until(read::get, value::equals);
    }
}
