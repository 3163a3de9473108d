package io.quorate.examples.dailyreport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.ReadOptions;
import io.quorate.client.Row;
import io.quorate.client.Selection;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The report against a real cluster.
class DailyReportTest {
    private static final String UP_TO = "2026-03-05T00:00Z";
    private static final List<String> REPORT = List.of(
            "2026-03-01 ink 1 4.00",
            "2026-03-01 pen 2 3.50",
            "2026-03-02 pen 1 1.25",
            "2026-03-03 ink 1 8.00",
            "2026-03-04 pen 1 2.00");
    private static final int KILLED = 128 + 9;

    @RegisterExtension
    final Store store = new Store();

    @BeforeEach
    void placeOrders() {
        store.client().tables().create("orders").orThrow();
        order(1, "2026-03-01T09:00:00Z", "pen", "1.25");
        order(2, "2026-03-01T23:59:59Z", "pen", "2.25");
        order(3, "2026-03-02T00:30:00+01:00", "ink", "4.00");
        order(4, "2026-03-02T00:00:00Z", "pen", "1.25");
        order(5, "2026-03-03T12:00:00Z", "ink", "8.00");
        order(6, "2026-03-04T12:00:00Z", "pen", "2.00");
        order(7, "2026-03-05T00:00:00Z", "pen", "9.00"); // its day has not ended
    }

    @Test
    void onlyTheDaysThatChangedAreWrittenAgain() {
        assertThat(run()).endsWith("4 of 4 days written");
        assertThat(report()).isEqualTo(REPORT);
        assertThat(run()).containsExactly("0 of 4 days written");

        order(3, "2026-03-01T23:30:00Z", "pen", "4.00"); // corrected: no ink was sold that day
        store.client().write("DEL", "orders:5").orThrow();
        assertThat(run()).containsExactly("2026-03-01 written", "2026-03-03 written", "2 of 4 days written");
        assertThat(report()).containsExactly("2026-03-01 pen 3 7.50", REPORT.get(2), REPORT.get(4));

        store.client().tables().dropWithKeys("report").orThrow();
        assertThat(run()).endsWith("3 of 3 days written");
    }

    @Test
    void aRunThatWasKilledAndRepeatedLeavesTheSameReport() throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), StuckRun.class.getName()));
        command.addAll(List.of(store.address(), UP_TO));
        Process job = new ProcessBuilder(command).redirectErrorStream(true).start();
        CompletableFuture.delayedExecutor(5, TimeUnit.MINUTES).execute(job::destroyForcibly); // ends a hang
        try (var output = job.inputReader(StandardCharsets.UTF_8)) {
            List<String> lines = new ArrayList<>();
            boolean hasBegun = output.lines().peek(lines::add).anyMatch("2026-03-01 written"::equals);
            assertThat(hasBegun).as("%s", lines).isTrue();
        } finally {
            job.destroyForcibly();
        }
        assertThat(job.waitFor()).isEqualTo(KILLED);
        assertThat(report()).isEqualTo(REPORT.subList(0, 2));

        assertThat(run()).endsWith("3 of 4 days written");
        assertThat(report()).isEqualTo(REPORT);
    }

    @Test
    void anOrderThatCannotBeReadFailsTheRun() {
        order(8, "2026-03-01T10:00:00Z", "pen", "two");
        assertThatThrownBy(this::run).hasStackTraceContaining("orders:8");
        order(8, "yesterday", "pen", "2");
        assertThatThrownBy(this::run).hasMessageContaining("without a valid field 'time'");
    }

    /// The job in a process of its own. It stands still after its first day, until it is killed.
    static final class StuckRun {
        private StuckRun() {}

        public static void main(String[] args) {
            Main.run(args, line -> {
                System.out.println(line);
                ProcessHandle.current().parent().orElseThrow().onExit().join();
            });
        }
    }

    private void order(int id, String time, String product, String total) {
        store.client()
                .write("HSET", "orders:" + id, "time", time, "product", product, "total", total)
                .orThrow();
    }

    private List<String> run() {
        List<String> lines = new ArrayList<>();
        Main.run(new String[] {store.address(), UP_TO}, lines::add);
        return lines;
    }

    private List<String> report() {
        List<String> lines = new ArrayList<>();
        for (var split : store.client().plan(Selection.table("report"), 1).splits()) {
            try (var rows = store.client().open(split, ReadOptions.ALL)) {
                rows.forEachRemaining(row -> {
                    Map<String, String> fields = ((Row.Hash) row).fields().texts();
                    lines.add(fields.get("day") + " " + fields.get("product") + " " + fields.get("orders") + " "
                            + fields.get("total"));
                });
            }
        }
        return lines.stream().sorted().toList();
    }
}
