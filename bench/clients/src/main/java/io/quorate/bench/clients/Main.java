package io.quorate.bench.clients;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;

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
    private final PrintStream out;
    private final Client client;
    private final String prefix;
    private final int valueBytes;

    private Main(PrintStream out, Client client, String prefix, int valueBytes) {
        this.out = out;
        this.client = client;
        this.prefix = prefix;
        this.valueBytes = valueBytes;
    }

    /// @param args a store, see [#open]; the nodes as `host:port,...`; prefix of the keys; length of a value, bytes
    @SuppressWarnings("SystemOut") // this process replies on standard output
    public static void main(String[] args) throws IOException, InterruptedException {
        PrintStream answers = System.out;
        System.setOut(System.err); // messages that a client prints must not mix with the replies
        List<String> nodes = List.of(args[1].split(",", -1));
        try (Client client = open(args[0], nodes);
                var orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            new Main(answers, client, args[2], Integer.parseInt(args[3])).obey(orders);
        } catch (RuntimeException failure) {
            answers.println("failed " + String.valueOf(failure).replaceAll("\\R", " "));
            System.exit(1); // threads of a client that could not be opened would keep this process alive
        }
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

    private void obey(BufferedReader orders) throws IOException, InterruptedException {
        out.println("ready");
        for (String line = orders.readLine(); line != null; line = orders.readLine()) {
            List<String> words = List.of(line.split(" ", -1));
            var loop = new ClosedLoop(client, prefix, valueBytes);
            if (words.getFirst().equals("fill")) {
                print(loop.fill(Integer.parseInt(words.get(1)), Long.parseLong(words.get(2))));
                out.println("filled");
            } else {
                var window = new Window();
                ClosedLoop.Result result = loop.run(Order.of(words), window);
                print(result.errors());
                out.printf(
                        Locale.ROOT,
                        "result %d %d %d %d %d %d %d %d%n",
                        result.operations(),
                        result.elapsedNanos(),
                        result.latencyNanos().getValueAtPercentile(50),
                        result.latencyNanos().getValueAtPercentile(99),
                        result.latencyNanos().getValueAtPercentile(99.9),
                        result.latencyNanos().getMaxValue(),
                        result.absent(),
                        window.cpuNanos);
            }
        }
    }

    private void print(SortedMap<String, Long> errors) {
        errors.forEach((text, count) -> out.println("error " + count + " " + text.replaceAll("\\R", " ")));
    }

    private final class Window implements ClosedLoop.Window {
        private long cpuNanos;

        @Override
        public void opened() {
            cpuNanos = -ownCpuNanos();
            out.println("opened");
        }

        @Override
        public void closed() {
            cpuNanos += ownCpuNanos();
            out.println("closed");
        }

        private static long ownCpuNanos() {
            return ProcessHandle.current()
                    .info()
                    .totalCpuDuration()
                    .orElse(Duration.ZERO)
                    .toNanos();
        }
    }
}
