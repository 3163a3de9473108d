package io.quorate.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.bench.figures.Runner;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;

/// A [Runner] that prints Markdown, and keeps its output.
public final class CapturedRunner {
    private final ByteArrayOutputStream report = new ByteArrayOutputStream();
    private final ByteArrayOutputStream progress = new ByteArrayOutputStream();
    public final Runner runner;

    public CapturedRunner(Path folder) {
        runner = new Runner(
                "quorate", folder, true, new PrintStream(report, true, UTF_8), new PrintStream(progress, true, UTF_8));
    }

    /// Prints what was added to the runner, and returns whether it is good.
    public boolean finish() throws IOException, InterruptedException {
        return runner.run(() -> {});
    }

    public String report() {
        return report.toString(UTF_8);
    }

    public String progress() {
        return progress.toString(UTF_8);
    }
}
