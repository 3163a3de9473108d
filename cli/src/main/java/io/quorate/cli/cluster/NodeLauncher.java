package io.quorate.cli.cluster;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The command lines that run `quorate start` as a [ChildProcess], with the same Java as this process, and the
/// same class path unless another version is requested.
///
/// The child ends when its standard input ends, so that it never outlives this process, however this process
/// ends.
public final class NodeLauncher {
    /// The main class by name, because this package must not depend on that of `cli`.
    private static final String MAIN = "io.quorate.cli.Main";

    private static final Path LARGE_PAGES = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");

    /// Least memory of a node, MiB: its heap, and what the JVM and RocksDB need beside it.
    private static final long MEMORY_MIB_MIN = 1_024;

    private NodeLauncher() {}

    /// A node that shares the machine's memory with others.
    ///
    /// @param options options of `quorate start`
    /// @param nodeCount number of all these nodes
    public static ProcessBuilder oneOf(int nodeCount, List<String> options) {
        List<String> flags = memory(nodeCount)
                .map(size -> List.of("-Dquorate.memory=" + size))
                .orElse(List.of());
        return node(List.of(), flags, System.getProperty("java.class.path"), options);
    }

    /// A node with a heap like that of this process, and so with room for the same values.
    public static ProcessBuilder withOwnHeap(List<String> options) {
        List<String> flags = List.of("-Xmx" + (Runtime.getRuntime().maxMemory() >> 20) + "m");
        return node(List.of(), flags, System.getProperty("java.class.path"), options);
    }

    /// A node's memory: what QUORATE_MEMORY says, or its part of half of the machine's, but enough for its
    /// heap.
    ///
    /// @return empty if only a heap is given: the node derives its memory from that
    private static Optional<String> memory(int nodeCount) {
        String given = System.getenv("QUORATE_MEMORY");
        if (given != null && !given.isEmpty()) return Optional.of(given);
        boolean hasHeap = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(flag -> flag.startsWith("-Xmx") || flag.startsWith("-XX:MaxRAM"));
        if (hasHeap || System.getenv("QUORATE_HEAP") != null) return Optional.empty();
        long all = 4 * Runtime.getRuntime().maxMemory(); // the default heap is a quarter of the memory
        return Optional.of(Math.max(MEMORY_MIB_MIN, all / 2 / nodeCount >> 20) + "m");
    }

    /// Any node.
    ///
    /// @param before words before the command, such as `nsenter`, which must replace itself by the command
    /// @param flags additional JVM flags
    /// @param classPath class path of the program
    static ProcessBuilder node(List<String> before, List<String> flags, String classPath, List<String> options) {
        var command = new ArrayList<>(before);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(flags());
        command.addAll(flags);
        command.addAll(List.of("-cp", withoutTools(classPath), MAIN, "start", "--until-input-ends"));
        command.addAll(options);
        return new ProcessBuilder(command);
    }

    /// A class path without the jars that the launchers add for every command but `start`.
    static String withoutTools(String classPath) {
        return Stream.of(classPath.split(File.pathSeparator, -1))
                .filter(entry -> !entry.matches(".*/tools/[^/]+\\.jar"))
                .collect(Collectors.joining(File.pathSeparator));
    }

    /// Several nodes share a laptop, so the young generation, which is most of an idle node's memory, has half
    /// of its usual size. The heap grows beyond that only for large values. Flags of this process, from the
    /// launcher or QUORATE_JAVA_OPTS, take precedence, except agents, which can run only once.
    private static List<String> flags() {
        String heap = Objects.requireNonNullElse(System.getenv("QUORATE_HEAP"), "768m");
        var flags =
                new ArrayList<>(List.of("-Xmx" + heap, "-Xmn80m", "-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError"));
        flags.add("-Dio.netty.leakDetection.level=disabled");
        // As in dist/node-options.sh, with less inlining: several nodes compile on the same cores.
        flags.addAll(List.of("-XX:FreqInlineSize=120", "-XX:InlineSmallCode=800"));
        if (hasLargePages()) flags.add("-XX:+UseTransparentHugePages");
        for (String given : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
            if (!given.startsWith("-agent") && !given.startsWith("-javaagent")) flags.add(given);
        }
        return flags;
    }

    private static boolean hasLargePages() {
        try {
            return !Files.readString(LARGE_PAGES).contains("[never]");
        } catch (IOException notLinux) {
            return false;
        }
    }
}
