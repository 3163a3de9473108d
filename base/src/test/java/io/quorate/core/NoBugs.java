package io.quorate.core;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Fails every test during which a node has logged a bug.
///
/// The build sets `QUORATE_BUG_FILE`. Nodes in this process, and in all processes that inherit its environment, append
/// their bugs to that file. JUnit attaches this class to all tests. Tests that run at the same time fail together. A
/// simulated node needs no file: its exception ends the run.
public final class NoBugs implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    private static final String PROVOKED = "a test has provoked this bug";
    private static final String END = "\f\n";
    private static final int SHOWN_MAX = 3;
    private static final ExtensionContext.Namespace STARTS = ExtensionContext.Namespace.create(NoBugs.class);

    private final @Nullable Path file;

    public NoBugs() {
        String name = System.getenv("QUORATE_BUG_FILE");
        file = name == null ? null : Path.of(name);
        Thread.setDefaultUncaughtExceptionHandler(this::uncaught);
    }

    /// An exception for a test that provokes a bug on purpose. It fails no test, not as a cause either.
    public static RuntimeException provoked() {
        return new IllegalStateException(PROVOKED);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        beforeEach(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        if (file != null)
            context.getStore(STARTS).put(context.getUniqueId(), file.toFile().length());
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        Long start = context.getStore(STARTS).get(context.getUniqueId(), Long.class);
        if (file == null || start == null || file.toFile().length() <= start) return;
        try (var in = Files.newInputStream(file)) {
            in.skipNBytes(start);
            List<String> bugs = Stream.of(new String(in.readAllBytes(), StandardCharsets.UTF_8).split(END, -1))
                    .filter(entry -> !entry.isEmpty() && !entry.contains(PROVOKED))
                    .limit(SHOWN_MAX)
                    .toList();
            if (!bugs.isEmpty())
                throw new AssertionError(
                        "a node of this test, or of a test beside it, has logged a bug:\n" + String.join("\n", bugs));
        }
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        afterEach(context);
    }

    /// A node in this process does not own the handler of uncaught exceptions, so this one notes those of its threads.
    private void uncaught(Thread thread, Throwable thrown) {
        var trace = new StringWriter();
        thrown.printStackTrace(new PrintWriter(trace));
        String entry = "Exception in thread \"" + thread.getName() + "\" " + trace;
        System.err.print(entry);
        boolean isOfNode = Stream.of(thrown.getStackTrace())
                .map(StackTraceElement::getClassName)
                .filter(name -> name.startsWith("io.quorate."))
                .reduce((_, outer) -> outer)
                .filter(name -> name.matches("io\\.quorate\\.(server|storage)\\..*") && !name.contains("Test"))
                .isPresent();
        if (file == null || !isOfNode) return;
        try {
            Files.writeString(file, entry + END, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
