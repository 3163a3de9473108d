package io.quorate.bench.cluster;

import io.quorate.bench.figures.Gauge;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.load.KeySpace;
import io.quorate.bench.load.Share;
import io.quorate.bench.peer.ServerProcess;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A cluster of Quorate, driven by our own load generator or by Lettuce.
final class QuorateStore implements Store {
    /// Partitions shared by all tables of one placement class.
    static final int PARTITIONS = 64;
    /// Options of tables, each with a placement class of its own. The first ones use the usual number of nodes.
    private static final List<String> PLACEMENTS = Stream.concat(
                    IntStream.rangeClosed(4, 9).mapToObj(n -> "n=" + n + " zones=any"),
                    Stream.concat(
                            IntStream.rangeClosed(3, 9).mapToObj(n -> "n=" + n + " zones=spread"),
                            Stream.of("n=2 zones=any", "n=2 zones=spread")))
            .toList();

    /// Most tables without requests.
    static final int IDLE_TABLES_MAX = PLACEMENTS.size();

    /// Prefix of the keys in a table with `durability=buffered`.
    private static final String BUFFERED = "buffered";

    private static final Set<Load.Operation> THROUGH_ANY_NODE = Set.of(
            Load.Operation.WRITE_ANYWHERE,
            Load.Operation.READ_ANYWHERE,
            Load.Operation.CAUSAL_READ,
            Load.Operation.TRANSFER,
            Load.Operation.READ_TEN,
            Load.Operation.READ_TEN_EVENTUAL);

    /// The operations that a Java client sends, with its name.
    private static final Map<Load.Operation, String> JAVA_CLIENTS =
            Map.of(Load.Operation.BUFFERED_WRITE_FROM_JAVA, "lettuce", Load.Operation.LOCK, "quorate-lock");

    private final LocalCluster cluster;
    private final long keyCount;
    private final RespStore resp;
    private final JavaClients javaClients;
    private final Set<LeaderlessTable> created = EnumSet.noneOf(LeaderlessTable.class);
    private boolean isByKey;

    private QuorateStore(LocalCluster cluster, Settings settings) {
        this.cluster = cluster;
        keyCount = settings.keys();
        resp = new RespStore(cluster.nodes(), this::route, settings.valueBytes(), false);
        javaClients =
                new JavaClients(cluster.nodes().stream().map(cluster::direct).toList(), BUFFERED + ":", settings);
    }

    /// Starts a cluster, creates the tables and writes all keys.
    static Store start(Settings settings) throws IOException {
        var cluster = new LocalCluster(settings.launcher(), settings.folder(), settings.nodes());
        try {
            cluster.awaitLeads();
            cluster.call("CONFIG SET gather manual"); // transactions are to cross partitions
            cluster.call("TABLE CREATE " + BUFFERED + " durability=buffered");
            for (int i = 0; i < settings.idleTables(); i++)
                cluster.call("TABLE CREATE idle" + i + " " + PLACEMENTS.get(i));
            var store = new QuorateStore(cluster, settings);
            store.resp.fill(Load.Operation.WRITE);
            store.resp.fill(Load.Operation.BUFFERED_WRITE);
            return store;
        } catch (IOException | RuntimeException failure) {
            cluster.close();
            throw failure;
        }
    }

    private RespStore.Route route(Load.Operation operation) throws IOException {
        LeaderlessTable table = LeaderlessTable.of(operation);
        KeySpace keys = switch (operation) {
            case BUFFERED_WRITE -> new KeySpace(BUFFERED + ":", keyCount);
            case COUNT, COUNT_ONCE, TRANSFER -> new KeySpace("count:", keyCount);
            default -> table == null ? KeySpace.of(keyCount) : new KeySpace(table.prefix(), keyCount);
        };
        if (table == null && !THROUGH_ANY_NODE.contains(operation))
            return new RespStore.Route(keys, cluster.slots().shares(keys));
        return new RespStore.Route(
                keys,
                servers().stream().map(node -> Share.all(node.address(), keys)).toList());
    }

    @Override
    public List<ServerProcess> servers() {
        return resp.servers();
    }

    /// The version of this build, from which the nodes are started.
    @Override
    public String version() {
        return Objects.requireNonNullElse(QuorateStore.class.getPackage().getImplementationVersion(), "not packaged");
    }

    @Override
    public Optional<String> prepare(Load.Operation operation) throws IOException {
        if (operation == Load.Operation.COUNT_ONCE || operation == Load.Operation.TRANSFER)
            resp.fill(Load.Operation.COUNT);
        LeaderlessTable table = LeaderlessTable.of(operation);
        if (table == null || created.contains(table)) return Optional.empty();
        try {
            cluster.node(1).call(table.create());
        } catch (RespClient.RefusedException refusal) {
            return Optional.of("needs " + String.join(" ", table.create()) + ", but: " + refusal.getMessage());
        }
        resp.fill(table.write());
        created.add(table);
        return Optional.empty();
    }

    @Override
    public Sample measure(Load load, Duration warmUp, Duration window, long seed) throws IOException {
        if (load.isByKey() != isByKey) {
            isByKey = load.isByKey();
            cluster.node(1).call("CONFIG", "SET", "pipeline-order", isByKey ? "key" : "connection");
        }
        String client = JAVA_CLIENTS.get(load.operation());
        if (client == null) return resp.measure(load, warmUp, window, seed);
        return javaClients.get(client).measure(true, load.connections(), warmUp, window, seed, new Gauge(servers()));
    }

    @Override
    public Optional<Failover.Watched> failover() {
        return Optional.of(new RespFailover(servers(), cluster::direct, ServerProcess::isServing));
    }

    @Override
    public void close() throws IOException {
        javaClients.close();
        resp.close();
    }
}
