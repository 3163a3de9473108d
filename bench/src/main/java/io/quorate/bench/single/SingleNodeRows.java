package io.quorate.bench.single;

import static io.quorate.bench.load.ExpectedReply.AGGREGATE;
import static io.quorate.bench.load.ExpectedReply.BULK_STRING;
import static io.quorate.bench.load.ExpectedReply.INTEGER;
import static io.quorate.bench.load.ExpectedReply.POSITIVE_INTEGER;
import static io.quorate.bench.load.ExpectedReply.SIMPLE_STRING;

import io.quorate.bench.figures.Aim;
import io.quorate.bench.figures.Aim.Figure;
import io.quorate.bench.figures.Plan;
import io.quorate.bench.load.Argument;
import io.quorate.bench.load.KeySpace;
import io.quorate.bench.load.Request;
import io.quorate.bench.load.Subscribers;
import io.quorate.bench.peer.Durability;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.single.SingleNodeRow.Drive;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The rows of one node, in the order in which they are measured.
///
/// The loads use one hash, set, list and sorted set each, with as many elements as there are keys. Commands
/// that remove elements alternate with commands that add some, so that no collection runs empty.
record SingleNodeRows(Plan plan) {
    /// The row that is compared with RocksDB alone.
    static final String LARGE_READS = "large GET 32 pipeline 16";

    private static final long LARGE_KEYS_MIN = 2_000_000;
    private static final int KEYS_AT_ONCE = 10;
    private static final Argument KEY = new Argument.Key();
    private static final Aim P99 = Aim.atMost(Figure.P99, 1.5).times(ServerCommand.REDIS.name());
    private static final Aim P999 = Aim.atMost(Figure.P999, 1.5).times(ServerCommand.REDIS.name());

    private static final String SCRIPT = "redis.call('SET', KEYS[1], ARGV[1]) return redis.call('GET', KEYS[1])";
    private static final String LOOP = "local sum = 0 for i = 1, 1000 do sum = sum + i end return sum";
    private static final String HASH = "for i = 1, 10 do redis.call('HSET', KEYS[1], 'field' .. i, ARGV[1]) end"
            + " return redis.call('HGETALL', KEYS[1])";
    private static final String JSON =
            "local job = cjson.decode(ARGV[1]) job.attempts = job.attempts + 1 return cjson.encode(job)";
    private static final String JOB = "{\"id\":48213,\"name\":\"send-invoice\",\"attempts\":0,\"urgent\":false,"
            + "\"to\":{\"name\":\"Ada Example\",\"mail\":\"ada@example.org\"},\"tags\":[\"billing\",\"monthly\"],"
            + "\"items\":[{\"sku\":\"pen\",\"count\":12,\"price\":1.5},{\"sku\":\"ink\",\"count\":2,\"price\":7.25}]}";

    /// Few enough hashes that the warm-up creates all of them, so that every window finds the same data.
    private static final int HASHES = 1_000;

    List<SingleNodeRow> usual() {
        return Stream.of(strings(), collections(), scripts(), queues())
                .flatMap(List::stream)
                .toList();
    }

    /// The rows for millions of keys; empty for fewer.
    List<SingleNodeRow> large() {
        if (plan.keys() < LARGE_KEYS_MIN) return List.of();
        return List.of(
                buffered(LARGE_READS, load(Request.get(), 32, 16), rate(0.6)),
                buffered("large GET 64", load(Request.get(), 64, 1), rate(0.9)),
                buffered("large SET 64", load(set(), 64, 1), rate(0.85)),
                buffered("large SET 32 pipeline 16", load(set(), 32, 16), rate(0.6)),
                // Last, so that the writes before it have left files to compact.
                buffered("large GET and SET 64", mixed(1), Aim.atMost(Figure.P99, 10)));
    }

    /// As many `GET` as `SET`.
    Generated mixed(int pipeline) {
        return new Generated(plan, List.of(Request.get(), set()), 64, pipeline, _ -> {});
    }

    private List<SingleNodeRow> strings() {
        return List.of(
                synced("GET 64", load(Request.get(), 64, 1), rate(1), P99, Aim.atMost(Figure.CPU, 9)),
                synced("GET 64 pipeline 16", load(Request.get(), 64, 16), rate(0.7)),
                synced("SET fsync 1", load(set(), 1, 1), rate(1.4), P999),
                synced("SET fsync 16", load(set(), 16, 1), rate(1.5)),
                synced("SET fsync 64", load(set(), 64, 1), rate(1.3), P999, Aim.atMost(Figure.CPU, 15)),
                synced("SET fsync 256", load(set(), 256, 1), rate(0.9)),
                synced("redis-benchmark GET 64", RedisBenchmark.crossCheck("GET", plan)),
                synced("redis-benchmark SET fsync 64", RedisBenchmark.crossCheck("SET", plan)),
                buffered("SET buffered 64", load(set(), 64, 1), rate(1), P999));
    }

    private List<SingleNodeRow> collections() {
        Request hset = Request.of(INTEGER, "HSET", "bench-hash", KEY, value());
        Request sadd = Request.of(INTEGER, "SADD", "bench-set", KEY);
        Request lpush = Request.of(INTEGER, "LPUSH", "bench-list", value());
        Request zadd = Request.of(INTEGER, "ZADD", "bench-order", new Argument.Member("", plan.keys()), KEY);
        List<Object> pairs = new ArrayList<>();
        for (int i = 0; i < KEYS_AT_ONCE; i++)
            pairs.addAll(List.of(new Argument.Member(keys().prefix(), plan.keys()), value()));
        Aim usual = rate(0.6);
        List<SingleNodeRow> rows = new ArrayList<>();
        rows.add(synced("HSET fsync 64", filled(hset, hset), usual, P999));
        rows.add(buffered("HSET buffered 64", filled(hset, hset), rate(1), P999));
        rows.add(synced("HGET 64", filled(hset, Request.of(BULK_STRING, "HGET", "bench-hash", KEY)), usual));
        rows.addAll(writes("SADD", filled(sadd, sadd), usual));
        rows.addAll(writes("SPOP", filled(sadd, sadd, Request.of(BULK_STRING, "SPOP", "bench-set")), usual));
        rows.addAll(writes("LPUSH", filled(lpush, lpush), usual));
        rows.addAll(writes("LPOP", filled(lpush, lpush, Request.of(BULK_STRING, "LPOP", "bench-list")), usual));
        rows.add(synced("LRANGE_100 64", filled(lpush, Request.of(AGGREGATE, "LRANGE", "bench-list", 0, 99)), usual));
        rows.add(synced("ZADD fsync 64", filled(zadd, zadd), rate(0.9), P999));
        rows.add(buffered("ZADD buffered 64", filled(zadd, zadd), rate(0.85), P999));
        rows.add(synced("ZRANGE_100 64", filled(zadd, Request.of(AGGREGATE, "ZRANGE", "bench-order", 0, 99)), usual));
        rows.addAll(writes("MSET_10", load(Request.of(SIMPLE_STRING, "MSET", pairs.toArray()), 64, 1), usual));
        rows.add(synced("MGET_10 64", load(Request.getMany(keys(), KEYS_AT_ONCE), 64, 1), usual));
        return rows;
    }

    private List<SingleNodeRow> scripts() {
        Request twoCalls = Request.of(BULK_STRING, "EVAL", SCRIPT, 1, KEY, value());
        List<SingleNodeRow> rows = new ArrayList<>(writes("EVAL", load(twoCalls, 64, 1), rate(0.5)));
        rows.add(script("loop", Request.of(POSITIVE_INTEGER, "EVAL", LOOP, 0), rate(0.5)));
        rows.add(script("hash", Request.of(AGGREGATE, "EVAL", HASH, 1, new Argument.Member("hash:", HASHES), value())));
        rows.add(script("cjson", Request.of(BULK_STRING, "EVAL", JSON, 0, JOB)));
        rows.add(synced(
                "undeclared keys", new Deletion(plan), Aim.atMost(Figure.CPU, 5).times(ServerCommand.REDIS.name())));
        return rows;
    }

    /// Pipelines leave most of the time to the script, and little to system calls.
    private SingleNodeRow script(String name, Request request, Aim... aims) {
        return synced("script " + name + " 16 pipeline 16", load(request, 16, 16), aims);
    }

    private List<SingleNodeRow> queues() {
        Request queue = pair(
                Request.of(INTEGER, "LPUSH", "bench-queue", value()), Request.of(AGGREGATE, "BRPOP", "bench-queue", 0));
        Request stream = pair(
                Request.of(BULK_STRING, "XADD", "bench-stream", "MAXLEN", "~", plan.keys(), "*", "field", value()),
                Request.of(AGGREGATE, "XREADGROUP", (Object[])
                        "GROUP bench-group bench-consumer COUNT 1 NOACK STREAMS bench-stream >".split(" ", -1)));
        List<SingleNodeRow> rows = new ArrayList<>(writes("QUEUE", load(queue, 64, 1), rate(0.8), P99));
        Request create = Request.of(SIMPLE_STRING, "XGROUP", "CREATE", "bench-stream", "bench-group", "$", "MKSTREAM");
        var group =
                new Generated(plan, List.of(stream), 64, 1, server -> Generated.fill(server, KeySpace.of(1), create));
        rows.addAll(writes("STREAM", group, rate(0.6)));
        Generated publishing = load(Request.of(INTEGER, "PUBLISH", Subscribers.CHANNEL, value()), 16, 1);
        for (int count : new int[] {1, 100, 10_000})
            rows.add(buffered("PUBLISH to " + count, publishing.beside(count), rate(0.7)));
        return rows;
    }

    /// The loads of `redis-benchmark`. Those on `key:` use keys that are loaded first; the others begin with no
    /// data.
    ///
    /// @param keyCount number of keys, fields and members to draw from
    List<SingleNodeRow> peers(long keyCount) {
        return List.of(
                peer("GET key:__rand_int__", keyCount, 2.7, 1.0),
                peer("SET key:__rand_int__ VALUE", keyCount, 1.7, 1.0),
                peer("SETEX ttl:__rand_int__ 3600 VALUE", keyCount, 1.4, 0.8),
                peer("HSET hash field:__rand_int__ VALUE", keyCount, 2.3, 0.8),
                peer("ZADD zset __rand_int__ member:__rand_int__", keyCount, 1.7, 0.6),
                peer("XADD stream * field VALUE", keyCount, 2.0, 0.9));
    }

    private SingleNodeRow peer(String request, long keyCount, double overKvrocks, double overRedis) {
        var drive = RedisBenchmark.pipelined(request.replace("VALUE", "x".repeat(plan.valueBytes())), keyCount, plan);
        return buffered(
                "peers " + drive.test(), drive, rate(overRedis), Aim.rate(ServerCommand.KVROCKS.name(), overKvrocks));
    }

    private static SingleNodeRow synced(String name, Drive drive, Aim... aims) {
        return new SingleNodeRow(name, Durability.FSYNC, drive, List.of(aims));
    }

    private static SingleNodeRow buffered(String name, Drive drive, Aim... aims) {
        return new SingleNodeRow(name, Durability.BUFFERED, drive, List.of(aims));
    }

    /// A row for each durability.
    private static List<SingleNodeRow> writes(String command, Drive drive, Aim... aims) {
        return List.of(synced(command + " fsync 64", drive, aims), buffered(command + " buffered 64", drive, aims));
    }

    private static Aim rate(double timesRedis) {
        return Aim.rate(ServerCommand.REDIS.name(), timesRedis);
    }

    Generated load(Request request, int connections, int pipeline) {
        return new Generated(plan, List.of(request), connections, pipeline, _ -> {});
    }

    /// Equally likely requests on a collection that `fill` has written.
    private Generated filled(Request fill, Request... requests) {
        return new Generated(plan, List.of(requests), 64, 1, server -> Generated.fill(server, keys(), fill));
    }

    KeySpace keys() {
        return KeySpace.of(plan.keys());
    }

    Request set() {
        return Request.set(plan.valueBytes());
    }

    private Argument value() {
        return new Argument.Value(plan.valueBytes());
    }

    /// Two requests that are sent together and count as one.
    private static Request pair(Request one, Request other) {
        return new Request(one.name() + " " + other.name(), one.arguments(), one.expected(), Optional.of(other));
    }
}
