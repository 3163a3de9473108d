package io.quorate.bench.headline;

import java.util.List;
import java.util.stream.Stream;

/// The tables of the page about performance. One benchmark measures each.
enum Section {
    SINGLE("one node"),
    PEERS("one node, pipelines"),
    CLUSTER("three nodes, 64 partitions"),
    APPLICATIONS("the default cluster");

    final String title;

    Section(String title) {
        this.title = title;
    }

    List<Line> lines() {
        return switch (this) {
            case SINGLE ->
                List.of(
                        besideRedis("GET 64", "`GET`"),
                        besideRedis("SET fsync 64", "synced `SET`"),
                        besideRedis("SET fsync 1", "synced `SET`, one connection"),
                        besideRedis("SET buffered 64", "buffered `SET`"),
                        besideRedis("ZADD fsync 64", "synced `ZADD`"),
                        besideRedis("ZRANGE_100 64", "`ZRANGE` of 100"),
                        besideRedis("EVAL fsync 64", "synced `EVAL`"),
                        new Line(
                                "RSS after 1,000,000 keys",
                                "memory with a million keys",
                                Line.Unit.MEGABYTES,
                                List.of(Peer.REDIS)));
            case PEERS ->
                Stream.of("GET", "SET", "SETEX", "HSET", "ZADD", "XADD")
                        .map(name ->
                                Line.rate("peers " + name, "`" + name + "`", Peer.REDIS, Peer.VALKEY, Peer.KVROCKS))
                        .toList();
            case CLUSTER ->
                List.of(
                        Line.rate("write 64", "synced `SET`", Peer.REDIS_SYNCED, Peer.ETCD),
                        Line.rate("buffered write 64", "buffered `SET`", Peer.REDIS_BUFFERED),
                        Line.rate("read 64", "linearizable `GET`", Peer.REDIS_CLUSTER, Peer.ETCD),
                        Line.rate("read 64 plain port", "linearizable `GET` through any node", Peer.REDIS_CLUSTER),
                        Line.rate("transfer 64", "transfer between two partitions", Peer.ETCD),
                        new Line(
                                "failover",
                                "failover after `kill -9`",
                                Line.Unit.SECONDS,
                                List.of(Peer.ETCD, Peer.REDIS_CLUSTER_WITH_REPLICAS)));
            case APPLICATIONS ->
                List.of(
                        besideRedis("bullmq", "BullMQ jobs"),
                        besideRedis("sidekiq", "Sidekiq jobs"),
                        besideRedis("celery", "Celery tasks"),
                        besideRedis("index", "`MULTI` of `HSET` and `ZADD`"),
                        besideRedis("mset", "`MSET` of 20"),
                        besideRedis("mget", "`MGET` of 20"));
        };
    }

    List<String> rows() {
        return lines().stream().map(Line::row).toList();
    }

    private static Line besideRedis(String row, String title) {
        return Line.rate(row, title, Peer.REDIS);
    }
}
