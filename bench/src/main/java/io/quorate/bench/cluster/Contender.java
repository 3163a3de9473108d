package io.quorate.bench.cluster;

import io.quorate.bench.peer.Durability;
import io.quorate.bench.peer.ServerCommand;
import java.io.IOException;

/// The stores that are compared.
enum Contender {
    QUORATE("quorate", "", ""),
    /// The cluster of [#QUORATE] under another load than the row's: see [#load].
    QUORATE_LINEARIZABLE("quorate, linearizable", "", ""),
    QUORATE_AT_LEADERS("quorate, linearizable, direct port", "", ""),
    QUORATE_WITHOUT_ONCE("quorate, without ONCE", "", ""),
    QUORATE_WRITES("quorate, SET", "", ""),
    QUORATE_BY_KEY("quorate, pipeline-order=key", "", ""),
    /// Another build of Quorate.
    BASELINE("quorate, baseline", "", ""),
    /// Driven through jetcd.
    ETCD("etcd", "etcd", "apt-get install etcd-server"),
    /// Three copies like Quorate's, but a failover may lose acknowledged writes.
    REDIS_FSYNC("redis 1+2, always, WAIT 1", "redis-server", "apt-get install redis-server"),
    REDIS_BUFFERED("redis 1+2, everysec, WAIT 1", "redis-server", "apt-get install redis-server"),
    /// The servers of [#REDIS_FSYNC], driven through Redisson.
    REDISSON("redisson, redis 1+2, always", "redis-server", "apt-get install redis-server"),
    /// Keeps a single copy of each key.
    REDIS_CLUSTER("redis cluster, 3 primaries", "redis-server", "apt-get install redis-server"),
    /// Default settings: a primary counts as dead after 15 s.
    REDIS_CLUSTER_WITH_REPLICAS("redis cluster, 3+3", "redis-server", "apt-get install redis-server"),
    /// Runs from its released jar, which the build of the Java clients fetches.
    HAZELCAST("hazelcast, 2 backups", "", ""),
    /// Syncs its commit log before it acknowledges a write.
    CASSANDRA_BATCH("cassandra, batch", "", CassandraHome.INSTALL),
    /// Syncs its commit log every 10 s.
    CASSANDRA_PERIODIC("cassandra, periodic", "", CassandraHome.INSTALL);

    private final String title;
    private final String program;
    private final String install;

    Contender(String title, String program, String install) {
        this.title = title;
        this.program = program;
        this.install = install;
    }

    /// The name in tables.
    String title() {
        return title;
    }

    /// The command that installs the store.
    String install() {
        return install;
    }

    boolean isInstalled() throws InterruptedException {
        if (needsCassandra()) return CassandraHome.findJava().isPresent();
        return program.isEmpty() || ServerCommand.isInstalled(program);
    }

    /// True if the project `bench/clients` is needed to start or to drive the store.
    boolean needsJavaClients() {
        return this == ETCD || this == REDISSON || this == HAZELCAST || needsCassandra();
    }

    /// True if the store or its client has code to compile, and so needs a long warm-up.
    boolean runsJava() {
        return program.isEmpty() || needsJavaClients();
    }

    /// True if the project `bench/cassandra` is needed to start the store.
    boolean needsCassandra() {
        return this == CASSANDRA_BATCH || this == CASSANDRA_PERIODIC;
    }

    /// True if all projects that the store needs were built.
    boolean isBuilt(Settings settings) {
        return (settings.builtClients().isPresent() || !needsJavaClients())
                && (settings.builtCassandra().isPresent() || !needsCassandra());
    }

    /// The contender whose running store this one uses: itself, unless Quorate is compared with itself.
    Contender host() {
        return switch (this) {
            case QUORATE_LINEARIZABLE, QUORATE_AT_LEADERS, QUORATE_WITHOUT_ONCE, QUORATE_WRITES, QUORATE_BY_KEY ->
                QUORATE;
            default -> this;
        };
    }

    /// The load that this contender gets in a row.
    Load load(Load ofRow) {
        Load.Operation operation = switch (this) {
            case QUORATE_LINEARIZABLE -> Load.Operation.READ_ANYWHERE;
            case QUORATE_AT_LEADERS -> Load.Operation.READ;
            case QUORATE_WITHOUT_ONCE -> Load.Operation.COUNT;
            case QUORATE_WRITES -> Load.Operation.WRITE;
            default -> ofRow.operation();
        };
        return new Load(operation, ofRow.connections(), ofRow.pipeline(), this == QUORATE_BY_KEY);
    }

    /// Starts the store. A [JavaStore] writes its keys later, when it is prepared for a load.
    Store start(Settings settings) throws IOException {
        return Launch.of(settings.folder(), launch -> start(launch, settings));
    }

    private Store start(Launch launch, Settings settings) throws IOException {
        return switch (this) {
            case QUORATE,
                    QUORATE_LINEARIZABLE,
                    QUORATE_AT_LEADERS,
                    QUORATE_WITHOUT_ONCE,
                    QUORATE_WRITES,
                    QUORATE_BY_KEY,
                    BASELINE -> QuorateStore.start(settings);
            case ETCD -> EtcdNodes.start(launch, "key:", settings);
            case REDIS_FSYNC -> RedisNodes.replicated(launch, Durability.FSYNC, settings);
            case REDIS_BUFFERED -> RedisNodes.replicated(launch, Durability.BUFFERED, settings);
            case REDISSON -> RedisNodes.redisson(launch, settings);
            case REDIS_CLUSTER -> RedisNodes.cluster(launch, 0, settings);
            case REDIS_CLUSTER_WITH_REPLICAS -> RedisNodes.cluster(launch, 1, settings);
            case HAZELCAST -> HazelcastNodes.start(launch, settings);
            case CASSANDRA_BATCH -> CassandraNodes.start(launch, Durability.FSYNC, settings);
            case CASSANDRA_PERIODIC -> CassandraNodes.start(launch, Durability.BUFFERED, settings);
        };
    }
}
