package io.quorate.bench.cores;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.bench.figures.Runner;
import io.quorate.server.process.WorkFolder;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// The process of a [LoadedNode], with a folder that is deleted at the end.
final class NodeDriver implements AutoCloseable {
    private final int shardCount;
    private final Path folder;
    private final Process process;
    private final Writer orders;
    private final BufferedReader output;

    NodeDriver(Runner runner, long keyCount, int shardCount) throws IOException {
        this.shardCount = shardCount;
        folder = Files.createTempDirectory(runner.folder(), "quorate-bench-");
        process = new ProcessBuilder(
                        runner.launcher(),
                        "bench",
                        "cores",
                        "--node=" + shardCount,
                        "--keys=" + keyCount,
                        "--folder=" + folder)
                .redirectErrorStream(true)
                .start();
        orders = process.outputWriter(UTF_8);
        output = process.inputReader(UTF_8);
    }

    int shardCount() {
        return shardCount;
    }

    /// @throws IOException if the node has ended; the message has its output
    Window run(ShardLoad.Work work, Duration length) throws IOException {
        orders.write(work + " " + length.toMillis() + "\n");
        orders.flush();
        var said = new StringBuilder();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(Window.MARK)) return Window.parse(line);
            said.append('\n').append(line);
        }
        throw new IOException("the node with " + shardCount + " shards has ended:" + said);
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly().onExit().join();
        WorkFolder.delete(folder);
    }
}
