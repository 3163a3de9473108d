package io.quorate.server.log;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.RejectedExecutionException;

/// The node's log: the name of an event, then its details as `key=value`.
///
/// Any thread may call.
public final class NodeLog {
    private static final System.Logger LOGGER = System.getLogger("io.quorate");

    private NodeLog() {}

    /// An event that an operator expects.
    ///
    /// @param facts keys and values in turn
    public static void info(String event, Object... facts) {
        LOGGER.log(Level.INFO, () -> line(event, facts));
    }

    /// An event that an operator should look at.
    public static void warn(String event, Object... facts) {
        LOGGER.log(Level.WARNING, () -> line(event, facts));
    }

    /// An event that ends the node, or makes it refuse work.
    public static void error(String event, Object... facts) {
        LOGGER.log(Level.ERROR, () -> line(event, facts));
    }

    /// A bug, with its stack trace. The file that `QUORATE_BUG_FILE` names gets a copy, which ends with a form feed.
    public static void bug(String event, Throwable cause) {
        LOGGER.log(Level.ERROR, event, cause);
        String file = System.getenv("QUORATE_BUG_FILE");
        if (file == null || file.isEmpty()) return;
        var trace = new StringWriter();
        cause.printStackTrace(new PrintWriter(trace));
        String entry = line(event, "pid", ProcessHandle.current().pid()) + "\n" + trace + "\f\n";
        // The entry is written in a single call, because processes share the file.
        try (var out = new FileOutputStream(file, true)) {
            out.write(entry.getBytes(StandardCharsets.UTF_8));
        } catch (IOException failure) {
            warn("bug.not-copied", "why", failure);
        }
    }

    /// Wraps a task so that its exception is logged as a bug. An executor would keep the exception in a future that
    /// nobody reads, and never repeat the task.
    public static Runnable loggingBugs(Runnable task) {
        return () -> {
            try {
                task.run();
            } catch (RejectedExecutionException _) {
                // The node stops, and the thread for the next step has ended.
            } catch (RuntimeException | Error thrown) {
                bug("bug", thrown);
            }
        };
    }

    static String line(String event, Object... facts) {
        var line = new StringBuilder(event);
        for (int i = 0; i < facts.length; i += 2) {
            line.append(' ').append(facts[i]).append('=');
            String value = String.valueOf(facts[i + 1]).replace('\n', ' ').replace('\r', ' ');
            if (value.isEmpty() || value.indexOf(' ') >= 0) {
                line.append('"').append(value.replace('"', '\'')).append('"');
            } else {
                line.append(value);
            }
        }
        return line.toString();
    }
}
