package io.quorate.server.process;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A server that runs as a child of this process, with its output in a file. Any thread may call.
///
/// An interrupt ends each wait, and stays set.
public final class ChildProcess {
    /// A JVM on a busy machine needs some seconds, and a launcher that has to build first a minute or two.
    private static final Duration READY_WITHIN = Duration.ofMinutes(3);

    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

    /// Enough lines to show why the process ended.
    private static final int LAST_LINES = 20;

    /// A shell command that pauses a process until the command's input ends. So when this process is killed,
    /// the child resumes and finds that its own input has ended. Ctrl-C reaches all processes of the terminal,
    /// and must not end the command.
    private static final String PAUSE =
            "trap '' INT TERM; kill -STOP \"$0\" && echo paused && read -r _; kill -CONT \"$0\"";

    /// Tells whether a server is ready.
    public interface Probe {
        /// @throws IOException if the server will never be ready
        boolean isReady() throws IOException;
    }

    private final String name;
    private final Process process;
    private final Path log;
    private @Nullable Process pause;
    private volatile boolean isToEnd;

    private ChildProcess(String name, Process process, Path log) {
        this.name = name;
        this.process = process;
        this.log = log;
    }

    /// Starts a process, without waiting for it.
    ///
    /// @param name stands for the process in messages
    /// @param log file to which the output is appended, with the errors unless the command redirects these
    /// @throws IOException if the program is missing
    public static ChildProcess start(String name, ProcessBuilder command, Path log) throws IOException {
        command.redirectErrorStream(command.redirectError().equals(Redirect.PIPE));
        return new ChildProcess(
                name, command.redirectOutput(Redirect.appendTo(log.toFile())).start(), log);
    }

    /// Has the process killed when this process ends, unless that is by `kill -9`.
    public ChildProcess killedAtExit() {
        Runtime.getRuntime().addShutdownHook(new Thread(this::kill));
        return this;
    }

    /// Runs an action, on any thread, if the process ends without [#kill] or [#terminate].
    public void whenEndedByItself(Runnable action) {
        var _ = process.onExit().thenRun(() -> {
            if (!isToEnd) action.run();
        });
    }

    /// Waits until the process is ready.
    ///
    /// @throws IOException with the end of its output, if it ends or is not ready within three minutes
    public void awaitReady(Probe probe) throws IOException {
        long began = System.nanoTime();
        for (boolean hasEnded = false; !probe.isReady(); hasEnded = endsWithin(POLL)) {
            if (hasEnded) throw failure("ended with status " + exitStatus() + " before it was ready");
            if (System.nanoTime() - began > READY_WITHIN.toNanos())
                throw failure("was not ready within " + READY_WITHIN.toSeconds() + " s");
            if (Thread.currentThread().isInterrupted())
                throw new InterruptedIOException("interrupted while " + name + " started");
        }
    }

    private IOException failure(String what) {
        return new IOException(name + " " + what + "; its output:\n" + String.join("\n", lastLines()));
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    public synchronized boolean isPaused() {
        return isAlive() && pause != null;
    }

    /// @throws IllegalThreadStateException if the process has not ended
    public int exitStatus() {
        return process.exitValue();
    }

    /// The last lines of the output, or one line with the reason why it cannot be read.
    public List<String> lastLines() {
        try {
            List<String> lines = new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            return lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size());
        } catch (IOException unreadable) {
            return List.of("(its log cannot be read: " + unreadable.getMessage() + ")");
        }
    }

    /// Sends SIGSTOP.
    ///
    /// @throws IOException if the process has ended
    public synchronized void pause() throws IOException {
        if (!isAlive()) throw failure("has ended");
        if (pause != null) return;
        Process shell = new ProcessBuilder("sh", "-c", PAUSE, Long.toString(pid()))
                .redirectError(Redirect.DISCARD)
                .start();
        if (shell.inputReader(StandardCharsets.UTF_8).readLine() == null) throw failure("cannot be paused");
        pause = shell;
    }

    /// Sends SIGCONT if the process is paused.
    public synchronized void resume() {
        if (pause == null) return;
        endInput(pause);
        var _ = endsWithin(pause, FOREVER);
        pause = null;
    }

    /// Ends the standard input of the process.
    public void endInput() {
        endInput(process);
    }

    private static void endInput(Process reader) {
        try {
            reader.getOutputStream().close();
        } catch (IOException gone) {
            // The reader has ended already.
        }
    }

    /// Sends SIGTERM, without waiting.
    public void terminate() {
        isToEnd = true;
        resume();
        // Process.destroy would also end the input. A node would take its parent for dead, and cut its stop short.
        process.toHandle().destroy();
    }

    /// Sends `kill -9`, and waits until the process has ended.
    public void kill() {
        isToEnd = true;
        process.destroyForcibly().onExit().join();
        resume();
    }

    /// As [#kill], and also for the processes that the child has started.
    public void killWithDescendants() {
        if (isAlive()) process.descendants().forEach(ProcessHandle::destroyForcibly);
        kill();
    }

    /// Waits until the process has ended, and kills it if that takes too long.
    ///
    /// @return whether it has ended in time
    public boolean awaitEnd(Duration patience) {
        if (endsWithin(patience)) return true;
        killWithDescendants();
        return false;
    }

    private boolean endsWithin(Duration time) {
        return endsWithin(process, time);
    }

    private static boolean endsWithin(Process awaited, Duration time) {
        try {
            return awaited.waitFor(time);
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
