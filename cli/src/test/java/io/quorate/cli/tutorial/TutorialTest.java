package io.quorate.cli.tutorial;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.tutorial.Tutorial.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Runs the commands of docs/tutorial.md that need no Spark, and compares the output.
@Isolated("beside other tests a node may stand still for so long that it is replaced")
class TutorialTest {
    private static final Path DOCUMENT = Path.of(System.getProperty("quorate.root"), "docs", "tutorial.md");

    /// Longest wait for the expected output: tables and refusals change while nodes start and stop.
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(2);

    private static final Pattern PORT = Pattern.compile("\\b[789]00[1-9]\\b");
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
        boolean mayLag = isTable || step.command().contains(" at eventual ");
        var shown = new Shown(step.shown().stream().map(this::here).toList(), isTable);
        long deadline = System.nanoTime() + PATIENCE_NANOS;
        List<String> printed = terminal.type(here(step.command()));
        while (!shown.matches(printed) && (mayLag || isRefusal(printed)) && System.nanoTime() < deadline) {
            printed = terminal.type(here(step.command()));
        }
        compare(step, printed, shown);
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
        throw new AssertionError("docs/tutorial.md, line " + step.line() + ": " + step.command() + " shows\n"
                + String.join("\n", shown.lines()) + "\nand here it printed\n" + String.join("\n", printed));
    }

    private static boolean isRefusal(List<String> printed) {
        String first = printed.isEmpty() ? "" : printed.getFirst();
        return first.startsWith("(error) ") || first.startsWith("Could not connect");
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
