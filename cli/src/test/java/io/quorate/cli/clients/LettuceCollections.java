package io.quorate.cli.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lettuce.core.BitFieldArgs;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.KeyValue;
import io.lettuce.core.LMPopArgs;
import io.lettuce.core.LMoveArgs;
import io.lettuce.core.Limit;
import io.lettuce.core.Range;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.ScoredValue;
import io.lettuce.core.SortArgs;
import io.lettuce.core.ZAddArgs;
import io.lettuce.core.ZPopArgs;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.sync.RedisClusterCommands;
import io.lettuce.core.protocol.ProtocolVersion;
import java.util.Map;

/// Hashes, sets, lists, sorted sets and bits through Lettuce, as in applications. The results are the same on a
/// Redis.
@SuppressWarnings("deprecation") // applications still send ZREVRANGE and ZRANGEBYSCORE
final class LettuceCollections {
    private final RedisClusterCommands<String, String> redis;
    private final String key;

    /// @param key common prefix of all keys, which puts them into one slot
    private LettuceCollections(RedisClusterCommands<String, String> redis, String key) {
        this.redis = redis;
        this.key = key;
    }

    /// Uses the client for a single server.
    static void onServer(ProtocolVersion protocol, int port) {
        var client = RedisClient.create(RedisURI.create("127.0.0.1", port));
        client.setOptions(ClientOptions.builder().protocolVersion(protocol).build());
        try (client;
                var connection = client.connect()) {
            new LettuceCollections(connection.sync(), "{lettuce-" + protocol + "}").check();
        }
    }

    /// Uses the client for clusters.
    static void onCluster(ProtocolVersion protocol, int port) {
        var client = RedisClusterClient.create(RedisURI.create("127.0.0.1", port));
        client.setOptions(
                ClusterClientOptions.builder().protocolVersion(protocol).build());
        try (client;
                var connection = client.connect()) {
            new LettuceCollections(connection.sync(), "{lettuce-cluster-" + protocol + "}").check();
        }
    }

    private void check() {
        hashes();
        sets();
        lists();
        sortedSets();
        bitsAndOrder();
    }

    private void hashes() {
        String hash = key + "hash";
        assertThat(redis.hset(hash, Map.of("name", "Ada", "born", "1816"))).isEqualTo(2);
        assertThat(redis.hset(hash, "died", "1852")).isTrue();
        assertThat(redis.hmget(hash, "name", "none"))
                .containsExactly(KeyValue.just("name", "Ada"), KeyValue.empty("none"));
        assertThat(redis.hincrby(hash, "born", -1)).isEqualTo(1815);
        assertThat(redis.hgetall(hash)).isEqualTo(Map.of("name", "Ada", "born", "1815", "died", "1852"));
        assertThat(redis.hdel(hash, "died", "none")).isEqualTo(1);
        assertThat(redis.hscan(hash).getMap()).isEqualTo(Map.of("name", "Ada", "born", "1815"));
        assertThat(redis.hrandfield(hash, 5)).containsExactlyInAnyOrder("name", "born");
    }

    private void sets() {
        String set = key + "set";
        String other = key + "other";
        assertThat(redis.sadd(set, "a", "b", "c", "a")).isEqualTo(3);
        assertThat(redis.sadd(other, "b", "c", "d")).isEqualTo(3);
        assertThat(redis.smismember(set, "a", "d")).containsExactly(true, false);
        assertThat(redis.sinter(set, other)).containsExactlyInAnyOrder("b", "c");
        assertThat(redis.sintercard(1, set, other)).isEqualTo(1);
        assertThat(redis.sunionstore(key + "union", set, other)).isEqualTo(4);
        assertThat(redis.smove(set, other, "a")).isTrue();
        assertThat(redis.smembers(set)).containsExactlyInAnyOrder("b", "c");
        assertThat(redis.sscan(set).getValues()).containsExactlyInAnyOrder("b", "c");
        assertThat(redis.spop(set, 5)).containsExactlyInAnyOrder("b", "c");
        assertThat(redis.exists(set)).isZero();
    }

    private void lists() {
        String list = key + "list";
        assertThat(redis.rpush(list, "b", "c", "d")).isEqualTo(3);
        assertThat(redis.lpush(list, "a")).isEqualTo(4);
        assertThat(redis.linsert(list, true, "c", "x")).isEqualTo(5);
        assertThat(redis.lrange(list, 0, -1)).containsExactly("a", "b", "x", "c", "d");
        assertThat(redis.lpos(list, "x")).isEqualTo(2);
        assertThat(redis.lrem(list, 0, "x")).isEqualTo(1);
        assertThat(redis.lset(list, -1, "z")).isEqualTo("OK");
        assertThat(redis.lmove(list, list, LMoveArgs.Builder.leftRight())).isEqualTo("a");
        assertThat(redis.lpop(list, 2)).containsExactly("b", "c");
        assertThat(redis.lmpop(LMPopArgs.Builder.right().count(5), list).getValue())
                .containsExactly("a", "z");
        assertThat(redis.rpop(list)).isNull();
    }

    private void sortedSets() {
        String ranks = key + "ranks";
        String more = key + "more";
        assertThat(redis.zadd(ranks, 1.0, "a", 2.0, "b", 3.5, "c")).isEqualTo(3);
        assertThat(redis.zadd(ranks, ZAddArgs.Builder.gt().ch(), 5.0, "a", 1.0, "b"))
                .isEqualTo(1);
        assertThat(redis.zscore(ranks, "c")).isEqualTo(3.5);
        assertThat(redis.zincrby(ranks, 1.5, "c")).isEqualTo(5);
        assertThat(redis.zrank(ranks, "a")).isEqualTo(1);
        assertThat(redis.zrevrangeWithScores(ranks, 0, -1))
                .containsExactly(ScoredValue.just(5, "c"), ScoredValue.just(5, "a"), ScoredValue.just(2, "b"));
        assertThat(redis.zrangebyscore(ranks, Range.create(3, 9), Limit.create(0, 1)))
                .containsExactly("a");
        assertThat(redis.zrangestore(more, ranks, Range.create(0L, 1L))).isEqualTo(2);
        assertThat(redis.zunionWithScores(ranks, more))
                .containsExactly(ScoredValue.just(4, "b"), ScoredValue.just(5, "c"), ScoredValue.just(10, "a"));
        assertThat(redis.zscan(more).getValues()).containsExactly(ScoredValue.just(2, "b"), ScoredValue.just(5, "a"));
        assertThat(redis.zpopmin(ranks)).isEqualTo(ScoredValue.just(2, "b"));
        assertThat(redis.zmpop(5, ZPopArgs.Builder.max(), ranks).getValue())
                .containsExactly(ScoredValue.just(5, "c"), ScoredValue.just(5, "a"));
    }

    private void bitsAndOrder() {
        String bits = key + "bits";
        assertThat(redis.setbit(bits, 7, 1)).isZero();
        assertThat(redis.getbit(bits, 7)).isEqualTo(1);
        assertThat(redis.bitcount(bits)).isEqualTo(1);
        assertThat(redis.bitopNot(key + "not", bits)).isEqualTo(1);
        assertThat(redis.bitfield(bits, BitFieldArgs.Builder.incrBy(BitFieldArgs.unsigned(8), 0, 254)))
                .containsExactly(255L);

        String list = key + "numbers";
        assertThat(redis.rpush(list, "10", "9", "100")).isEqualTo(3);
        assertThat(redis.sort(list, SortArgs.Builder.desc().limit(0, 2))).containsExactly("100", "10");
        assertThat(redis.restore(key + "copy", 0, redis.dump(list))).isEqualTo("OK");
        assertThat(redis.lrange(key + "copy", 0, -1)).containsExactly("10", "9", "100");
        assertThatThrownBy(() -> redis.sadd(list, "x"))
                .isInstanceOf(RedisCommandExecutionException.class)
                .hasMessageStartingWith("WRONGTYPE ");
    }
}
