package io.quorate.bench.clients;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Reads orders from standard input, one per line, and replies in lines.
///
/// | order | replies |
/// | --- | --- |
/// | `fill IN_FLIGHT KEYS` | `error COUNT TEXT` for each kind of error, `filled` |
/// | `run read\|write IN_FLIGHT WARM_UP_MS WINDOW_MS KEYS SEED` | `opened`, `closed`, errors, `result` with figures |
///
/// If a client fails, `failed TEXT` is the last reply.
///
/// The figures: operations, length of the window in ns, the percentiles 50, 99 and 99.9 and the largest latency in ns,
/// reads that found nothing, and this process's CPU time in the window in ns.
public final class Main {
    private Main() {}

    /// @param args a store, see [#open]; the nodes as `host:port,...`; prefix of the keys; length of a value, bytes
    @SuppressWarnings("SystemOut") // this process replies on standard output
    public static void main(String[] args) throws IOException, InterruptedException {
        PrintStream answers = System.out;
        System.setOut(System.err); // messages that a client prints must not mix with the replies
        List<String> nodes = List.of(args[1].split(",", -1));
        try (Client client = open(args[0], nodes);
                var orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            int valueBytes = Integer.parseInt(args[3]);
            answers.println("ready");
            for (String line = orders.readLine(); line != null; line = orders.readLine()) {
                obey(List.of(line.split(" ", -1)), new ClosedLoop(answers, client, args[2], valueBytes));
            }
        } catch (RuntimeException failure) {
            answers.println("failed " + String.valueOf(failure).replaceAll("\\R", " "));
            System.exit(1); // threads of a client that could not be opened would keep this process alive
        }
    }

    private static void obey(List<String> words, ClosedLoop loop) throws InterruptedException {
        if (words.getFirst().equals("fill")) loop.fill(Integer.parseInt(words.get(1)), Long.parseLong(words.get(2)));
        else loop.run(Order.of(words));
    }

    private static Client open(String store, List<String> nodes) throws InterruptedException {
        return switch (store) {
            case "cassandra-quorum" ->
                new CassandraClient(nodes, CassandraClient.Column.VALUE, ConsistencyLevel.QUORUM);
            case "cassandra-one" -> new CassandraClient(nodes, CassandraClient.Column.VALUE, ConsistencyLevel.ONE);
            case "cassandra-counter" ->
                new CassandraClient(nodes, CassandraClient.Column.COUNTER, ConsistencyLevel.QUORUM);
            case "cassandra-set" -> new CassandraClient(nodes, CassandraClient.Column.SET, ConsistencyLevel.QUORUM);
            case "etcd" -> new EtcdClient(nodes, EtcdClient.Shape.ONE);
            case "etcd-range" -> new EtcdClient(nodes, EtcdClient.Shape.RANGE);
            case "etcd-txn" -> new EtcdClient(nodes, EtcdClient.Shape.PAIR);
            case "etcd-lock" -> new LockClient(new EtcdLocks(nodes));
            case "quorate-lock" -> new LockClient(new QuorateLocks(nodes));
            case "redisson-lock" -> new LockClient(new RedissonLocks(nodes));
            case "hazelcast" -> new HazelcastMap(nodes);
            case "lettuce" -> new LettuceClient(nodes);
            default -> throw new IllegalArgumentException("no client for " + store);
        };
    }
}
