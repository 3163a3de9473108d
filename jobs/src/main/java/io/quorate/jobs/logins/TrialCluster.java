package io.quorate.jobs.logins;

import io.quorate.jobs.run.Refusal;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.commons.io.file.PathUtils;

/// Three nodes of `quorate dev --chaos`, apart from any cluster that the user runs.
final class TrialCluster implements AutoCloseable {
    /// Far from the ports of `quorate dev`, so that no client of the user comes here by mistake.
    private static final int FIRST_PORT = 21_001;

    private static final int NODES = 3;
    /// The distances of a node's four ports from its first.
    private static final List<Integer> DISTANCES = List.of(0, 1_000, 2_000, 10_000);

    private static final int STOP_SECONDS = 60;

    private final Path folder;
    private final int port;
    private final Process process;
    /// Stops the nodes on Ctrl-C and on SIGTERM.
    private final Thread hook = new Thread(this::stop, "stop-trial-cluster");

    private TrialCluster(Path folder, int port) throws IOException {
        this.folder = folder;
        this.port = port;
        process = dev("--chaos", "--partition=hash", "--port", Integer.toString(port))
                .start();
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /// Starts the nodes, and does not wait for them.
    static TrialCluster launch() throws IOException {
        int port = FIRST_PORT;
        while (!isFree(port)) {
            port += 10;
            if (port > FIRST_PORT + 900) throw new Refusal("no ports are free above " + FIRST_PORT);
        }
        return new TrialCluster(Files.createTempDirectory("quorate"), port);
    }

    void awaitReady() throws IOException {
        // The reader stays open: `dev` goes on to print a few lines.
        BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
        String last = "";
        for (String line = output.readLine(); line != null; last = line, line = output.readLine()) {
            if (line.startsWith("Ctrl-C")) return;
        }
        throw new Refusal("the nodes did not start: " + last);
    }

    /// @param node 1 to 3
    String address(int node) {
        return "127.0.0.1:" + (port + node - 1);
    }

    /// Runs a command of `quorate dev`, such as `heal`.
    void command(String... words) throws IOException, InterruptedException {
        Process command = dev(words).start();
        String output = new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (command.waitFor() != 0) throw new Refusal(output);
    }

    @Override
    public void close() {
        stop();
        Runtime.getRuntime().removeShutdownHook(hook);
    }

    private ProcessBuilder dev(String... words) {
        List<String> command = new ArrayList<>(List.of(System.getProperty("quorate.launcher", "quorate"), "dev"));
        command.addAll(List.of(words));
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("QUORATE_IN_TEST", "1"); // the script has built everything already
        // Commands find their cluster in the temporary folder, so this cluster gets a folder of its own.
        builder.environment().put("QUORATE_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Djava.io.tmpdir=" + folder);
        return builder;
    }

    private synchronized void stop() {
        process.toHandle().destroy();
        try {
            if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) process.destroyForcibly(); // its nodes end with it
            if (Files.exists(folder)) PathUtils.deleteDirectory(folder);
        } catch (IOException failure) {
            System.err.println("quorate batch: " + folder + " was not removed: " + failure.getMessage());
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean isFree(int base) {
        for (int i = 0; i < NODES * DISTANCES.size(); i++) {
            try {
                new ServerSocket(base + DISTANCES.get(i / NODES) + i % NODES, 1, InetAddress.getLoopbackAddress())
                        .close();
            } catch (IOException taken) {
                return false;
            }
        }
        return true;
    }
}
