package io.quorate.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// A program to run, with its folder and environment. It gets no setting of Quorate or Spark from the test's own.
final class Program {
    /// Long enough for a build that downloads Spark.
    private static final long MINUTES_MAX = 15;

    /// The result of a program that has ended.
    record Ended(int status, String out, String err) {}

    private final ProcessBuilder builder;
    private String input = "";

    Program(List<?> words) {
        builder = new ProcessBuilder(words.stream().map(String::valueOf).toList());
        builder.environment()
                .keySet()
                .removeIf(name -> name.matches("QUORATE_(?!BUG_FILE).*|SPARK_HOME|REDISCLI_AUTH"));
    }

    static Program of(Object... words) {
        return new Program(List.of(words));
    }

    Program and(List<String> words) {
        var all = new ArrayList<>(builder.command());
        all.addAll(words);
        builder.command(all);
        return this;
    }

    Program in(Path folder) {
        builder.directory(folder.toFile());
        return this;
    }

    Program with(String variable, Object value) {
        return with(Map.of(variable, value.toString()));
    }

    Program with(Map<String, String> variables) {
        builder.environment().putAll(variables);
        return this;
    }

    Program reading(String text) {
        input = text;
        return this;
    }

    /// Starts the program, and does not wait for it.
    Process start(Path log) {
        builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        return start();
    }

    Ended run() throws IOException, InterruptedException {
        Path in = Files.writeString(Files.createTempFile("quorate", ".in"), input);
        Path out = Files.createTempFile("quorate", ".out");
        Path err = Files.createTempFile("quorate", ".err");
        try {
            builder.redirectInput(in.toFile()).redirectOutput(out.toFile()).redirectError(err.toFile());
            Process process = start();
            try {
                assertThat(process.waitFor(MINUTES_MAX, TimeUnit.MINUTES))
                        .as("%s ends", builder.command())
                        .isTrue();
            } finally {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
            }
            return new Ended(process.waitFor(), Files.readString(out), Files.readString(err));
        } finally {
            for (Path file : List.of(in, out, err)) Files.delete(file);
        }
    }

    /// The standard output of a run that must succeed.
    String output() throws IOException, InterruptedException {
        Ended ended = run();
        assertThat(ended.status())
                .as("%s%s%nThe status of %s", ended.out(), ended.err(), builder.command())
                .isZero();
        return ended.out().strip();
    }

    /// The standard error of a run that must fail.
    String refusal() throws IOException, InterruptedException {
        Ended ended = run();
        assertThat(ended.status()).as("the status of %s", builder.command()).isNotZero();
        return ended.err().strip();
    }

    private Process start() {
        try {
            return builder.start();
        } catch (IOException missing) {
            throw new AssertionError(
                    "this test needs the program " + builder.command().getFirst() + ": .ci/run installs it", missing);
        }
    }
}
