package io.quorate.bench.aging;

import io.quorate.bench.figures.FigureTable;
import io.quorate.bench.figures.Machine;
import io.quorate.bench.peer.Durability;
import io.quorate.bench.peer.Ports;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ServerProcess;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Runs each [Churn] on real nodes, through one connection with pipelines, and compares its last changes with its
/// first.
public final class AgingBenchmark {
    private static final int CHANGES_PER_ROUND = 2;
    private static final int PIPELINE_ROUNDS = 100;
    /// Parts of a window, of whose rates the median counts: one pause of the collector would decide a short window.
    private static final int PARTS = 5;

    private static final int ANSWER_MILLIS = 60_000;
    /// Time in which an idle node compacts what `FLUSHALL` has left. Dead keys would slow down a first window.
    private static final Duration SETTLING = Duration.ofSeconds(4);

    private final AgingOptions options;
    private final List<ServerProcess> servers = new ArrayList<>();

    public AgingBenchmark(AgingOptions options) {
        this.options = options;
    }

    /// Starts the nodes, measures, prints the report and stops the nodes.
    ///
    /// @return true if all aims are met
    /// @throws IOException if a node does not start, refuses a request, or holds data of another size in the end
    public boolean run(PrintStream report, PrintStream progress) throws IOException, InterruptedException {
        try {
            start();
            try (var client = new RespClient(servers.getFirst().address(), ANSWER_MILLIS)) {
                return measure(client, report, progress);
            }
        } finally {
            for (ServerProcess server : servers) server.close();
        }
    }

    private void start() throws IOException {
        int each = AgingOptions.PORTS_PER_NODE;
        int count = options.nodes() * each;
        int first = options.firstPort().orElse(0);
        List<Integer> ports = options.firstPort().isPresent()
                ? IntStream.range(first, first + count).boxed().toList()
                : Ports.free(count);
        String join = IntStream.range(0, options.nodes())
                .mapToObj(i -> "127.0.0.1:" + ports.get(i * each + 3))
                .collect(Collectors.joining(","));
        for (int i = 0; i < options.nodes(); i++) {
            List<Integer> its = ports.subList(i * each, (i + 1) * each);
            ServerCommand command = options.nodes() == 1
                    ? ServerCommand.quorate(options.launcher()).with(List.of("--admin-port", "-1"))
                    : ServerCommand.member(options.launcher(), "n" + (i + 1), join, its.get(1), its.get(2), its.get(3));
            servers.add(ServerProcess.launch(command, Durability.FSYNC, options.folder(), its.getFirst()));
        }
        for (ServerProcess server : servers) server.awaitReady(ServerProcess::isServing);
    }

    private boolean measure(RespClient client, PrintStream report, PrintStream progress)
            throws IOException, InterruptedException {
        progress.println("warming up");
        for (Churn churn : options.workloads()) {
            Churn.Run run = churn.on("warm");
            send(client, run.filling());
            play(client, run, options.warmUpChanges());
            client.call("FLUSHALL");
        }
        var table = new FigureTable(AgingRow.HEADER.toArray(String[]::new));
        boolean isMet = true;
        for (Churn churn : options.workloads()) {
            AgingRow row = age(client, churn);
            progress.println(String.join("  ", row.cells()));
            table.add(row.cells());
            isMet &= row.meetsAim();
        }
        report.println(Machine.describe(Runtime.getRuntime().availableProcessors(), options.folder()));
        report.println("Nodes: " + options.nodes() + ". Changes of each workload: " + options.changes()
                + ", in a window: " + options.windowChanges() + ". A round adds an element and removes one.");
        report.println("Rates are rounds a second; CPU is microseconds of all nodes for a round.");
        report.println();
        report.println(options.markdown() ? table.markdown() : table.text());
        return isMet;
    }

    private AgingRow age(RespClient client, Churn churn) throws IOException, InterruptedException {
        client.call("FLUSHALL");
        if (churn.isOfKeys()) Thread.sleep(SETTLING);
        Churn.Run run = churn.on("aging");
        send(client, run.filling());
        play(client, run, AgingOptions.YOUNG_CHANGES);
        AgingRow.Window first = window(client, run);
        play(client, run, options.changes() - AgingOptions.YOUNG_CHANGES - 2L * options.windowChanges());
        AgingRow.Window last = window(client, run);
        for (String[] request : run.counting()) {
            Object size = client.call(request);
            if (Objects.equals(size, (long) churn.size())) continue;
            throw new IOException(churn.name() + ": the size is " + size + " in the end, and not " + churn.size());
        }
        return new AgingRow(churn.name(), first, last);
    }

    private AgingRow.Window window(RespClient client, Churn.Run run) throws IOException {
        int rounds = options.windowChanges() / CHANGES_PER_ROUND / PARTS;
        double[] rates = new double[PARTS];
        Duration before = cpuTime();
        for (int i = 0; i < PARTS; i++) {
            long began = System.nanoTime();
            play(client, run, (long) rounds * CHANGES_PER_ROUND);
            rates[i] = rounds * 1e9 / (System.nanoTime() - began);
        }
        Arrays.sort(rates);
        return new AgingRow.Window(rates[PARTS / 2], cpuTime().minus(before).toNanos() / 1e3 / rounds / PARTS);
    }

    private Duration cpuTime() throws IOException {
        Duration sum = Duration.ZERO;
        for (ServerProcess server : servers) sum = sum.plus(server.cpuTime());
        return sum;
    }

    private static void play(RespClient client, Churn.Run run, long changes) throws IOException {
        for (long left = changes / CHANGES_PER_ROUND; left > 0; left -= PIPELINE_ROUNDS) {
            send(client, run.rounds((int) Math.min(left, PIPELINE_ROUNDS)));
        }
    }

    private static void send(RespClient client, List<String[]> requests) throws IOException {
        client.send(requests);
        for (String[] request : requests) {
            if (client.receive() instanceof RespClient.Refused(String message)) {
                throw new IOException(String.join(" ", request) + ": " + message);
            }
        }
    }
}
