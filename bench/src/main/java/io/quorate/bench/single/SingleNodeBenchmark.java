package io.quorate.bench.single;

import io.quorate.bench.figures.Aim;
import io.quorate.bench.figures.Benchmark;
import io.quorate.bench.figures.Calm;
import io.quorate.bench.figures.Machine;
import io.quorate.bench.figures.Options;
import io.quorate.bench.figures.Plan;
import io.quorate.bench.figures.Reading;
import io.quorate.bench.figures.Runner;
import io.quorate.bench.load.KeySpace;
import io.quorate.bench.load.LoadGenerator;
import io.quorate.bench.peer.Durability;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ServerProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/// Measures one node of Quorate and its peers in turn on this machine.
///
/// For each durability, all servers are started, loaded and warmed up. Then the windows of a row alternate
/// between them.
public final class SingleNodeBenchmark implements Benchmark {
    /// The name of another build of Quorate in the place of Redis. Beside it, the target of every load is no
    /// loss.
    public static final String BASELINE = "baseline";

    /// Least share of the reads of RocksDB alone that a node serves from the same files.
    private static final double STORE_SHARE_MIN = 0.5;

    private static final String INSTALL = "micromamba create -p DIR -c conda-forge ";
    private static final String SERVER_CORES = Machine.CORES <= 2 ? "0" : "0-" + (Machine.CORES - 2);

    /// @param other the server to compare with; empty to leave it out, and Valkey and Kvrocks too
    /// @param residentKeys number of keys to write before memory is measured
    /// @param peerKeys number of keys, fields and members that the rows `peers` draw from
    /// @param isPinned whether to pin the generator to the last core and the servers to the others: the figures
    ///     are steadier, but a server has one core less for its background work. Needs `taskset`
    public record Setup(
            ServerCommand quorate, Optional<ServerCommand> other, long residentKeys, long peerKeys, boolean isPinned) {
        public Setup {
            Options.atLeast("--resident-keys", (double) residentKeys, 1);
            Options.atLeast("--peer-keys", (double) peerKeys, 1);
        }

        private List<ServerCommand> commands() {
            return Stream.concat(Stream.of(quorate), other.stream()).toList();
        }

        private String memoryRow() {
            return String.format(Locale.ROOT, "RSS after %,d keys", residentKeys);
        }
    }

    private final Runner runner;
    private final Plan plan;
    private final Setup setup;
    private final SingleNodeRows rows;
    private final List<String> chosen;

    /// The running servers, Quorate first.
    private final List<ServerProcess> servers = new ArrayList<>();

    /// @throws IllegalArgumentException if the plan names an unknown row
    public SingleNodeBenchmark(Runner runner, Plan plan, Setup setup) {
        this.runner = runner;
        this.plan = plan;
        this.setup = setup;
        rows = new SingleNodeRows(plan);
        chosen = choose(plan, setup);
    }

    /// The names of the rows to measure. Only a text that begins with `peers`, `TLS` or `ACL` selects those
    /// rows.
    static List<String> choose(Plan plan, Setup setup) {
        var rows = new SingleNodeRows(plan);
        List<String> large = names(rows.large());
        List<String> usual = concat(names(rows.usual()), List.of(setup.memoryRow()));
        List<String> peers = names(rows.peers(setup.peerKeys));
        if (plan.only().isEmpty()) return large.isEmpty() ? concat(usual, peers) : large;
        List<String> chosen = new ArrayList<>();
        for (String text : plan.only()) {
            List<String> among =
                    text.matches("(?i)(peers|TLS|ACL).*") ? concat(peers, CostBenchmark.names()) : concat(large, usual);
            chosen.addAll(Options.select("--only", List.of(text), among, name -> name));
        }
        return chosen;
    }

    private static List<String> names(List<SingleNodeRow> some) {
        return some.stream().map(SingleNodeRow::name).toList();
    }

    private static List<String> concat(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private List<SingleNodeRow> chosenOf(List<SingleNodeRow> some) {
        return some.stream().filter(row -> chosen.contains(row.name())).toList();
    }

    @Override
    public void run() throws IOException, InterruptedException {
        runner.note(plan.text());
        if (setup.isPinned) {
            runner.note("servers on cores " + SERVER_CORES + ", generator on core " + (Machine.CORES - 1));
            Machine.pinThisThread(Machine.CORES - 1);
        }
        try {
            measureLarge(chosenOf(rows.large()));
            for (Durability durability : Durability.values()) measureUsual(durability);
            if (chosen.contains(setup.memoryRow())) measureMemory();
            var costs = new CostBenchmark(runner, rows, chosen, command -> start(command, Durability.BUFFERED));
            for (ServerCommand command : setup.commands()) costs.measure(command);
            measurePeers(chosenOf(rows.peers(setup.peerKeys)));
        } finally {
            stopAll();
        }
    }

    private void measureUsual(Durability durability) throws IOException, InterruptedException {
        List<SingleNodeRow> alike = new ArrayList<>(chosenOf(rows.usual()));
        alike.removeIf(row -> row.durability() != durability);
        if (!ServerCommand.isInstalled(RedisBenchmark.PROGRAM)
                && alike.removeIf(row -> row.drive() instanceof RedisBenchmark))
            runner.note("the rows `redis-benchmark` are left out: it is not installed");
        if (alike.isEmpty()) return;
        for (ServerCommand command : setup.commands()) servers.add(startFilled(command, durability, plan.keys()));
        warmUp();
        for (SingleNodeRow row : alike) compare(row);
        stopAll();
    }

    /// Redis is filled first, because its size decides Quorate's memory.
    private void measureLarge(List<SingleNodeRow> some) throws IOException, InterruptedException {
        if (some.isEmpty()) return;
        var data = new LargeData(plan.keys());
        if (setup.other.isPresent() && data.fitsRedis())
            servers.add(startFilled(setup.other.get(), Durability.BUFFERED, plan.keys()));
        long memoryBytes =
                data.memoryBytes(servers.isEmpty() ? 0 : servers.getFirst().residentBytes());
        servers.addFirst(startFilled(setup.quorate.withMemory(memoryBytes), Durability.BUFFERED, plan.keys()));
        warmUp();
        for (SingleNodeRow row : some) compare(row);
        for (ServerProcess server : servers) addMemory("large RSS", server);
        if (!data.fitsRedis() && chosen.contains(SingleNodeRows.LARGE_READS)) compareWithStore(servers.getFirst());
        stopAll();
    }

    private void compareWithStore(ServerProcess node) throws IOException {
        node.crash();
        double alone = StoreAlone.readsPerSecond(node.data().resolve("rows"), rows.keys(), plan.window());
        double own = runner.readings().stream()
                .filter(its -> its.row().equals(SingleNodeRows.LARGE_READS))
                .findFirst()
                .orElseThrow()
                .value();
        String row = "large GET, from the same files";
        String store = "RocksDB alone, one thread";
        runner.add(row, own, Reading.RATE, Aim.rate(store, STORE_SHARE_MIN));
        runner.add(Reading.of(row, store, Reading.RATE, List.of(alone)));
    }

    /// The memory of a new server with default settings.
    private void measureMemory() throws IOException {
        for (ServerCommand command : setup.commands()) {
            try (ServerProcess server = startFilled(command, Durability.FSYNC, setup.residentKeys)) {
                addMemory(setup.memoryRow(), server, Aim.below(600));
            }
        }
    }

    private void addMemory(String row, ServerProcess server, Aim... aims) throws IOException {
        runner.add(Reading.of(row, server.name(), "MB", List.of(server.residentBytes() / 1e6)), aims);
    }

    private void measurePeers(List<SingleNodeRow> some) throws IOException, InterruptedException {
        if (some.isEmpty()) return;
        if (!ServerCommand.isInstalled(RedisBenchmark.PROGRAM)) {
            String line = "the rows `peers` are left out: they need redis-benchmark (" + INSTALL + "redis-server)";
            if (plan.only().isEmpty()) runner.note(line);
            else runner.fail(line);
            return;
        }
        runner.note(String.format(
                Locale.ROOT,
                "peers: redis-benchmark, %d connections, pipelines of %d, drawn from %,d",
                RedisBenchmark.CONNECTIONS,
                RedisBenchmark.PIPELINE,
                setup.peerKeys));
        List<ServerCommand> commands = new ArrayList<>(setup.commands());
        if (setup.other.isPresent()) {
            for (ServerCommand peer : List.of(ServerCommand.VALKEY, ServerCommand.KVROCKS)) {
                String program = peer.words().getFirst();
                if (ServerCommand.isInstalled(program)) commands.add(peer);
                else runner.note(peer.name() + ": left out; put it on the path (" + INSTALL + program + ")");
            }
        }
        for (ServerCommand command : commands) servers.add(start(command, Durability.BUFFERED));
        if (some.stream().anyMatch(row -> row.name().matches("peers [GS]ET"))) {
            onEach(server -> Generated.check(LoadGenerator.fillByMset(
                    server.address(), KeySpace.of(setup.peerKeys), plan.valueBytes(), RedisBenchmark.CONNECTIONS)));
        }
        for (SingleNodeRow row : some) compare(row);
    }

    private void compare(SingleNodeRow row) throws IOException, InterruptedException {
        onEach(row.drive()::prepare);
        SequencedMap<String, Runner.Window> windows = new LinkedHashMap<>();
        for (ServerProcess server : servers) {
            windows.put(server.name(), round -> {
                Calm.await(
                        servers.stream().filter(other -> !other.equals(server)).toList());
                try {
                    return row.drive().window(server, plan.window(), round);
                } catch (IOException failure) {
                    throw died(server, failure);
                }
            });
        }
        List<Aim> aims = new ArrayList<>(row.aims());
        if (windows.containsKey(BASELINE)) {
            aims.removeIf(aim -> aim.peer().isEmpty());
            aims.addFirst(Aim.noLoss(BASELINE));
        }
        runner.compare(row.name(), plan.rounds(), windows, aims);
    }

    /// Half of the time without pipelines, half with them. The generator is a JVM as well, so Redis is warmed
    /// up too.
    private void warmUp() throws IOException, InterruptedException {
        runner.progress("warming up each server for " + plan.warmUp().toSeconds() + " s");
        onEach(server -> {
            rows.mixed(1).warmUp(server);
            rows.mixed(16).warmUp(server);
        });
    }

    private interface Step {
        void take(ServerProcess server) throws IOException, InterruptedException;
    }

    private void onEach(Step step) throws IOException, InterruptedException {
        for (ServerProcess server : servers) {
            try {
                step.take(server);
            } catch (IOException failure) {
                throw died(server, failure);
            }
        }
    }

    static IOException died(ServerProcess server, IOException failure) {
        return new IOException(
                server.name() + ": " + failure.getMessage() + "; its output:\n" + server.logTail(), failure);
    }

    private ServerProcess start(ServerCommand command, Durability durability) throws IOException {
        return startFilled(command, durability, 0);
    }

    private ServerProcess startFilled(ServerCommand given, Durability durability, long keyCount) throws IOException {
        ServerCommand command = setup.isPinned ? given.on(SERVER_CORES) : given;
        runner.progress("starting " + command.name() + ", " + durability.quorateWord());
        ServerProcess server = ServerProcess.start(command, durability, runner.folder());
        try {
            runner.note(command.name() + ": " + server.version() + " (" + command + ")");
            if (keyCount > 0) Generated.fill(server, KeySpace.of(keyCount), rows.set());
            return server;
        } catch (IOException failure) {
            try (server) {
                throw died(server, failure);
            }
        }
    }

    private void stopAll() throws IOException {
        while (!servers.isEmpty()) servers.removeLast().close();
    }
}
