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
import java.util.Arrays;
import java.util.List;

/// All rows.
final class ClusterRows {
    /// All rows, in the order in which they are measured and printed.
    static final List<ClusterRow> ALL = List.of(
            // First, while the stores have done nothing but write the keys.
            new ClusterRow.Observed("idle", Observation.IDLE, List.of(QUORATE)),
            new ClusterRow.Loaded(
                    "write 64",
                    new Load(Operation.WRITE, 64, 1),
                    List.of(Aim.cpu(45), Aim.rate(ETCD, 4), Aim.p99(ETCD, 0.25), Aim.rate(REDIS_FSYNC, 1.3))),
            new ClusterRow.Loaded("write 1", new Load(Operation.WRITE, 1, 1), List.of(Aim.rate(ETCD, 2))),
            new ClusterRow.Loaded(
                    "write 64 pipeline 16", new Load(Operation.WRITE, 64, 16), List.of(Aim.rate(REDIS_FSYNC, 2))),
            new ClusterRow.Loaded(
                    "buffered write 64",
                    new Load(Operation.BUFFERED_WRITE, 64, 1),
                    List.of(Aim.rate(REDIS_BUFFERED, 1.1))),
            new ClusterRow.Loaded(
                    "buffered write 64 from Java",
                    new Load(Operation.BUFFERED_WRITE_FROM_JAVA, 64, 1),
                    List.of(Aim.rate(HAZELCAST, 1.2))),
            new ClusterRow.Loaded(
                    "read 64",
                    new Load(Operation.READ, 64, 1),
                    List.of(Aim.cpu(16), Aim.rate(REDIS_CLUSTER, 0.95), Aim.rate(ETCD, 10))),
            new ClusterRow.Loaded(
                    "read 64 plain port",
                    new Load(Operation.READ_ANYWHERE, 64, 1),
                    List.of(Aim.rate(REDIS_CLUSTER, 0.8))),
            new ClusterRow.Loaded(
                    "causal read 64",
                    new Load(Operation.CAUSAL_READ, 64, 1),
                    List.of(Aim.rate(QUORATE_LINEARIZABLE, 1.5), Aim.rate(QUORATE_AT_LEADERS, 1.5))),
            new ClusterRow.Loaded(
                    "once INCR 64",
                    new Load(Operation.COUNT_ONCE, 64, 1),
                    List.of(Aim.cpu(QUORATE_WITHOUT_ONCE, 1.15), Aim.rate(QUORATE_WITHOUT_ONCE, 0.87))),
            new ClusterRow.Loaded(
                    "transfer 64",
                    new Load(Operation.TRANSFER, 64, 1),
                    List.of(Aim.rate(ETCD, 2), Aim.rate(QUORATE_WRITES, 0.25))),
            ordered("SET", Operation.WRITE_ANYWHERE, 64, 16),
            ordered("SET", Operation.WRITE_ANYWHERE, 4, 1_000),
            ordered("GET", Operation.READ_ANYWHERE, 64, 16),
            ordered("GET", Operation.READ_ANYWHERE, 4, 1_000),
            new ClusterRow.Loaded("MGET 10", new Load(Operation.READ_TEN, 64, 1), List.of()),
            new ClusterRow.Loaded("MGET 10 eventual", new Load(Operation.READ_TEN_EVENTUAL, 64, 1), List.of()),
            new ClusterRow.Loaded(
                    "lock 64", new Load(Operation.LOCK, 64, 1), List.of(Aim.rate(ETCD, 1), Aim.rate(REDISSON, 1))),
            new ClusterRow.Loaded(
                    "lock 1", new Load(Operation.LOCK, 1, 1), List.of(Aim.rate(ETCD, 1), Aim.rate(REDISSON, 1))),
            new ClusterRow.Loaded(
                    "leaderless w=2 fsync",
                    new Load(Operation.WRITE_W2_SYNCED, 64, 1),
                    List.of(Aim.rate(CASSANDRA_BATCH, 8), Aim.cpu(CASSANDRA_BATCH, 0.1))),
            new ClusterRow.Loaded(
                    "leaderless w=2 buffered",
                    new Load(Operation.WRITE_W2, 64, 1),
                    List.of(Aim.rate(CASSANDRA_PERIODIC, 4))),
            new ClusterRow.Loaded(
                    "leaderless w=1 buffered",
                    new Load(Operation.WRITE_W1, 64, 1),
                    List.of(Aim.rate(CASSANDRA_PERIODIC, 2))),
            new ClusterRow.Loaded(
                    "leaderless r=2", new Load(Operation.READ_R2, 64, 1), List.of(Aim.rate(CASSANDRA_PERIODIC, 6))),
            new ClusterRow.Loaded(
                    "leaderless r=1", new Load(Operation.READ_R1, 64, 1), List.of(Aim.rate(CASSANDRA_PERIODIC, 1.5))),
            new ClusterRow.Loaded(
                    "leaderless INCR",
                    new Load(Operation.INCREMENT, 64, 1),
                    List.of(Aim.rate(CASSANDRA_PERIODIC, 4), Aim.rate(REDIS_BUFFERED, 0.5))),
            new ClusterRow.Loaded(
                    "leaderless SADD",
                    new Load(Operation.ADD_MEMBER, 64, 1),
                    List.of(Aim.rate(CASSANDRA_PERIODIC, 4), Aim.rate(REDIS_BUFFERED, 0.5))),
            new ClusterRow.Observed("leaderless equal keys", Observation.EQUAL_KEYS, List.of(QUORATE)),
            new ClusterRow.Observed("waiting clients", Observation.WAITING, List.of(QUORATE)),
            new ClusterRow.Observed(
                    "failover", Observation.FAILOVER, List.of(QUORATE, ETCD, REDIS_CLUSTER_WITH_REPLICAS)),
            new ClusterRow.Observed("cut", Observation.CUT, List.of(QUORATE)),
            new ClusterRow.Observed("dead coordinator", Observation.DEAD_COORDINATOR, List.of(QUORATE)),
            new ClusterRow.Alone("growth", Growth::measure),
            new ClusterRow.Alone("changes", FeedCosts::measure));

    private ClusterRows() {}

    /// Pipelines over all partitions, with both values of `pipeline-order`.
    private static ClusterRow ordered(String command, Operation operation, int connections, int pipeline) {
        return new ClusterRow.Loaded(
                "ordered " + command + " " + connections + " pipeline " + pipeline,
                new Load(operation, connections, pipeline),
                List.of(Aim.rate(Contender.QUORATE_BY_KEY, 0.6)));
    }

    /// The rows with the given names.
    ///
    /// @param only full names, or their beginnings with a `*` behind them, ignoring case; empty for all rows
    /// @throws IllegalArgumentException if a name is unknown; the message lists all names
    static List<ClusterRow> select(List<String> only) {
        for (String name : only) {
            if (ALL.stream().noneMatch(row -> isNamed(row, name))) {
                throw new IllegalArgumentException("no row is called " + name + "; there are: "
                        + String.join(", ", ALL.stream().map(ClusterRow::name).toList()));
            }
        }
        return ALL.stream()
                .filter(row -> only.isEmpty() || only.stream().anyMatch(name -> isNamed(row, name)))
                .toList();
    }

    private static boolean isNamed(ClusterRow row, String name) {
        if (!name.endsWith("*")) return row.name().equalsIgnoreCase(name);
        return row.name().regionMatches(true, 0, name, 0, name.length() - 1);
    }

    /// The stores that the rows need.
    static List<Contender> contenders(List<ClusterRow> rows) {
        return Arrays.stream(Contender.values())
                .filter(each -> rows.stream().anyMatch(row -> row.contenders().contains(each)))
                .toList();
    }
}
