package io.quorate.cli.tutorial;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.tutorial.Tutorial.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Runs the commands of docs/start/tutorial.md that need no Spark, and compares the output.
@Isolated("beside other tests a node may stand still for so long that it is replaced")
@Tag("release")
class TutorialTest {
    private static final Path DOCUMENT = Path.of(System.getProperty("quorate.root"), "docs/start/tutorial.md");

    /// Longest wait for the expected output: tables and refusals change while nodes start and stop.
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(2);

    private static final Pattern PORT = Pattern.compile("\\b[789]00[1-9]\\b");
    private static final Pattern EVENTUAL_READ = Pattern.compile("(redis-cli -p 700(\\d)) (at eventual .*)");
    /// The first line of a failure that may pass. With `--raw`, an error has no prefix.
    private static final Pattern REFUSAL =
            Pattern.compile("(\\(error\\)|Could not connect|TRYAGAIN|CLUSTERDOWN|NOQUORUM|UNCERTAIN) .*");
    private static final int STARTS_MAX = 5;
    /// A line of `dev`'s table for a node that leads nothing.
    private static final Predicate<String> LEADS_NOTHING =
            Pattern.compile("^n\\d .* 0 +/\\S+$").asPredicate();

    private static final int PORT_COLUMN_FIRST = 1;
    private static final int PORT_COLUMN_LAST = 3;

    @TempDir
    private Path folder;

    /// Maps ports in the document to those of this run: `dev` uses other ports if the usual ones are in use.
    private final Map<String, String> ports = new HashMap<>();

    @Test
    void theTutorialsOutputIsReal() throws Exception {
        List<Step> steps = Tutorial.read(DOCUMENT);
        assertThat(steps).hasSizeGreaterThan(20);
        try (var terminal = new Terminal(folder)) {
            for (Step step : steps) play(step, terminal);
        }
    }

    private void play(Step step, Terminal terminal) throws IOException, InterruptedException {
        if (step.command().matches("\\./quorate dev( --.*)?")) {
            List<String> printed = started(step.command(), terminal);
            learnPorts(step.shown(), printed);
            compare(step, printed, new Shown(step.shown(), true));
            return;
        }
        boolean isTable = step.command().matches("\\./quorate ((dev )?status|clocks).*");
        boolean mayLag = isTable || EVENTUAL_READ.matcher(step.command()).matches();
        var shown = new Shown(step.shown().stream().map(this::here).toList(), isTable);
        long deadline = System.nanoTime() + PATIENCE_NANOS;
        awaitOwnCopy(step, terminal, deadline);
        List<String> printed = terminal.type(here(step.command()));
        while (!shown.matches(printed) && (mayLag || isRefusal(printed)) && System.nanoTime() < deadline) {
            printed = terminal.type(here(step.command()));
        }
        compare(step, printed, shown);
    }

    /// Waits until the node of an eventual read answers it from its own copy. A new copy forwards reads for some
    /// seconds, and cannot answer at all if it is cut off in that time.
    private void awaitOwnCopy(Step step, Terminal terminal, long deadline) throws IOException, InterruptedException {
        Matcher read = EVENTUAL_READ.matcher(step.command());
        if (!read.matches()) return;
        String command = here(read.replaceFirst("$1 --raw withreceipt $3"));
        List<String> own = List.of("answered-by", "n" + read.group(2));
        List<String> printed = terminal.type(command);
        while (Collections.indexOfSubList(printed, own) < 0) {
            assertThat(deadline - System.nanoTime())
                    .as("%s: %s", command, printed)
                    .isPositive();
            printed = terminal.type(command);
        }
    }

    /// Starts a healthy cluster, like the tutorial's. On a busy machine a node may pause while the cluster forms; it
    /// then leads nothing for minutes, so another cluster is started.
    private static List<String> started(String command, Terminal terminal) throws IOException, InterruptedException {
        List<String> printed = List.of();
        for (int i = 0; i < STARTS_MAX; i++) {
            printed = terminal.typeInForeground(command, line -> line.startsWith("Ctrl-C"));
            while (!printed.getFirst().startsWith("node ")) printed.removeFirst(); // messages about waiting
            if (printed.stream().noneMatch(LEADS_NOTHING)) break;
        }
        return printed;
    }

    private static void compare(Step step, List<String> printed, Shown shown) {
        if (shown.matches(printed)) return;
        throw new AssertionError("docs/start/tutorial.md, line " + step.line() + ": " + step.command() + " shows\n"
                + String.join("\n", shown.lines()) + "\nand here it printed\n" + String.join("\n", printed));
    }

    private static boolean isRefusal(List<String> printed) {
        return !printed.isEmpty() && REFUSAL.matcher(printed.getFirst()).matches();
    }

    private void learnPorts(List<String> shown, List<String> printed) {
        for (int row = 1; row < shown.size() && shown.get(row).startsWith("n"); row++) {
            String[] there = shown.get(row).split(" +", -1);
            String[] here = printed.get(row).split(" +", -1);
            for (int i = PORT_COLUMN_FIRST; i <= PORT_COLUMN_LAST; i++) ports.put(there[i], here[i]);
        }
    }

    /// The text with the ports of this run.
    private String here(String text) {
        return PORT.matcher(text).replaceAll(port -> ports.getOrDefault(port.group(), port.group()));
    }
}
