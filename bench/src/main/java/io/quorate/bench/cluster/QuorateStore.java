package io.quorate.bench.cluster;

import io.quorate.bench.figures.Gauge;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.peer.ServerProcess;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// A cluster of Quorate, driven by our own load generator or by Lettuce.
final class QuorateStore implements Store {
    private static final int ANSWER_MILLIS = 10_000;

    /// The operations that a Java client sends, with its name.
    private static final Map<Load.Operation, String> JAVA_CLIENTS =
            Map.of(Load.Operation.BUFFERED_WRITE_FROM_JAVA, "lettuce", Load.Operation.LOCK, "quorate-lock");

    private final RespStore resp;
    private final LocalCluster cluster;
    private final String bufferedPrefix;
    private final Settings settings;
    private final Set<LeaderlessTable> created = EnumSet.noneOf(LeaderlessTable.class);
    private final Map<String, JavaClient> javaClients = new TreeMap<>();
    private boolean isByKey;

    /// @param bufferedPrefix prefix of the keys in a table with `durability=buffered`
    QuorateStore(RespStore resp, LocalCluster cluster, String bufferedPrefix, Settings settings) {
        this.resp = resp;
        this.cluster = cluster;
        this.bufferedPrefix = bufferedPrefix;
        this.settings = settings;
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
        try (var client = new RespClient(servers().getFirst().address(), ANSWER_MILLIS)) {
            if (client.ask(table.create()) instanceof RespClient.Refused(String message)) {
                return Optional.of("needs " + String.join(" ", table.create()) + ", but: " + message);
            }
        }
        resp.fill(table.write());
        created.add(table);
        return Optional.empty();
    }

    @Override
    public Sample measure(Load load, Duration warmUp, Duration window, long seed) throws IOException {
        if (load.isByKey() != isByKey) {
            isByKey = load.isByKey();
            try (var client = new RespClient(servers().getFirst().address(), ANSWER_MILLIS)) {
                client.call("CONFIG", "SET", "pipeline-order", isByKey ? "key" : "connection");
            }
        }
        String client = JAVA_CLIENTS.get(load.operation());
        if (client == null) return resp.measure(load, warmUp, window, seed);
        return javaClient(client).measure(true, load.connections(), warmUp, window, seed, new Gauge(servers()));
    }

    private JavaClient javaClient(String name) throws IOException {
        JavaClient open = javaClients.get(name);
        if (open == null) {
            List<InetSocketAddress> nodes =
                    servers().stream().map(cluster::direct).toList();
            open = new JavaClient(settings.javaClients(), name, nodes, bufferedPrefix, settings);
            javaClients.put(name, open);
        }
        return open;
    }

    @Override
    public Failover.Watched failover() {
        return new RespFailover(servers(), cluster::direct, ServerProcess::isServing);
    }

    @Override
    public void close() throws IOException {
        javaClients.values().forEach(JavaClient::close);
        resp.close();
    }
}
