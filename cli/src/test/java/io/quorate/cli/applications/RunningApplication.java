package io.quorate.cli.applications;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// An application at work, in a process of its own.
final class RunningApplication implements AutoCloseable {
    /// What an application did, by its own account.
    ///
    /// @param done jobs run, locks held, requests allowed or messages received
    /// @param lost jobs, requests and messages that the library lost with a reply
    /// @param again jobs that were repeated, because the queue had not heard that they were completed
    /// @param errors errors that the library reported
    /// @param output the last lines that report no progress
    record Account(Application application, int done, int lost, int again, int errors, String output) {
        boolean isPerfect() {
            return lost + again + errors == 0;
        }
    }

    /// Far longer than any step takes, even on a busy machine; an application that takes longer hangs.
    private static final Duration WITHIN = Duration.ofMinutes(5);

    private static final int LINES_MAX = 60;
    private static final Pattern PROGRESS = Pattern.compile("(\\d+) done");
    private static final Pattern END = Pattern.compile("end: (\\d+) done, (\\d+) lost, (\\d+) again, (\\d+) errors");

    private static final Set<RunningApplication> ALL = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> ALL.forEach(RunningApplication::close)));
    }

    private final Application application;
    private final Process process;

    // Guarded by `this`.
    private final Deque<String> lines = new ArrayDeque<>();
    private int done;
    private @Nullable Account account;
    private boolean isAtEnd;

    /// @param folder folder with the installed scripts
    /// @param arguments arguments of the script
    /// @param otherPort port of a node for its second server
    RunningApplication(Application application, Path folder, List<String> arguments, int otherPort, Path restFile)
            throws IOException {
        this.application = application;
        List<String> words = new ArrayList<>(application.command());
        words.addAll(arguments);
        var builder = new ProcessBuilder(words).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().put("OTHER_PORT", Integer.toString(otherPort));
        builder.environment().put("REST_FILE", restFile.toString());
        try {
            process = builder.start();
        } catch (IOException missing) {
            throw new IOException(words.getFirst() + " does not start; .ci/run installs what tests need", missing);
        }
        ALL.add(this);
        Thread.ofPlatform().daemon().name(application.name()).start(() -> read(process.inputReader()));
    }

    private void read(BufferedReader output) {
        try (output) {
            for (String line; (line = output.readLine()) != null; ) add(line);
        } catch (IOException closed) {
            // The process was killed: keep what was read before.
        }
        synchronized (this) {
            isAtEnd = true;
            notifyAll();
        }
    }

    private synchronized void add(String line) {
        Matcher progress = PROGRESS.matcher(line);
        Matcher end = END.matcher(line);
        if (progress.matches()) {
            done = Math.max(done, number(progress, 1)); // several processes may report
        } else if (end.matches()) {
            account = new Account(
                    application,
                    number(end, 1),
                    number(end, 2),
                    number(end, 3),
                    number(end, 4),
                    String.join("\n", lines));
        } else if (!line.equals(lines.peekLast())) { // errors of a connection come in crowds
            lines.add(line);
            if (lines.size() > LINES_MAX) lines.removeFirst();
        }
        notifyAll();
    }

    private static int number(Matcher line, int group) {
        return Integer.parseInt(line.group(group));
    }

    synchronized int done() {
        return done;
    }

    /// Waits until so much is done.
    synchronized void awaitDone(int count) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + WITHIN.toNanos();
        while (done < count) {
            if (isAtEnd) throw failure("ended after " + done);
            await(deadline, "did not get from " + done + " to " + count);
        }
    }

    /// Lets the application finish what it has begun, without waiting for it.
    void finish() throws IOException {
        process.getOutputStream().close();
    }

    /// Waits until the application has ended by itself.
    synchronized Account awaitEnd() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + WITHIN.toNanos();
        while (!isAtEnd) await(deadline, "did not finish");
        if (account == null) throw failure("failed");
        return account;
    }

    private void await(long deadline, String what) throws IOException, InterruptedException {
        long left = deadline - System.nanoTime();
        if (left <= 0) throw failure(what);
        TimeUnit.NANOSECONDS.timedWait(this, left);
    }

    private IOException failure(String what) {
        return new IOException(application.name() + ' ' + what + "; it said:\n" + String.join("\n", lines));
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        ALL.remove(this);
    }
}
