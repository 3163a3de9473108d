package io.quorate.cli.applications;

import io.quorate.cli.applications.RunningApplication.Account;
import io.quorate.cli.clients.Packages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;

/// Applications at work at the same time.
final class Applications implements AutoCloseable {
    private static final int STEPS_TO_SPEED_UP = 20;

    private final List<RunningApplication> running = new ArrayList<>();

    /// The applications rest between their steps while this file exists: see `work.mjs`.
    private final Path restFile = Files.createTempFile("quorate-applications", ".rest");

    private Applications() throws IOException {}

    /// Starts applications.
    ///
    /// @param port port of the node that they use
    /// @param otherPort port of a node for the second server of an application; the same if there is only one node
    /// @param more further arguments of the scripts
    static Applications start(List<Application> which, int port, int otherPort, String... more)
            throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(Integer.toString(port)));
        arguments.addAll(List.of(more));
        var applications = new Applications();
        try {
            // A JVM that starts beside a dozen busy applications takes several times as long.
            for (Application each : which) if (each.isJava()) applications.add(each, arguments, otherPort);
            applications.awaitDone(1);
            for (Application each : which) if (!each.isJava()) applications.add(each, arguments, otherPort);
            return applications;
        } catch (IOException | InterruptedException | RuntimeException | AssertionError failure) {
            applications.close();
            throw failure;
        }
    }

    private void add(Application application, List<String> arguments, int otherPort) throws IOException {
        running.add(new RunningApplication(
                application, Packages.installed("applications"), arguments, otherPort, restFile));
    }

    /// Waits until each application has done so much more than now.
    void awaitDone(int count) throws IOException, InterruptedException {
        List<Integer> before = running.stream().map(RunningApplication::done).toList();
        for (int i = 0; i < running.size(); i++) running.get(i).awaitDone(before.get(i) + count);
    }

    /// Has a fault strike while all applications work without a rest.
    void atFullSpeed(Callable<?> fault) throws Exception {
        Files.delete(restFile);
        RunningApplication quick = running.stream()
                .max(Comparator.comparingInt(RunningApplication::done))
                .orElseThrow();
        quick.awaitDone(quick.done() + STEPS_TO_SPEED_UP);
        fault.call();
        Files.createFile(restFile);
    }

    /// Lets all applications finish what they have begun, and waits for them.
    List<Account> finish() throws IOException, InterruptedException {
        for (RunningApplication each : running) each.finish();
        List<Account> accounts = new ArrayList<>();
        for (RunningApplication each : running) accounts.add(each.awaitEnd());
        return accounts;
    }

    @Override
    public void close() throws IOException {
        running.forEach(RunningApplication::close);
        Files.deleteIfExists(restFile);
    }
}
