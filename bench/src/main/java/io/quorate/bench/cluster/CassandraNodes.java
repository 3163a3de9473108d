package io.quorate.bench.cluster;

import io.quorate.bench.figures.Gauge;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.peer.Durability;
import io.quorate.bench.peer.Ports;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ServerProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Three nodes of Cassandra on the addresses 127.0.0.1 to 127.0.0.3, driven through the Apache driver.
///
/// Each consistency level and each kind of column has a client of its own.
final class CassandraNodes implements Store {
    private static final int COUNT = 3;
    private static final String HEAP = "1g";
    private static final String SETTING = "-Dcassandra.settings.";
    /// The client that writes the keys of the start.
    private static final String WRITER = "cassandra-quorum";

    private final List<ServerProcess> servers;
    private final CassandraHome home;
    private final List<String> commitLog;
    private final Settings settings;
    private final Map<String, JavaClient> clients = new TreeMap<>();

    private CassandraNodes(List<ServerProcess> servers, CassandraHome home, List<String> commitLog, Settings settings) {
        this.servers = servers;
        this.home = home;
        this.commitLog = commitLog;
        this.settings = settings;
    }

    static Store start(Durability durability, Settings settings) throws IOException {
        CassandraHome home = settings.cassandraHome();
        List<String> commitLog = commitLog(durability);
        List<Integer> ports = Ports.free(2);
        return Launch.all(
                COUNT,
                i -> {
                    var address = new InetSocketAddress("127.0.0." + (i + 1), ports.getFirst());
                    var command = new ServerCommand("cassandra", command(home, commitLog, address, ports.getLast()));
                    return ServerProcess.launch(command, durability, settings.folder(), address);
                },
                ServerProcess::listens,
                servers -> {
                    var nodes = new CassandraNodes(servers, home, commitLog, settings);
                    try {
                        nodes.client(WRITER).fill();
                    } catch (IOException failure) {
                        nodes.closeClients();
                        throw failure;
                    }
                    return nodes;
                });
    }

    /// The settings of the commit log, as lines of `cassandra.yaml`.
    static List<String> commitLog(Durability durability) {
        return switch (durability) {
            case FSYNC -> List.of("commitlog_sync: batch");
            // The period that Cassandra ships with.
            case BUFFERED -> List.of("commitlog_sync: periodic", "commitlog_sync_period: 10000ms");
        };
    }

    private static List<String> command(
            CassandraHome home, List<String> commitLog, InetSocketAddress address, int storagePort) throws IOException {
        Path folder = home.project().folder();
        String host = address.getAddress().getHostAddress();
        List<String> words = new ArrayList<>(List.of(
                home.java().resolve("bin/java").toString(),
                "-Xms" + HEAP,
                "-Xmx" + HEAP,
                "@" + folder.resolve("java.options"),
                "-javaagent:" + home.project().jar("jamm-"),
                "-Dlogback.configurationFile=" + folder.resolve("logback.xml"),
                "-Dcassandra.config=" + folder.resolve("cassandra.yaml").toUri(),
                "-Dcassandra.config.allow_system_properties=true",
                "-Dcassandra.storagedir={data}",
                SETTING + "listen_address=" + host,
                SETTING + "rpc_address=" + host,
                SETTING + "storage_port=" + storagePort,
                SETTING + "native_transport_port={port}"));
        for (String line : commitLog) words.add(SETTING + line.replace(": ", "="));
        words.addAll(List.of("-cp", home.project().classPath(), "org.apache.cassandra.service.CassandraDaemon"));
        return words;
    }

    @Override
    public List<ServerProcess> servers() {
        return servers;
    }

    @Override
    public String version() throws IOException {
        return home.project().jar("cassandra-all-").getFileName() + " on " + home.java();
    }

    @Override
    public String settings() throws IOException {
        String yaml = Files.readString(home.project().folder().resolve("cassandra.yaml"));
        return "heap " + HEAP + ", " + settings(yaml, commitLog);
    }

    /// The lines of a configuration file without comments, and further lines.
    static String settings(String yaml, List<String> further) {
        return Stream.concat(yaml.lines(), further.stream())
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .collect(Collectors.joining(", "));
    }

    @Override
    public Optional<String> prepare(Load.Operation operation) throws IOException {
        String name = clientName(operation);
        boolean isNew = !clients.containsKey(name);
        JavaClient client = client(name);
        if (isNew && (operation == Load.Operation.INCREMENT || operation == Load.Operation.ADD_MEMBER)) client.fill();
        return Optional.empty();
    }

    @Override
    public Sample measure(Load load, Duration warmUp, Duration window, long seed) throws IOException {
        boolean isWrite = load.operation() != Load.Operation.READ_R2 && load.operation() != Load.Operation.READ_R1;
        int inFlight = load.connections() * load.pipeline();
        return client(clientName(load.operation()))
                .measure(isWrite, inFlight, warmUp, window, seed, new Gauge(servers));
    }

    /// The name of the client for an operation, as in `io.quorate.bench.clients.Main`.
    private static String clientName(Load.Operation operation) {
        return switch (operation) {
            case WRITE_W2_SYNCED, WRITE_W2, READ_R2 -> WRITER;
            case WRITE_W1, READ_R1 -> "cassandra-one";
            case INCREMENT -> "cassandra-counter";
            case ADD_MEMBER -> "cassandra-set";
            case WRITE,
                    BUFFERED_WRITE,
                    BUFFERED_WRITE_FROM_JAVA,
                    READ,
                    WRITE_ANYWHERE,
                    READ_ANYWHERE,
                    LOCK,
                    CAUSAL_READ,
                    COUNT,
                    COUNT_ONCE,
                    TRANSFER,
                    READ_TEN,
                    READ_TEN_EVENTUAL ->
                throw new IllegalArgumentException("Cassandra has no leaders for " + operation);
        };
    }

    private JavaClient client(String name) throws IOException {
        JavaClient open = clients.get(name);
        if (open == null) {
            open = new JavaClient(settings.javaClients(), name, ServerProcess.addresses(servers), "key:", settings);
            clients.put(name, open);
        }
        return open;
    }

    private void closeClients() {
        clients.values().forEach(JavaClient::close);
    }

    @Override
    public void close() throws IOException {
        closeClients();
        Store.super.close();
    }
}
