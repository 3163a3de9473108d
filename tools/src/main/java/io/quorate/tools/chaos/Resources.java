package io.quorate.tools.chaos;

import io.quorate.cli.cluster.ClusterProcesses;
import io.quorate.cli.status.AdminPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The resource usage of a node's process.
///
/// @param files open files, including sockets
/// @param residentBytes resident memory of the process
/// @param heapBytes used heap after a garbage collection
/// @param bufferBytes memory of socket buffers, outside the heap
record Resources(long threads, long files, long residentBytes, long heapBytes, long bufferBytes) {
    /// JVM flags for a node whose memory is compared: it begins with a small heap, and returns unused memory after a
    /// collection. Otherwise hundreds of megabytes of garbage collect over an hour, and the process seems to grow.
    static final List<String> MEASURABLE =
            List.of("-Xms96m", "-XX:-ShrinkHeapInSteps", "-XX:MinHeapFreeRatio=10", "-XX:MaxHeapFreeRatio=20");

    private static final double MEGABYTE = 1 << 20;
    /// Normal variation, such as a thread for a long scan.
    private static final long THREADS_MORE = 6;
    /// Normal variation: the store's files change with the writes.
    private static final long FILES_MORE = 64;

    private static final double MEMORY_TIMES = 1.25;
    private static final long MEMORY_MORE = 32 << 20;

    /// Reads the figures from the operating system and the node, after a garbage collection.
    static Resources of(ClusterProcesses cluster, int node) throws IOException, InterruptedException {
        long pid = cluster.pid(node);
        collectGarbage(pid);
        Path process = Path.of("/proc", Long.toString(pid));
        List<String> status = Files.readAllLines(process.resolve("status"));
        String metrics = metrics(cluster.admin(node));
        long files;
        try (Stream<Path> open = Files.list(process.resolve("fd"))) {
            files = open.count();
        }
        return new Resources(
                number(status, "Threads:"),
                files,
                number(status, "VmRSS:") * 1024,
                number(metrics.lines().toList(), "quorate_heap_used_bytes "),
                number(metrics.lines().toList(), "quorate_buffer_bytes "));
    }

    private static void collectGarbage(long pid) throws IOException, InterruptedException {
        Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        if (!Files.isExecutable(jcmd)) return; // not every runtime has it; the heap is then measured as it is
        var collecting = new ProcessBuilder(jcmd.toString(), Long.toString(pid), "GC.run")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        collecting.waitFor();
    }

    private static String metrics(AdminPort admin) throws IOException {
        AdminPort.Answer answer = admin.get("/metrics");
        if (!answer.isOk()) throw new IOException(admin + ": " + answer.body().strip());
        return answer.body();
    }

    private static long number(List<String> lines, String name) throws IOException {
        for (String line : lines) {
            if (!line.startsWith(name)) continue;
            String value = line.substring(name.length()).replace("kB", "").strip();
            return (long) Double.parseDouble(value);
        }
        throw new IOException("no figure " + name.strip());
    }

    /// The resources that have grown beyond the normal variation.
    ///
    /// @param first earlier figures of the same process
    List<String> growthSince(Resources first) {
        List<String> grown = new ArrayList<>();
        if (threads > first.threads + THREADS_MORE) grown.add("threads");
        if (files > first.files + FILES_MORE) grown.add("open files");
        if (hasGrown(first.residentBytes, residentBytes)) grown.add("resident memory");
        if (hasGrown(first.heapBytes, heapBytes)) grown.add("heap");
        if (hasGrown(first.bufferBytes, bufferBytes)) grown.add("buffers");
        return grown;
    }

    private static boolean hasGrown(long before, long after) {
        return after > MEMORY_TIMES * before + MEMORY_MORE;
    }

    /// The cells of a table row: threads, files, and megabytes.
    Object[] words(String node, String when) {
        return new Object[] {
            node, when, threads, files, megabytes(residentBytes), megabytes(heapBytes), megabytes(bufferBytes)
        };
    }

    private static String megabytes(long bytes) {
        return String.format(Locale.ROOT, "%.0f", bytes / MEGABYTE);
    }
}
