package io.quorate.cli.clients;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.SetParams;

/// Jedis with its defaults, except for the protocol version.
@Tag("slow")
@Isolated("beside other tests a node may stand still for so long that it is replaced")
class JedisTest {
    @RegisterExtension
    private static final SharedCluster CLUSTER = new SharedCluster();

    private static DefaultJedisClientConfig config(RedisProtocol protocol) {
        return DefaultJedisClientConfig.builder().protocol(protocol).build();
    }

    @ParameterizedTest
    @EnumSource(names = {"RESP2", "RESP3"})
    void thePlainPortIsOneServer(RedisProtocol protocol) {
        try (var jedis = RedisClient.builder()
                .hostAndPort("127.0.0.1", CLUSTER.nodes().port(0))
                .clientConfig(config(protocol))
                .build()) {
            String key = "{jedis-plain-" + protocol + "}";
            commands(jedis, key);
            jedis.set(key + "n", "1");
            try (var transaction = jedis.multi()) {
                transaction.incr(key + "n");
                transaction.get(key + "s");
                assertThat(transaction.exec()).containsExactly(2L, "wxyz");
            }
            try (var transaction = jedis.transaction(false)) {
                transaction.watch(key + "n");
                jedis.incr(key + "n");
                transaction.multi();
                transaction.incr(key + "n");
                assertThat(transaction.exec()).isNull();
            }
            tables(jedis, "jedis-plain-" + protocol);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"RESP2", "RESP3"})
    void theDirectPortsAreACluster(RedisProtocol protocol) {
        try (var jedis = RedisClusterClient.builder()
                .nodes(Set.of(new HostAndPort("127.0.0.1", CLUSTER.nodes().directPort(0))))
                .clientConfig(config(protocol))
                .build()) {
            assertThat(jedis.getClusterNodes()).hasSize(CLUSTER.nodes().size());
            commands(jedis, "{jedis-cluster-" + protocol + "}");
            tables(jedis, "jedis-cluster-" + protocol);
        }
    }

    private static void commands(UnifiedJedis jedis, String key) {
        // Strings
        assertThat(jedis.set(key + "s", "v")).isEqualTo("OK");
        assertThat(jedis.get(key + "s")).isEqualTo("v");
        assertThat(jedis.get(key + "none")).isNull();
        byte[] name = (key + "bytes").getBytes(StandardCharsets.UTF_8);
        byte[] bytes = {0, 13, 10, -1, -128};
        jedis.set(name, bytes);
        assertThat(jedis.get(name)).isEqualTo(bytes);
        assertThat(jedis.set(key + "s", "w", SetParams.setParams().nx())).isNull();
        assertThat(jedis.setGet(key + "s", "w")).isEqualTo("v");
        assertThat(jedis.append(key + "s", "xyz")).isEqualTo(4);
        assertThat(jedis.getrange(key + "s", 1, -1)).isEqualTo("xyz");
        assertThat(jedis.incrBy(key + "i", 41)).isEqualTo(41);
        assertThat(jedis.incrByFloat(key + "f", 1.5)).isEqualTo(1.5);
        assertThat(jedis.mset(key + "a", "1", key + "b", "2")).isEqualTo("OK");
        assertThat(jedis.mget(key + "a", key + "none", key + "b")).containsExactly("1", null, "2");

        // Keys
        assertThat(jedis.exists(key + "a", key + "b", key + "none")).isEqualTo(2);
        assertThat(jedis.type(key + "a")).isEqualTo("string");
        assertThat(jedis.rename(key + "a", key + "c")).isEqualTo("OK");
        assertThat(jedis.copy(key + "c", key + "d", false)).isTrue();
        assertThat(jedis.del(key + "b", key + "c")).isEqualTo(2);

        // Expiry
        assertThat(jedis.set(key + "e", "v", SetParams.setParams().ex(100))).isEqualTo("OK");
        assertThat(jedis.ttl(key + "e")).isBetween(1L, 100L);
        assertThat(jedis.persist(key + "e")).isEqualTo(1);
        assertThat(jedis.ttl(key + "e")).isEqualTo(-1);
        assertThat(jedis.pexpire(key + "e", 1)).isEqualTo(1);
        await().until(() -> jedis.get(key + "e") == null);

        // A pipeline over all nodes
        List<Response<String>> replies = new ArrayList<>();
        try (var pipeline = jedis.pipelined()) {
            for (int i = 0; i < 1_000; i++) replies.add(pipeline.setGet(key + "p:{" + i % 100 + "}", "" + i));
        }
        for (int i = 0; i < 1_000; i++) {
            assertThat(replies.get(i).get()).isEqualTo(i < 100 ? null : "" + (i - 100));
        }

        // Errors
        assertThatThrownBy(() -> jedis.incr(key + "s"))
                .isInstanceOf(JedisDataException.class)
                .hasMessage("ERR value is not an integer or out of range");
    }

    private static void tables(UnifiedJedis jedis, String table) {
        assertThat(said(jedis, "CREATE", table, "ack=all")).isEqualTo("OK");
        assertThat(jedis.set(table + ":k", "v")).isEqualTo("OK");
        assertThat(jedis.get(table + ":k")).isEqualTo("v");
        assertThat(said(jedis, "DROP", table, "FORCE")).isEqualTo("OK");
    }

    private static String said(UnifiedJedis jedis, String... words) {
        byte[] name = "TABLE".getBytes(StandardCharsets.UTF_8);
        var arguments = new CommandArguments(() -> name).addObjects((Object[]) words);
        return new String((byte[]) jedis.executeCommand(arguments), StandardCharsets.UTF_8);
    }
}
