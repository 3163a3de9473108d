package io.quorate.bench.applications;

import io.quorate.bench.figures.Aim;
import io.quorate.bench.figures.Benchmark;
import io.quorate.bench.figures.Calm;
import io.quorate.bench.figures.Reading;
import io.quorate.bench.figures.Runner;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Predicate;

/// Runs applications on several stores in turn, and reports their rates.
///
/// An application that fails is reported, and the others go on.
public final class ApplicationsBenchmark implements Benchmark {
    /// With Redis, only the applications have code to compile.
    private static final Duration REDIS_WARM_UP_MAX = Duration.ofSeconds(5);

    private record Run(ApplicationRow row, Layout layout, Application application) {
        String name() {
            return Names.of(row) + ", " + Names.of(layout);
        }
    }

    private final Runner runner;
    private final ApplicationsOptions options;
    private final Map<Layout, Deployment> stores = new EnumMap<>(Layout.class);
    /// The applications that have not failed.
    private final List<Run> runs = new ArrayList<>();

    public ApplicationsBenchmark(Runner runner, ApplicationsOptions options) {
        this.runner = runner;
        this.options = options;
    }

    /// The run fails if an application sees an error or a wrong result, or if nothing can be measured.
    ///
    /// @throws IllegalArgumentException if the options name an unknown row or store
    @Override
    public void run() throws IOException, InterruptedException {
        List<Layout> layouts = new ArrayList<>(options.layouts());
        List<ApplicationRow> rows = new ArrayList<>(options.rows());
        missing(options.scripts(), options.plan().only()).forEach((name, remedy) -> {
            runner.note(name + " is left out: " + remedy);
            rows.removeIf(row -> Names.of(row).equals(name));
        });
        if (!ServerCommand.isInstalled(options.redis()) && layouts.remove(Layout.REDIS))
            runner.note("redis is left out: " + options.redis() + " is missing (name the program with --redis)");
        if (rows.isEmpty() || layouts.isEmpty()) {
            runner.fail("nothing is left to measure");
            return;
        }
        runner.note(options.plan().text() + "; " + Application.CALLERS + " callers, "
                + options.settle().toSeconds() + " s to settle");
        options.baseline().ifPresent(script -> runner.note("baseline: " + script));
        try {
            if (rows.remove(ApplicationRow.START)) measureStarts();
            if (!rows.isEmpty()) compare(rows, layouts);
        } finally {
            for (Run run : runs) run.application.close();
            for (Deployment store : stores.values()) store.stop();
        }
    }

    /// Installs the packages of Node.js.
    ///
    /// @param only the rows to prepare; empty for all
    /// @return the remedy for each application that still cannot run, by its name
    public static Map<String, String> missing(Path scripts, List<String> only)
            throws IOException, InterruptedException {
        Map<String, String> missing = new LinkedHashMap<>();
        for (ApplicationRow row : Names.select("--only", only, ApplicationRow.values()))
            new Programs(scripts).prepare(row).ifPresent(remedy -> missing.put(Names.of(row), remedy));
        return missing;
    }

    private void measureStarts() throws IOException, InterruptedException {
        runner.progress("measuring " + ApplicationRow.START.title());
        FirstMinute.measure(Reading.QUORATE, runner.launcher(), options, runner);
        if (options.baseline().isPresent())
            FirstMinute.measure("baseline", options.baseline().get(), options, runner);
    }

    private void compare(List<ApplicationRow> rows, List<Layout> layouts) throws IOException, InterruptedException {
        for (Layout layout : layouts) start(layout, rows);
        for (ApplicationRow row : rows) measure(row, row.title());
        for (var store : stores.entrySet())
            runner.note(Names.of(store.getKey()) + ": " + store.getValue().describe());
        if (options.fillKeys() > 0) fill(rows.getFirst());
    }

    /// Starts a store with its applications, and warms both up.
    private void start(Layout layout, List<ApplicationRow> rows) throws IOException, InterruptedException {
        runner.progress("starting " + Names.of(layout));
        Deployment store = Deployment.start(layout, options, runner);
        stores.put(layout, store);
        for (ApplicationRow row : rows) {
            var run = new Run(
                    row, layout, new Application(row, store.entry().address().getPort(), options));
            runs.add(run);
            runTogether(List.of(run), Duration.ZERO);
        }
        runner.progress("warming up " + Names.of(layout));
        Duration warmUp = layout == Layout.REDIS
                ? Collections.min(List.of(options.plan().warmUp(), REDIS_WARM_UP_MAX))
                : options.plan().warmUp();
        runTogether(select(run -> run.layout == layout && !run.row.sharesKeys()), warmUp);
        runTogether(
                select(run -> run.layout == layout && run.row.sharesKeys()),
                layout == Layout.SPREAD ? options.settle() : warmUp);
    }

    private void runTogether(List<Run> together, Duration time) throws InterruptedException {
        for (Run run : together) run.application.begin(time);
        for (Run run : together) {
            try {
                run.application.await();
            } catch (IOException failure) {
                fail(run, failure);
            }
        }
    }

    private void measure(ApplicationRow row, String title) throws IOException, InterruptedException {
        List<Run> its = select(each -> each.row == row);
        SequencedMap<String, Runner.Window> windows = new LinkedHashMap<>();
        for (Run run : its) windows.put(run.layout.title(), _ -> window(run));
        runner.compare(
                title,
                options.plan().rounds(),
                windows,
                aims(its.stream().map(Run::layout).toList()));
    }

    /// No loss beside each store of another build. A loss does not fail the run.
    static List<Aim> aims(List<Layout> layouts) {
        return layouts.stream()
                .filter(layout -> layout.isBaseline() && !layouts.getFirst().isBaseline())
                .map(layout -> Aim.noLoss(layout.title()).notBinding())
                .toList();
    }

    private Sample window(Run run) throws InterruptedException {
        try {
            if (runs.contains(run)) {
                Calm.await(serversBeside(run.layout), stores.size() - 1);
                return Sample.of(run.application.run(options.plan().window()).rate());
            }
        } catch (IOException failure) {
            fail(run, failure);
        }
        return Sample.failed("the application has ended");
    }

    private List<ServerProcess> serversBeside(Layout measured) {
        return stores.entrySet().stream()
                .filter(store -> store.getKey() != measured)
                .flatMap(store -> store.getValue().servers().stream())
                .toList();
    }

    private void fill(ApplicationRow row) throws IOException, InterruptedException {
        Deployment store = Objects.requireNonNull(stores.get(Layout.DEFAULT));
        for (Run run : select(each -> each.row == row && each.layout == Layout.DEFAULT)) {
            try {
                Fill.measure(run.application, store, options, runner);
                runner.note("default, with " + options.fillKeys() + " other keys: " + store.describe());
            } catch (IOException failure) {
                fail(run, failure);
            }
        }
        measure(row, row.title() + ", after the fill");
    }

    private List<Run> select(Predicate<Run> condition) {
        return runs.stream().filter(condition).toList();
    }

    private void fail(Run run, IOException failure) {

        runs.remove(run);
        run.application.close();
        runner.fail("ERROR in " + run.name() + ": " + failure.getMessage());
    }
}
