package io.quorate.bench.cluster;

import io.quorate.bench.load.KeySpace;
import io.quorate.bench.load.Share;
import io.quorate.bench.peer.Durability;
import io.quorate.bench.peer.Ports;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ServerProcess;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Nodes of Quorate on this machine, named n1, n2 and so on, each in a zone of its own. The cluster can grow and
/// shrink. Clients use the plain ports of the first three.
public final class LocalCluster implements AutoCloseable {
    /// The ports of a node, in this order: for clients, direct, admin and peer.
    public static final int PORTS_A_NODE = 4;

    static final int NODES = 3;
    private static final int ANSWER_MILLIS = 3_600_000;

    /// A row of `TABLE PARTITIONS`.
    public record Part(String leader, long keyCount, long rate) {}

    private final String launcher;
    private final Path folder;
    private final List<Integer> directPorts = new ArrayList<>();
    private final List<Integer> adminPorts = new ArrayList<>();
    private final List<ServerProcess> servers = new ArrayList<>();
    private final String join;

    /// Nodes whose tables begin with 64 partitions.
    LocalCluster(String launcher, Path folder, int count) throws IOException {
        this(launcher, folder, Collections.nCopies(count, List.of(ServerCommand.SPREAD)));
    }

    /// @param arguments further ones for each node
    public LocalCluster(String launcher, Path folder, List<List<String>> arguments) throws IOException {
        this(launcher, folder, arguments, Ports.free(arguments.size() * PORTS_A_NODE));
    }

    public LocalCluster(String launcher, Path folder, List<List<String>> arguments, List<Integer> ports)
            throws IOException {
        this.launcher = launcher;
        this.folder = folder;
        join = IntStream.range(0, arguments.size())
                .mapToObj(i -> "127.0.0.1:" + ports.get(i * PORTS_A_NODE + 3))
                .collect(Collectors.joining(","));
        try {
            for (int i = 0; i < arguments.size(); i++)
                launch(ports.subList(i * PORTS_A_NODE, (i + 1) * PORTS_A_NODE), arguments.get(i));
            for (ServerProcess server : servers) server.awaitReady(ServerProcess::isServing);
        } catch (IOException | RuntimeException failure) {
            close();
            throw failure;
        }
    }

    private void launch(List<Integer> ports, List<String> arguments) throws IOException {
        String name = "n" + (servers.size() + 1);
        var command = new ServerCommand("quorate", List.of(launcher, "start", "--port", "{port}", "--data", "{data}"))
                .with(List.of("--name", name, "--zone", name, "--join", join))
                .with(List.of("--direct-port", Integer.toString(ports.get(1))))
                .with(List.of("--admin-port", Integer.toString(ports.get(2))))
                .with(List.of("--peer-port", Integer.toString(ports.get(3))));
        servers.add(ServerProcess.launch(command.with(arguments), Durability.FSYNC, folder, ports.getFirst()));
        directPorts.add(ports.get(1));
        adminPorts.add(ports.get(2));
    }

    /// Starts a node that has no data yet, and returns its name.
    String join() throws IOException {
        launch(Ports.free(PORTS_A_NODE), List.of(ServerCommand.SPREAD));
        String name = "n" + servers.size();
        Launch.await(
                name + " to join", () -> String.valueOf(call("NODE REPORT")).contains('"' + name + '"'));
        return name;
    }

    /// @param line a request with blanks between its words
    @Nullable
    Object call(String line) throws IOException {
        try (var client = client(1)) {
            return client.call(line.split(" ", -1));
        }
    }

    public List<Part> parts(String table) throws IOException {
        List<Part> parts = new ArrayList<>();
        for (Object row : rows("TABLE PARTITIONS " + table)) {
            long keyCount = field(row, "keys") instanceof Long number ? number : 0;
            long rate = field(row, "requests-per-second") instanceof Long number ? number : 0;
            parts.add(new Part(String.valueOf(field(row, "leader")), keyCount, rate));
        }
        return parts;
    }

    /// The prefixes of `GATHER LIST`.
    public List<String> gatheredPrefixes() throws IOException {
        return rows("GATHER LIST").stream()
                .map(row -> String.valueOf(field(row, "prefix")))
                .toList();
    }

    private List<?> rows(String line) throws IOException {
        return (List<?>) Objects.requireNonNull(call(line));
    }

    /// A value in a row of names and values.
    private static @Nullable Object field(Object row, String name) {
        List<?> pairs = (List<?>) row;
        return pairs.get(pairs.indexOf(name) + 1);
    }

    public List<ServerProcess> nodes() {
        return List.copyOf(servers);
    }

    /// @param number from 1
    public ServerProcess node(int number) {
        return servers.get(number - 1);
    }

    RespClient client(int number) throws IOException {
        return new RespClient(node(number).address(), ANSWER_MILLIS);
    }

    /// Replaces the faults of a node that was started with `peer-faults`.
    void setFaults(int number, String lines) throws IOException {
        HttpURLConnection request = admin(number, "/faults");
        request.setDoOutput(true);
        try (var body = request.getOutputStream()) {
            body.write(lines.getBytes(StandardCharsets.UTF_8));
        }
        request.getInputStream().close();
    }

    /// The sum of a node's metrics whose lines match a pattern.
    double metric(int number, String pattern) throws IOException {
        return metrics(number, pattern)[0];
    }

    /// As [#metric], for several patterns at one moment.
    public double[] metrics(int number, String... patterns) throws IOException {
        try (var text = admin(number, "/metrics").getInputStream()) {
            String all = new String(text.readAllBytes(), StandardCharsets.UTF_8);
            return Stream.of(patterns)
                    .mapToDouble(pattern -> all.lines()
                            .filter(line -> line.matches(pattern + ".*"))
                            .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                            .sum())
                    .toArray();
        }
    }

    /// The direct port of each node with the keys that it leads, once all nodes lead some.
    public List<Share> directShares(KeySpace keys) throws IOException {
        awaitLeads();
        return slots().shares(keys);
    }

    void awaitLeads() throws IOException {
        Launch.await("leads on all nodes", () -> slots().isWhole(servers.size()));
    }

    SlotMap slots() throws IOException {
        return SlotMap.of(direct(servers.getFirst()));
    }

    /// The address of a node's direct port.
    InetSocketAddress direct(ServerProcess node) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), directPorts.get(servers.indexOf(node)));
    }

    private HttpURLConnection admin(int number, String page) throws IOException {
        return (HttpURLConnection) URI.create("http://127.0.0.1:" + adminPorts.get(number - 1) + page)
                .toURL()
                .openConnection(Proxy.NO_PROXY);
    }

    /// True while keys or replicas move.
    public boolean isMoving() throws IOException {
        return !List.of().equals(call("TABLE MOVES"))
                || String.valueOf(call("NODE REPORT")).replace(" ", "").contains("\"in-place\":false");
    }

    List<Share> shares(KeySpace keys) {
        return servers.subList(0, NODES).stream()
                .map(server -> Share.all(server.address(), keys))
                .toList();
    }

    @Override
    public void close() throws IOException {
        for (ServerProcess server : servers) server.close();
    }
}
