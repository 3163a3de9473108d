package io.quorate.bench.commands;

import io.quorate.bench.cluster.LocalCluster;
import io.quorate.bench.figures.Aim;
import io.quorate.bench.figures.Benchmark;
import io.quorate.bench.figures.Calm;
import io.quorate.bench.figures.Figures;
import io.quorate.bench.figures.Options;
import io.quorate.bench.figures.Reading;
import io.quorate.bench.figures.Rounds;
import io.quorate.bench.figures.Runner;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.peer.Durability;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ServerProcess;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandTable;
import io.quorate.server.Node;
import io.quorate.server.StartException;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Sources;
import io.quorate.server.process.WorkFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Times each row on Quorate and its peers in turn, and reports the rows with the lowest ratio to Redis first.
public final class CommandsBenchmark implements Benchmark {
    private static final String REDIS = "redis";
    private static final String KVROCKS = "kvrocks";
    private static final String CLUSTER = "cluster";

    /// The side of a row on which Quorate has a tenth of the elements.
    private static final String TENTH = "a tenth of the size";

    /// A run of all rows shortens its windows to end within this time, which leaves a margin to half an hour.
    private static final Duration BUDGET = Duration.ofMinutes(27);

    private static final Duration WINDOW_MIN = Duration.ofMillis(20);

    /// From this length of a window on, waiting for the other stores to rest costs little in comparison.
    private static final Duration CALM_WINDOW = Duration.ofMillis(500);

    /// Elements for the warm-up of a large row: enough for the code of large values, and quick to copy.
    private static final int WARM_UP_SIZE = 2_000;

    /// The errors by which a peer says that it lacks a command. Kvrocks also lacks options, and sorts only short
    /// values.
    private static final Map<String, String> LACKING = Map.of(
            REDIS, "unknown command",
            KVROCKS,
                    "unknown command|subcommand must be|wrong number of arguments|syntax error|Not implemented|SORT_LENGTH_LIMIT");

    /// @param stores some of `quorate`, `cluster`, `redis` and `kvrocks`; the first of this order is judged
    /// @param elements of a large collection
    /// @param isGrowthJudged whether large rows of constant or logarithmic cost also run at a tenth of the size
    /// @param warmUp load on Quorate before the first window, divided among the rows
    /// @param only see [Options#select]
    public record Setup(
            List<String> stores,
            int elements,
            boolean isGrowthJudged,
            Rounds rounds,
            Duration window,
            Duration warmUp,
            List<String> only) {
        public Setup {
            stores =
                    Options.select("--stores", stores, List.of(Reading.QUORATE, CLUSTER, REDIS, KVROCKS), name -> name);
            // With more elements, the grid of places would reach the poles.
            Options.within("--elements", elements, 400, 4_000_000);
            Options.atLeast("--window", Sample.seconds(window), 0.001);
            Options.atLeast("--warm-up", Sample.seconds(warmUp), 0);
        }
    }

    /// @param readings that of the judged store first
    private record Result(Row row, List<Reading> readings) {
        /// The ratio to Redis; NaN if Redis was not compared, or a reply was wrong.
        double ratio() {
            if (readings.stream().anyMatch(reading -> !reading.errors().isEmpty())) return Double.NaN;
            return readings.stream()
                    .skip(1)
                    .filter(reading -> reading.store().equals(REDIS))
                    .mapToDouble(redis ->
                            readings.getFirst().over(redis, Sample::value).value())
                    .findFirst()
                    .orElse(Double.NaN);
        }
    }

    private final Runner runner;
    private final Setup setup;
    private final Map<String, List<ServerProcess>> servers = new LinkedHashMap<>();
    private final Map<String, Originals> stores = new LinkedHashMap<>();
    private final Map<String, Set<String>> lacking = new TreeMap<>();
    private final List<Result> results = new ArrayList<>();

    public CommandsBenchmark(Runner runner, Setup setup) {
        this.runner = runner;
        this.setup = setup;
    }

    @Override
    public void run() throws IOException, InterruptedException {
        long began = System.nanoTime();
        List<Row> rows = choose(Rows.of(declarations(), setup.elements()));
        runner.note(String.format(
                Locale.ROOT,
                "settings: synced; up to %d connections with pipelines of %d; %d and %,d elements, %d bytes for each in a"
                        + " string; windows of up to %.3f s, %s",
                Trial.CONNECTIONS,
                Trial.PIPELINE,
                Originals.SMALL,
                setup.elements(),
                Originals.BYTES_AN_ELEMENT,
                Sample.seconds(setup.window()),
                setup.rounds().text()));
        if (setup.only().isEmpty()) runner.note("without a row: " + new TreeMap<>(Rows.LEFT_OUT));
        try {
            for (String name : setup.stores()) start(name);
            warmUp(rows);
            for (int i = 0; i < rows.size(); i++) {
                Duration left = BUDGET.minusNanos(System.nanoTime() - began);
                Result result = measure(rows.get(i), left.dividedBy(rows.size() - i));
                if (!result.readings().isEmpty()) results.add(result);
                runner.progress((i + 1) + "/" + rows.size() + " " + rows.get(i).name() + ": "
                        + Figures.amount(result.ratio(), "x"));
            }
        } finally {
            report();
            for (List<ServerProcess> some : servers.values()) for (ServerProcess server : some) server.close();
        }
    }

    /// A command's name selects its rows alone, although it may be a part of other names.
    private List<Row> choose(List<Row> all) {
        List<String> wanted = setup.only().stream()
                .map(text ->
                        all.stream().anyMatch(row -> row.command().name().equalsIgnoreCase(text)) ? text + " *" : text)
                .toList();
        try {
            return Options.select("--only", wanted, all, Row::name);
        } catch (IllegalArgumentException unknown) { // its message lists hundreds of rows
            throw new IllegalArgumentException(
                    "--only: " + String.join(",", setup.only())
                            + " (each must be a command with keys, or a part of a row's name)",
                    unknown);
        }
    }

    /// Only a node has all declarations, so one runs in this process for a moment.
    private CommandTable declarations() throws IOException {
        try (var folder = new WorkFolder(runner.folder(), "quorate-bench-")) {
            Node node = startNode(folder.path().resolve("data"));
            node.stop();
            node.awaitEnd();
            return node.commands();
        }
    }

    static Node startNode(Path data) throws IOException {
        Configuration configuration = Configuration.defaults();
        try {
            for (String setting : List.of("data=" + data, "port=0", "admin-port=-1", "durability=buffered"))
                configuration = Sources.set(configuration, setting);
            return Node.start(configuration);
        } catch (StartException failure) {
            throw new IOException(failure);
        }
    }

    private void start(String name) throws IOException, InterruptedException {
        if (name.equals(CLUSTER)) {
            servers.put(
                    name,
                    new LocalCluster(runner.launcher(), runner.folder(), Collections.nCopies(3, List.of())).nodes());
        } else {
            ServerCommand command = switch (name) {
                case REDIS -> ServerCommand.REDIS;
                case KVROCKS -> ServerCommand.KVROCKS.with(List.of("--rocksdb.write_options.sync", "yes"));
                default -> ServerCommand.quorate(runner.launcher());
            };
            if (isPeer(name) && !ServerCommand.isInstalled(command.words().getFirst())) {
                runner.fail(name + ": left out; put " + command.words().getFirst() + " on the path");
                return;
            }
            servers.put(name, List.of(ServerProcess.start(command, Durability.FSYNC, runner.folder())));
        }
        List<ServerProcess> started = servers.getOrDefault(name, List.of());
        runner.note(name + ": " + started.getFirst().version());
        stores.put(name, new Originals(ServerProcess.addresses(started)));
    }

    private static boolean isPeer(String store) {
        return store.equals(REDIS) || store.equals(KVROCKS);
    }

    private void warmUp(List<Row> rows) throws IOException {
        if (setup.warmUp().isZero()) return;
        Duration each = setup.warmUp().dividedBy(rows.size());
        for (Map.Entry<String, Originals> store : stores.entrySet()) {
            if (isPeer(store.getKey())) continue;
            runner.progress(
                    "warming up " + store.getKey() + " for " + setup.warmUp().toSeconds() + " s");
            for (Row row : rows) {
                long began = System.nanoTime();
                try (var trial = new Trial(row.at(Math.min(row.size(), WARM_UP_SIZE)), store.getValue(), List.of())) {
                    do trial.step(each.dividedBy(4));
                    while (System.nanoTime() - began < each.toNanos());
                }
            }
        }
    }

    /// @param share the time that is left for each row. A store takes about one window more than its rounds
    private Duration window(Duration share) {
        if (!setup.only().isEmpty()) return setup.window();
        Duration fitting =
                share.dividedBy(Math.max(1, stores.size()) * (setup.rounds().unpaired() + 1L));
        return Collections.min(List.of(setup.window(), Collections.max(List.of(WINDOW_MIN, fitting))));
    }

    /// @param share the time that is left for each row
    private Result measure(Row row, Duration share) throws IOException {
        Duration window = window(share);
        Duration probes = Duration.ZERO;
        Map<String, Trial> trials = new LinkedHashMap<>();
        try {
            for (Map.Entry<String, Originals> store : stores.entrySet()) {
                String name = store.getKey();
                var trial = new Trial(row, store.getValue(), serversOf(name));
                trials.put(name, trial);
                long began = System.nanoTime();
                trial.step(window);
                probes = probes.plusNanos(System.nanoTime() - began);
                if (!lacks(name, row, trial)) {
                    if (!isPeer(name)) trial.warmUp(window);
                    continue;
                }
                lacking.computeIfAbsent(name, _ -> new TreeSet<>()).add(row.example());
                trials.remove(name);
                trial.close();
            }
            if (setup.isGrowthJudged() && isSublinear(row) && !stores.isEmpty())
                trials.put(
                        TENTH,
                        new Trial(
                                row.at(row.size() / 10),
                                stores.values().iterator().next(),
                                serversOf(stores.keySet().iterator().next())));
            Trial tenth = trials.get(TENTH);
            if (tenth != null) tenth.warmUp(window);
            // The row before, and the copies for this one, leave work in the background. So does code that is new.
            Calm.awaitBriefly(servers.values().stream().flatMap(List::stream).toList());
            // A single request of a slow row leaves its store as much work as a long window does.
            boolean isSlow = probes.compareTo(CALM_WINDOW) >= 0;
            Rounds.Window<Map.Entry<String, Trial>, Sample, IOException> turn = (side, _) -> {
                if (window.compareTo(CALM_WINDOW) >= 0) Calm.await(serversBeside(side.getKey()));
                else if (isSlow) Calm.awaitBriefly(serversBeside(side.getKey()));
                return side.getValue().window(window);
            };
            List<Reading> readings = new ArrayList<>();
            // In a run of all rows, one whose single requests take longer than its whole share gets only one round.
            Rounds rounds = setup.only().isEmpty() && probes.compareTo(share) > 0 ? Rounds.exactly(1) : setup.rounds();
            rounds.alternate(trials.entrySet(), turn, Sample::value)
                    .forEach((side, samples) ->
                            readings.add(new Reading(row.name(), side.getKey(), Reading.RATE, samples)));
            // Kvrocks has races, and is stricter than Redis about the IDs of streams. That fails no row.
            if (readings.removeIf(reading ->
                    reading.store().equals(KVROCKS) && !reading.errors().isEmpty()))
                runner.note(KVROCKS + " has answered with errors, and is not compared: " + row.name());
            return new Result(row, readings);
        } catch (IOException failure) {
            runner.fail(row.name() + ": " + failure.getMessage());
            return new Result(row, List.of());
        } finally {
            for (Trial trial : trials.values()) trial.close();
        }
    }

    /// Kvrocks has one database, and only pretends to move a key to another. Its `XINFO STREAM FULL` leaves out the
    /// groups, which are most of the reply.
    private static boolean lacks(String store, Row row, Trial trial) {
        if (store.equals(KVROCKS) && row.example().matches(".*%database.*|XINFO .* FULL .*")) return true;
        String errors = LACKING.get(store);
        return errors != null
                && trial.errors().keySet().stream()
                        .anyMatch(Pattern.compile(errors).asPredicate());
    }

    private List<ServerProcess> serversOf(String store) {
        return servers.getOrDefault(store, List.of());
    }

    private List<ServerProcess> serversBeside(String store) {
        return servers.entrySet().stream()
                .filter(other -> !other.getKey().equals(store))
                .flatMap(other -> other.getValue().stream())
                .toList();
    }

    /// True for a large row whose command is declared to be of constant or logarithmic cost, and that neither carries
    /// nor consumes a whole value.
    private static boolean isSublinear(Row row) {
        Command command = row.command();
        return row.size() > Originals.SMALL
                && row.keys() != Row.Keys.FRESH
                && !row.isBulky()
                && !row.example().matches("(M?GET|GETEX|DIGEST) .*")
                && (command.is(Command.Flag.FAST) || command.docs().complexity().matches("O\\((1\\)|log).*"));
    }

    private void report() {
        lacking.forEach((store, examples) -> runner.note(store + " lacks: " + String.join("; ", examples)));
        results.sort(Comparator.comparingDouble(Result::ratio));
        List<Result> compared =
                results.stream().filter(result -> !Double.isNaN(result.ratio())).toList();
        if (!compared.isEmpty()) {
            double logs = compared.stream()
                    .mapToDouble(result -> Math.log(result.ratio()))
                    .sum();
            summarize("geometric mean of " + compared.size() + " rows", Math.exp(logs / compared.size()), 0.7, 1);
            summarize(
                    "worst row: " + compared.getFirst().row().name(),
                    compared.getFirst().ratio(),
                    0.2,
                    0.6);
        }
        for (Result result : results) for (Reading reading : result.readings()) runner.add(reading, aims(result.row()));
    }

    private void summarize(String row, double ratio, double must, double aim) {
        runner.add(
                Reading.of(row, "beside " + REDIS, "x", List.of(ratio)),
                Aim.atLeast(must),
                Aim.atLeast(aim).notBinding());
    }

    private Aim[] aims(Row row) {
        List<Aim> aims = new ArrayList<>(List.of(Aim.rate(TENTH, 0.5)));
        addAims(aims, KVROCKS, 1, 2);
        if (row.size() > Originals.SMALL && !row.mixed().isEmpty()) {
            if (row.example().matches("Z(REV|LEX)?(RANK|COUNT|RANGE).*")) addAims(aims, REDIS, 0.5, 1);
            if (row.example().matches("(ZADD|ZINCRBY) .*")) addAims(aims, REDIS, 0.55, 0.8);
        }
        return isPeer(setup.stores().getFirst()) ? new Aim[0] : aims.toArray(Aim[]::new);
    }

    private static void addAims(List<Aim> aims, String peer, double must, double aim) {
        aims.add(Aim.rate(peer, must));
        aims.add(Aim.rate(peer, aim).notBinding());
    }
}
