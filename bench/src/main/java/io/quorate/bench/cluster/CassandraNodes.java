package io.quorate.bench.cluster;

import io.quorate.bench.peer.Durability;
import io.quorate.bench.peer.Ports;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ServerProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Three nodes of Cassandra on the addresses 127.0.0.1 to 127.0.0.3, driven through the Apache driver.
///
/// Each consistency level and each kind of column has a client of its own.
final class CassandraNodes {
    private static final int COUNT = 3;
    private static final String HEAP = "1g";
    private static final String SETTING = "-Dcassandra.settings.";

    private CassandraNodes() {}

    static Store start(Launch launch, Durability durability, Settings settings) throws IOException {
        CassandraHome home = settings.cassandraHome();
        List<String> commitLog = commitLog(durability);
        List<Integer> ports = Ports.free(2);
        for (int i = 1; i <= COUNT; i++) {
            var address = new InetSocketAddress("127.0.0." + i, ports.getFirst());
            var command = new ServerCommand("cassandra", command(home, commitLog, address, ports.getLast()));
            launch.add(command, durability, address);
        }
        List<ServerProcess> servers = launch.awaitReady(ServerProcess::listens);
        var clients = new JavaClients(ServerProcess.addresses(servers), "key:", settings);
        String yaml = Files.readString(home.project().folder().resolve("cassandra.yaml"));
        return new JavaStore(
                servers,
                home.project().jar("cassandra-all-").getFileName() + " on " + home.java(),
                "heap " + HEAP + ", " + settings(yaml, commitLog),
                clients,
                operation -> client(clients, operation),
                Optional.empty());
    }

    private static JavaClient client(JavaClients clients, Load.Operation operation) throws IOException {
        JavaClient quorum = clients.filled("cassandra-quorum");
        return switch (operation) {
            case WRITE_W2_SYNCED, WRITE_W2, READ_R2 -> quorum;
            case WRITE_W1, READ_R1 -> clients.get("cassandra-one");
            case INCREMENT -> clients.filled("cassandra-counter");
            case ADD_MEMBER -> clients.filled("cassandra-set");
            default -> throw new IllegalArgumentException("Cassandra has no leaders for " + operation);
        };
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

    /// The lines of a configuration file without comments, and further lines.
    static String settings(String yaml, List<String> further) {
        return Stream.concat(yaml.lines(), further.stream())
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .collect(Collectors.joining(", "));
    }
}
