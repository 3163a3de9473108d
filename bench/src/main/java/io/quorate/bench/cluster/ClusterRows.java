package io.quorate.bench.cluster;

import static io.quorate.bench.cluster.Contender.CASSANDRA_BATCH;
import static io.quorate.bench.cluster.Contender.CASSANDRA_PERIODIC;
import static io.quorate.bench.cluster.Contender.ETCD;
import static io.quorate.bench.cluster.Contender.HAZELCAST;
import static io.quorate.bench.cluster.Contender.QUORATE;
import static io.quorate.bench.cluster.Contender.QUORATE_AT_LEADERS;
import static io.quorate.bench.cluster.Contender.QUORATE_LINEARIZABLE;
import static io.quorate.bench.cluster.Contender.QUORATE_WITHOUT_ONCE;
import static io.quorate.bench.cluster.Contender.QUORATE_WRITES;
import static io.quorate.bench.cluster.Contender.REDISSON;
import static io.quorate.bench.cluster.Contender.REDIS_BUFFERED;
import static io.quorate.bench.cluster.Contender.REDIS_CLUSTER;
import static io.quorate.bench.cluster.Contender.REDIS_CLUSTER_WITH_REPLICAS;
import static io.quorate.bench.cluster.Contender.REDIS_FSYNC;

import io.quorate.bench.cluster.Load.Operation;
import io.quorate.bench.figures.Aim;
import io.quorate.bench.figures.Aim.Figure;
import java.util.Arrays;
import java.util.List;

/// All rows.
final class ClusterRows {
    /// All rows, in the order in which they are measured and printed.
    static final List<ClusterRow> ALL = List.of(
            // First, while the stores have done nothing but write the keys.
            new ClusterRow.Observed("idle", Observation::idle, List.of(QUORATE)),
            load(
                    "write 64",
                    Operation.WRITE,
                    64,
                    1,
                    Aim.atMost(Figure.CPU, 45),
                    rate(ETCD, 4),
                    Aim.atMost(Figure.P99, 0.25).times(ETCD.title()),
                    rate(REDIS_FSYNC, 1.3)),
            load("write 1", Operation.WRITE, 1, 1, rate(ETCD, 2)),
            load("write 64 pipeline 16", Operation.WRITE, 64, 16, rate(REDIS_FSYNC, 2)),
            load("buffered write 64", Operation.BUFFERED_WRITE, 64, 1, rate(REDIS_BUFFERED, 1.1)),
            load("buffered write 64 from Java", Operation.BUFFERED_WRITE_FROM_JAVA, 64, 1, rate(HAZELCAST, 1.2)),
            load(
                    "read 64",
                    Operation.READ,
                    64,
                    1,
                    Aim.atMost(Figure.CPU, 16),
                    rate(REDIS_CLUSTER, 0.95),
                    rate(ETCD, 10)),
            load("read 64 plain port", Operation.READ_ANYWHERE, 64, 1, rate(REDIS_CLUSTER, 0.8)),
            load(
                    "causal read 64",
                    Operation.CAUSAL_READ,
                    64,
                    1,
                    rate(QUORATE_LINEARIZABLE, 1.5),
                    rate(QUORATE_AT_LEADERS, 1.5)),
            load(
                    "once INCR 64",
                    Operation.COUNT_ONCE,
                    64,
                    1,
                    Aim.atMost(Figure.CPU, 1.15).times(QUORATE_WITHOUT_ONCE.title()),
                    rate(QUORATE_WITHOUT_ONCE, 0.87)),
            load("transfer 64", Operation.TRANSFER, 64, 1, rate(ETCD, 2), rate(QUORATE_WRITES, 0.25)),
            ordered("SET", Operation.WRITE_ANYWHERE, 64, 16),
            ordered("SET", Operation.WRITE_ANYWHERE, 4, 1_000),
            ordered("GET", Operation.READ_ANYWHERE, 64, 16),
            ordered("GET", Operation.READ_ANYWHERE, 4, 1_000),
            load("MGET 10", Operation.READ_TEN, 64, 1),
            load("MGET 10 eventual", Operation.READ_TEN_EVENTUAL, 64, 1),
            load("lock 64", Operation.LOCK, 64, 1, rate(ETCD, 1), rate(REDISSON, 1)),
            load("lock 1", Operation.LOCK, 1, 1, rate(ETCD, 1), rate(REDISSON, 1)),
            load(
                    "leaderless w=2 fsync",
                    Operation.WRITE_W2_SYNCED,
                    64,
                    1,
                    rate(CASSANDRA_BATCH, 8),
                    Aim.atMost(Figure.CPU, 0.1).times(CASSANDRA_BATCH.title())),
            load("leaderless w=2 buffered", Operation.WRITE_W2, 64, 1, rate(CASSANDRA_PERIODIC, 4)),
            load("leaderless w=1 buffered", Operation.WRITE_W1, 64, 1, rate(CASSANDRA_PERIODIC, 2)),
            load("leaderless r=2", Operation.READ_R2, 64, 1, rate(CASSANDRA_PERIODIC, 6)),
            load("leaderless r=1", Operation.READ_R1, 64, 1, rate(CASSANDRA_PERIODIC, 1.5)),
            load("leaderless INCR", Operation.INCREMENT, 64, 1, rate(CASSANDRA_PERIODIC, 4), rate(REDIS_BUFFERED, 0.5)),
            load(
                    "leaderless SADD",
                    Operation.ADD_MEMBER,
                    64,
                    1,
                    rate(CASSANDRA_PERIODIC, 4),
                    rate(REDIS_BUFFERED, 0.5)),
            new ClusterRow.Observed("leaderless equal keys", Observation::equalKeys, List.of(QUORATE)),
            new ClusterRow.Observed("waiting clients", Observation::waiting, List.of(QUORATE)),
            new ClusterRow.Observed(
                    "failover", Observation::failover, List.of(QUORATE, ETCD, REDIS_CLUSTER_WITH_REPLICAS)),
            new ClusterRow.Observed("cut", Observation::cut, List.of(QUORATE)),
            new ClusterRow.Observed("dead coordinator", Observation::deadCoordinator, List.of(QUORATE)),
            new ClusterRow.Alone("whole table", WholeTable::besideRedis),
            new ClusterRow.Alone("one member", WholeTable::besideStandalone),
            new ClusterRow.Alone("growth", Growth::measure),
            new ClusterRow.Alone("changes", FeedCosts::measure));

    private ClusterRows() {}

    private static ClusterRow load(String name, Operation operation, int connections, int pipeline, Aim... aims) {
        return new ClusterRow.Loaded(name, new Load(operation, connections, pipeline), List.of(aims));
    }

    private static Aim rate(Contender peer, double times) {
        return Aim.rate(peer.title(), times);
    }

    /// Pipelines over all partitions, with both values of `pipeline-order`.
    private static ClusterRow ordered(String command, Operation operation, int connections, int pipeline) {
        String name = "ordered " + command + " " + connections + " pipeline " + pipeline;
        return load(name, operation, connections, pipeline, rate(Contender.QUORATE_BY_KEY, 0.6));
    }

    /// The stores that the rows need.
    static List<Contender> contenders(List<ClusterRow> rows) {
        return Arrays.stream(Contender.values())
                .filter(each -> rows.stream().anyMatch(row -> row.contenders().contains(each)))
                .toList();
    }
}
