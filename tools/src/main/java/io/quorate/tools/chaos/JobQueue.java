package io.quorate.tools.chaos;

import io.quorate.cli.cluster.SystemCommand;
import io.quorate.server.process.ChildProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// BullMQ with a producer and a worker, from the applications of the tests. It ends with an error if a completed job
/// runs again, and does not end while a job is missing.
record JobQueue(ChildProcess process) implements AutoCloseable {
    private static final List<String> FILES = List.of("package.json", "package-lock.json", "bullmq.mjs", "work.mjs");
    private static final Duration END_WITHIN = Duration.ofMinutes(3);

    /// Copies the application into a folder, and installs its packages there.
    ///
    /// @param checkout one of Quorate
    static void install(Path checkout, Path folder) throws IOException {
        Path scripts = checkout.resolve("cli/src/test/applications");
        if (!Files.isDirectory(scripts)) throw new IOException("the job queue needs a checkout of Quorate");
        Files.createDirectories(folder);
        for (String name : FILES) Files.copy(scripts.resolve(name), folder.resolve(name));
        Files.createFile(folder.resolve("rest"));
        SystemCommand.run(
                List.of("npm", "ci", "--prefix", folder.toString(), "--no-audit", "--no-fund", "--ignore-scripts"));
    }

    static JobQueue start(Path folder, InetSocketAddress node) throws IOException {
        var builder = new ProcessBuilder("node", "bullmq.mjs", Integer.toString(node.getPort()), "faults")
                .directory(folder.toFile());
        builder.environment().put("NODE_ADDRESS", node.getHostString());
        builder.environment().put("REST_FILE", "rest");
        return new JobQueue(ChildProcess.start("the job queue", builder, folder.resolve("log"))
                .killedAtExit());
    }

    /// Lets the queue finish its jobs.
    ///
    /// @return its account
    /// @throws IOException if a job is lost, or was run after its completion
    String finish() throws IOException {
        process.endInput();
        boolean hasEnded = process.awaitEnd(END_WITHIN);
        List<String> lines = process.lastLines();
        String last = lines.isEmpty() ? "no output" : lines.getLast();
        if (!hasEnded) throw new IOException("the job queue still waits for a job: " + last);
        if (process.exitStatus() != 0) throw new IOException("the job queue has failed: " + last);
        return last.replace("end: ", "");
    }

    @Override
    public void close() {
        process.kill();
    }
}
