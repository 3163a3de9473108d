package io.quorate.bench.cluster;

import io.quorate.bench.figures.Benchmark;
import io.quorate.bench.figures.Calm;
import io.quorate.bench.figures.Options;
import io.quorate.bench.figures.Plan;
import io.quorate.bench.figures.Reading;
import io.quorate.bench.figures.Runner;
import io.quorate.bench.peer.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/// Measures clusters of Quorate and of its peers in turn on this machine. A store runs only while a row needs
/// it.
public final class ClusterBenchmark implements Benchmark {
    private static final Duration WINDOW_WARM_UP = Duration.ofSeconds(1);

    /// @param baseline path of the script of another build, which is then measured in every row with a load
    /// @param nodes number of Quorate's nodes; its peers have three
    /// @param idleTables number of further tables of Quorate, each with 64 partitions and without requests
    /// @param peers whether to measure peers, too
    /// @param kills number of leaders to kill for the failover times
    public record Setup(Optional<String> baseline, int nodes, int idleTables, boolean peers, int kills) {
        public Setup {
            baseline.ifPresent(Options::baseline);
            Options.atLeast("--nodes", nodes, 1);
            Options.within("--idle-tables", idleTables, 0, QuorateStore.IDLE_TABLES_MAX);
            Options.atLeast("--kills", kills, 1);
        }
    }

    private final Runner runner;
    private final Plan plan;
    private final Setup setup;
    private final List<ClusterRow> rows;
    private final Map<Contender, Store> running = new EnumMap<>(Contender.class);
    private final Map<Contender, Set<Load.Operation>> warm = new EnumMap<>(Contender.class);

    /// @throws IllegalArgumentException if the plan names an unknown row, or the baseline has no use
    public ClusterBenchmark(Runner runner, Plan plan, Setup setup) {
        this.runner = runner;
        this.plan = plan;
        this.setup = setup;
        rows = Options.select("--only", plan.only(), ClusterRows.ALL, ClusterRow::name).stream()
                .map(row -> setup.baseline.isPresent() && row instanceof ClusterRow.Loaded load
                        ? load.besideBaseline()
                        : row)
                .toList();
        Options.require(
                setup.baseline.isEmpty() || ClusterRows.contenders(rows).contains(Contender.BASELINE),
                "--baseline needs a row with a load, such as --only \"write 64\"");
    }

    @Override
    public void run() throws IOException, InterruptedException {
        runner.note(plan.text());
        runner.note("quorate has " + new Growth.Shape(setup.nodes, setup.idleTables).text());
        var settings = new Settings(
                runner.launcher(),
                setup.nodes,
                setup.idleTables,
                plan.keys(),
                plan.valueBytes(),
                runner.folder(),
                javaClients(),
                cassandra());
        List<Contender> contenders = contenders(settings);
        List<ClusterRow> possible = rows.stream()
                .filter(row -> settings.builtClients().isPresent() || !row.needsJavaClients())
                .toList();
        try {
            for (int i = 0; i < possible.size(); i++) {
                keepOnly(ClusterRows.contenders(possible.subList(i, possible.size())));
                ClusterRow row = possible.get(i);
                measure(
                        row,
                        row.contenders().stream().filter(contenders::contains).toList(),
                        settings);
            }
        } finally {
            keepOnly(List.of());
        }
    }

    /// Builds the Java clients in advance. [#run] would leave their stores out if that fails.
    public static void buildClients(String launcher) throws IOException, InterruptedException {
        var _ = JavaClients.build(launcher);
    }

    private Optional<MavenProject> javaClients() throws InterruptedException {
        boolean arePeersDriven =
                setup.peers && ClusterRows.contenders(rows).stream().anyMatch(Contender::needsJavaClients);
        if (!arePeersDriven && rows.stream().noneMatch(ClusterRow::needsJavaClients)) return Optional.empty();
        runner.progress("building the Java clients");
        try {
            return Optional.of(JavaClients.build(runner.launcher()));
        } catch (IOException failure) {
            leaveOut("every store that needs a Java client", String.valueOf(failure.getMessage()));
            return Optional.empty();
        }
    }

    private Optional<CassandraHome> cassandra() throws InterruptedException {
        boolean isNeeded = setup.peers
                && ClusterRows.contenders(rows).stream().anyMatch(Contender::needsCassandra)
                && CassandraHome.findJava().isPresent();
        if (!isNeeded) return Optional.empty();
        runner.progress("fetching the jars of Cassandra");
        try {
            return Optional.of(CassandraHome.build(runner.launcher()));
        } catch (IOException failure) {
            leaveOut("cassandra", String.valueOf(failure.getMessage()));
            return Optional.empty();
        }
    }

    private List<Contender> contenders(Settings settings) throws InterruptedException {
        List<Contender> all = new ArrayList<>();
        for (Contender each : ClusterRows.contenders(rows)) {
            if (!setup.peers && each.host() != Contender.QUORATE && each != Contender.BASELINE) continue;
            if (!each.isInstalled()) leaveOut(each.title(), "not installed: " + each.install());
            else if (each.isBuilt(settings)) all.add(each);
        }
        return all;
    }

    private void leaveOut(String who, String why) {
        runner.note(who + " is left out, " + why);
    }

    private void keepOnly(List<Contender> needed) throws IOException {
        for (Contender each : Contender.values()) {
            if (needed.contains(each)) continue;
            warm.remove(each);
            Store store = running.remove(each);
            if (store != null) store.close();
        }
    }

    private void measure(ClusterRow row, List<Contender> contenders, Settings settings)
            throws IOException, InterruptedException {
        switch (row) {
            case ClusterRow.Loaded loaded -> compare(loaded, contenders, settings);
            case ClusterRow.Observed observed -> {
                for (Contender each : contenders) {
                    keepOnly(List.of(each));
                    observed.observer()
                            .measure(new Observation(
                                    runner, row.name(), each.title(), store(each, settings), setup.kills));
                }
            }
            case ClusterRow.Alone alone -> {
                keepOnly(List.of());
                alone.experiment().measure(runner, plan, settings);
            }
        }
    }

    private void compare(ClusterRow.Loaded row, List<Contender> contenders, Settings settings)
            throws IOException, InterruptedException {

        for (Contender each : contenders) store(each.host(), settings);
        SequencedMap<String, Runner.Window> windows = new LinkedHashMap<>();
        for (Contender each : contenders) {
            Store store = store(each.host(), settings);
            if (!prepare(each, store, row)) continue;
            windows.put(each.title(), round -> {
                Calm.await(allBut(store));
                return store.measure(each.load(row.load()), WINDOW_WARM_UP, plan.window(), round);
            });
        }
        runner.compare(
                row.name(), plan.rounds(), windows, windows.containsKey(Reading.QUORATE) ? row.aims() : List.of());
    }

    private List<ServerProcess> allBut(Store measured) {
        return running.values().stream()
                .filter(each -> !each.equals(measured))
                .flatMap(each -> each.servers().stream())
                .toList();
    }

    /// Prepares and warms up a store for an operation that it has not run before.
    ///
    /// @return false if the store refuses the operation
    private boolean prepare(Contender contender, Store store, ClusterRow.Loaded row) throws IOException {
        Load load = contender.load(row.load());
        Load.Operation operation = load.operation();
        Set<Load.Operation> known = warm.computeIfAbsent(
                load.isByKey() ? contender : contender.host(), _ -> EnumSet.noneOf(Load.Operation.class));
        if (known.contains(operation)) return true;
        Optional<String> refusal = store.prepare(operation);
        if (refusal.isPresent()) {
            leaveOut(contender.title() + " in '" + row.name() + "'", refusal.get());
            return false;
        }
        known.add(operation);
        if (!plan.warmUp().isZero()) {
            runner.progress("warming up " + contender.title() + " for " + words(operation));
            store.measure(
                    new Load(operation, 64, Math.min(load.pipeline(), 16), load.isByKey()),
                    Duration.ZERO,
                    contender.runsJava() ? plan.warmUp() : Collections.min(List.of(plan.warmUp(), WINDOW_WARM_UP)),
                    0);
        }
        return true;
    }

    private static String words(Load.Operation operation) {
        return operation.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private Store store(Contender contender, Settings settings) throws IOException {
        Store known = running.get(contender);
        if (known != null) return known;
        runner.progress("starting " + contender.title());
        boolean isBaseline = contender == Contender.BASELINE;
        Store store = contender.start(isBaseline ? settings.withLauncher(setup.baseline.orElseThrow()) : settings);
        running.put(contender, store);
        runner.note(contender.title() + ": " + (isBaseline ? setup.baseline.orElseThrow() : store.version()));
        if (!store.settings().isEmpty()) runner.note(contender.title() + ", settings: " + store.settings());
        return store;
    }
}
