package io.quorate.bench.headline;

/// A store beside which Quorate is published.
enum Peer {
    REDIS("redis", "Redis"),
    VALKEY("valkey", "Valkey"),
    KVROCKS("kvrocks", "Kvrocks"),
    ETCD("etcd", "etcd"),
    REDIS_SYNCED("redis 1+2, always, WAIT 1", "Redis with WAIT"),
    REDIS_BUFFERED("redis 1+2, everysec, WAIT 1", "Redis with WAIT"),
    REDIS_CLUSTER("redis cluster, 3 primaries", "Redis Cluster"),
    REDIS_CLUSTER_WITH_REPLICAS("redis cluster, 3+3", "Redis Cluster");

    /// The name in the benchmarks' reports.
    final String store;

    /// The name in the manual.
    final String title;

    Peer(String store, String title) {
        this.store = store;
        this.title = title;
    }
}
