package io.quorate.tools.chaos;

import io.quorate.cli.cluster.ClusterProcesses;
import io.quorate.cli.cluster.ClusterWorkload;
import io.quorate.cli.status.ClusterReport;
import io.quorate.core.report.TextTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// Runs a cluster and clients, and injects one fault after another until the time is over.
///
/// The process of one node is not restarted during the second half, so that its resource usage can be compared.
final class ChaosRun {
    private static final int NODES = 3;

    /// Enough for the data of a run, whose keys are deleted continually.
    private static final int DISK_MEGABYTES = 1_024;
    /// Replies between two faults, as proof that clients are served.
    private static final long ANSWERS = 500;

    private static final int FAULT_MILLIS_MIN = 200;
    private static final int FAULT_MILLIS_MAX = 8_000;
    /// The node whose resources are compared.
    private static final int WATCHED = 0;

    private final Duration time;
    private final SplittableRandom random;
    private final Path folder;
    private final PrintWriter out;
    /// Time at which clients were first served: a slow start does not count.
    private long beganNanos;

    private final Map<Fault, Integer> counts = new EnumMap<>(Fault.class);
    private final List<String> wrong = new ArrayList<>();
    private Duration longestSilence = Duration.ZERO;

    /// @param time duration of the run
    /// @param seed chooses faults, nodes and times; their effect on the machine differs each time
    /// @param folder for the nodes' output and data
    ChaosRun(Duration time, long seed, Path folder, PrintWriter out) {
        this.time = time;
        random = new SplittableRandom(seed);
        this.folder = folder;
        this.out = out;
    }

    /// Runs the cluster until the time is over.
    ///
    /// @return the failed checks; empty if all passed
    List<String> run() throws IOException, InterruptedException {
        try (var around = Surroundings.open(NODES, DISK_MEGABYTES, folder)) {
            around.whyNot().ifPresent(why -> say("no network faults and no loss of power: " + why));
            try (var cluster = ClusterProcesses.start(around.sites(), folder, Resources.MEASURABLE)) {
                torment(cluster, around);
            }
        }
        return wrong;
    }

    private void torment(ClusterProcesses cluster, Surroundings around) throws IOException, InterruptedException {
        var table = new TextTable("node", "after", "threads", "files", "resident MB", "heap MB", "buffers MB");
        var workload = ClusterWorkload.start(cluster, random.split());
        Resources settled;
        try (workload) {
            workload.awaitAnswers(ANSWERS);
            beganNanos = System.nanoTime();
            for (int node = 0; node < NODES; node++) measure(cluster, node, table);
            // At least one fault, however slow the machine is: a run without faults would prove nothing.
            do round(cluster, around, workload, false);
            while (elapsed().compareTo(time.dividedBy(2)) < 0);
            // The watched process may have started just now: its caches fill, and its code is still being compiled.
            do round(cluster, around, workload, true);
            while (elapsed().compareTo(time.multipliedBy(5).dividedBy(8)) < 0);
            settled = measure(cluster, WATCHED, table);
            do round(cluster, around, workload, true);
            while (elapsed().compareTo(time) < 0);
        }
        wrong.addAll(workload.violations(this::saySlow));
        for (int node = 0; node < NODES; node++) {
            Resources last = measure(cluster, node, table);
            if (node != WATCHED) continue;
            for (String grown : last.growthSince(settled))
                wrong.add(ClusterProcesses.name(node) + ": " + grown + " grew");
        }
        say("");
        say(summary(workload));
        say("");
        say(table + "\n" + ClusterProcesses.name(WATCHED) + " was one process throughout the second half");
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - beganNanos);
    }

    private Resources measure(ClusterProcesses cluster, int node, TextTable table)
            throws IOException, InterruptedException {
        Resources its = Resources.of(cluster, node);
        table.add(its.words(ClusterProcesses.name(node), clock()));
        return its;
    }

    // ---- One fault ----

    private void round(ClusterProcesses cluster, Surroundings around, ClusterWorkload workload, boolean isWatching)
            throws IOException, InterruptedException {
        Fault fault = Fault.drawn(random, around);
        boolean isSpared = isWatching && fault.effect() == Fault.Effect.ENDS;
        List<Integer> nodes = victims(cluster, isSpared);
        counts.merge(fault, 1, Integer::sum);
        workload.use(clock() + "-"
                + counts.values().stream().mapToInt(Integer::intValue).sum());
        workload.awaitAnswers(random.nextLong(ANSWERS));
        workload.takeLongestSilence();
        String at = clock();

        fault.begin(cluster, around, nodes);
        TimeUnit.MILLISECONDS.sleep(random.nextInt(FAULT_MILLIS_MIN, FAULT_MILLIS_MAX));
        if (nodes.size() == 1) workload.awaitAnswers(1); // the other two still serve
        fault.end(cluster, around, nodes);
        for (int node = 0; node < NODES; node++) cluster.awaitReady(node);
        workload.awaitAnswers(ANSWERS);

        Duration silence = workload.takeLongestSilence();
        if (silence.compareTo(longestSilence) > 0) longestSilence = silence;
        List<String> found = workload.violations(this::saySlow);
        wrong.addAll(found);
        say(String.format(
                Locale.ROOT,
                "%s  %-42s nobody was answered for %.1f s%s",
                at,
                fault.of(nodes),
                silence.toMillis() / 1e3,
                found.isEmpty() ? "" : "; WRONG:\n  " + String.join("\n  ", found)));
    }

    /// Chooses the affected nodes: mostly one, and in half of these cases the controller; sometimes two or all.
    private List<Integer> victims(ClusterProcesses cluster, boolean isWatchedSpared) {
        List<Integer> all = IntStream.range(0, NODES)
                .filter(node -> !isWatchedSpared || node != WATCHED)
                .boxed()
                .toList();
        int kind = random.nextInt(8);
        if (kind == 0) return all;
        if (kind == 1) return List.copyOf(all.subList(all.size() - 2, all.size()));
        int one = all.get(random.nextInt(all.size()));
        if (kind > 4) return List.of(one);
        int controller = controller(cluster);
        return List.of(all.contains(controller) ? controller : one);
    }

    private static int controller(ClusterProcesses cluster) {
        try {
            String name = ClusterReport.ask(cluster.admin(WATCHED)).controller().orElse("");
            return IntStream.range(0, NODES)
                    .filter(node -> ClusterProcesses.name(node).equals(name))
                    .findFirst()
                    .orElse(-1);
        } catch (IOException busy) {
            return -1;
        }
    }

    // ---- What is told ----

    private String clock() {
        long seconds = elapsed().toSeconds();
        return String.format(Locale.ROOT, "%3d:%02d", seconds / 60, seconds % 60);
    }

    private String summary(ClusterWorkload workload) {
        ClusterWorkload.Outcomes outcomes = workload.outcomes();
        var faults = new TextTable("fault", "times");
        counts.forEach((fault, count) -> faults.add(fault.of(List.of()).strip(), count));
        return faults
                + String.format(
                        Locale.ROOT,
                        "%n%nrequests: %,d answered, %,d refused, %,d uncertain, %,d without an answer%n"
                                + "longest time in which nobody was answered: %.1f s",
                        outcomes.answered(),
                        outcomes.refused(),
                        outcomes.uncertain(),
                        outcomes.unanswered(),
                        longestSilence.toMillis() / 1e3);
    }

    private void saySlow(String stall) {
        say("slow: " + stall);
    }

    private void say(String text) {
        out.println(text);
        out.flush();
    }
}
