package io.quorate.cli.clients;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.CopyArgs;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SetArgs;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.SlotHash;
import io.lettuce.core.cluster.api.async.RedisClusterAsyncCommands;
import io.lettuce.core.cluster.api.sync.RedisClusterCommands;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.StatusOutput;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.ProtocolKeyword;
import io.lettuce.core.protocol.ProtocolVersion;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Lettuce with its defaults, except for the protocol version.
@Tag("slow")
@Isolated("beside other tests a node may stand still for so long that it is replaced")
class LettuceTest {
    @RegisterExtension
    private static final SharedCluster CLUSTER = new SharedCluster();

    private static final ProtocolKeyword TABLE = () -> "TABLE".getBytes(StandardCharsets.US_ASCII);

    @ParameterizedTest
    @EnumSource(names = {"RESP2", "RESP3"})
    void thePlainPortIsOneServer(ProtocolVersion protocol) throws Exception {
        var client =
                RedisClient.create(RedisURI.create("127.0.0.1", CLUSTER.nodes().port(0)));
        client.setOptions(ClientOptions.builder().protocolVersion(protocol).build());
        try (client;
                var connection = client.connect();
                var other = client.connect()) {
            String name = "lettuce-plain-" + protocol;
            commands(connection.sync(), connection.async(), "{" + name + "}");
            transactions(connection.sync(), other.sync(), "{" + name + "}");
            assertThat(connection.sync().rename("{" + name + "}s", name + "-elsewhere"))
                    .isEqualTo("OK");
            tables(connection.sync(), name);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"RESP2", "RESP3"})
    void theDirectPortsAreACluster(ProtocolVersion protocol) throws Exception {
        var client = RedisClusterClient.create(
                RedisURI.create("127.0.0.1", CLUSTER.nodes().directPort(0)));
        client.setOptions(
                ClusterClientOptions.builder().protocolVersion(protocol).build());
        try (client;
                var connection = client.connect()) {
            assertThat(connection.getPartitions()).hasSize(CLUSTER.nodes().size());
            String name = "lettuce-cluster-" + protocol;
            String key = "{" + name + "}";
            commands(connection.sync(), connection.async(), key);
            assertThatThrownBy(() -> connection.sync().rename(key + "s", "elsewhere"))
                    .isInstanceOf(RedisCommandExecutionException.class)
                    .hasMessageStartingWith("CROSSSLOT ");
            String leader = connection
                    .getPartitions()
                    .getPartitionBySlot(SlotHash.getSlot(key))
                    .getNodeId();
            try (var other = client.connect()) {
                transactions(
                        connection.getConnection(leader).sync(),
                        other.getConnection(leader).sync(),
                        key);
            }
            tables(connection.sync(), name);
        }
    }

    private static void commands(
            RedisClusterCommands<String, String> redis, RedisClusterAsyncCommands<String, String> async, String key)
            throws Exception {
        // Strings
        assertThat(redis.set(key + "s", "v")).isEqualTo("OK");
        assertThat(redis.get(key + "s")).isEqualTo("v");
        assertThat(redis.get(key + "none")).isNull();
        assertThat(redis.set(key + "s", "w", SetArgs.Builder.nx())).isNull();
        assertThat(redis.setGet(key + "s", "w")).isEqualTo("v");
        assertThat(redis.append(key + "s", "xyz")).isEqualTo(4);
        assertThat(redis.getrange(key + "s", 1, -1)).isEqualTo("xyz");
        assertThat(redis.incrby(key + "n", 41)).isEqualTo(41);
        assertThat(redis.incrbyfloat(key + "f", 1.5)).isEqualTo(1.5);
        assertThat(redis.mset(Map.of(key + "a", "1", key + "b", "2"))).isEqualTo("OK");
        assertThat(redis.mget(key + "a", key + "none", key + "b"))
                .extracting(found -> found.getValueOrElse("nothing"))
                .containsExactly("1", "nothing", "2");

        // Keys
        assertThat(redis.exists(key + "a", key + "b", key + "none")).isEqualTo(2);
        assertThat(redis.type(key + "a")).isEqualTo("string");
        assertThat(redis.rename(key + "a", key + "c")).isEqualTo("OK");
        assertThat(redis.copy(key + "c", key + "d", CopyArgs.Builder.replace(false)))
                .isTrue();
        assertThat(redis.del(key + "b", key + "c")).isEqualTo(2);

        // Expiry
        assertThat(redis.set(key + "e", "v", SetArgs.Builder.ex(100))).isEqualTo("OK");
        assertThat(redis.ttl(key + "e")).isBetween(1L, 100L);
        assertThat(redis.persist(key + "e")).isTrue();
        assertThat(redis.ttl(key + "e")).isEqualTo(-1);
        assertThat(redis.pexpire(key + "e", 1)).isTrue();
        await().until(() -> redis.get(key + "e") == null);

        // A pipeline over all nodes
        List<RedisFuture<String>> replies = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) replies.add(async.setGet(key + "p:{" + i % 100 + "}", "" + i));
        for (int i = 0; i < 1_000; i++) {
            assertThat(replies.get(i).get()).isEqualTo(i < 100 ? null : "" + (i - 100));
        }

        // Errors
        assertThatThrownBy(() -> redis.incr(key + "s"))
                .isInstanceOf(RedisCommandExecutionException.class)
                .hasMessage("ERR value is not an integer or out of range");
    }

    private static void transactions(
            RedisCommands<String, String> redis, RedisCommands<String, String> other, String key) {
        redis.multi();
        redis.incr(key + "n");
        redis.get(key + "s");
        assertThat(redis.exec()).containsExactly(42L, "wxyz");
        redis.watch(key + "n");
        other.incr(key + "n");
        redis.multi();
        redis.incr(key + "n");
        assertThat(redis.exec().wasDiscarded()).isTrue();
    }

    private static void tables(RedisClusterCommands<String, String> redis, String table) {
        assertThat(said(redis, "CREATE", table, "ack=all")).isEqualTo("OK");
        assertThat(redis.set(table + ":k", "v")).isEqualTo("OK");
        assertThat(redis.get(table + ":k")).isEqualTo("v");
        assertThat(said(redis, "DROP", table, "FORCE")).isEqualTo("OK");
    }

    private static String said(RedisClusterCommands<String, String> redis, String... words) {
        var arguments = new CommandArgs<>(StringCodec.UTF8);
        for (String word : words) arguments.add(word);
        return redis.dispatch(TABLE, new StatusOutput<>(StringCodec.UTF8), arguments);
    }
}
