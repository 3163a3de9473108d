package io.quorate.bench.peer;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The CPU time of each thread of some processes, at one moment.
///
/// @param stats the text of `/proc/PID/task/TID/stat` by the id of each thread
public record ThreadTimes(Map<String, String> stats) {
    /// The name of all threads of the JVM's compilers.
    public static final String COMPILER = "JIT";

    private static final int TICKS_A_SECOND = 100;
    private static final String KERNEL = "kernel";
    private static final int STIME = CpuTime.UTIME + 1;

    /// Reads the times, which takes some milliseconds. Processes and threads that have ended are left out.
    public static ThreadTimes of(List<Long> pids) {
        Map<String, String> stats = new HashMap<>();
        for (long pid : pids) {
            try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
                for (Path thread : threads) read(thread, stats);
            } catch (IOException ended) {
                // The load reports a server that has died.
            }
        }
        return new ThreadTimes(stats);
    }

    private static void read(Path thread, Map<String, String> stats) {
        try {
            stats.put(
                    thread.getFileName().toString(),
                    Files.readString(thread.resolve("stat"), StandardCharsets.ISO_8859_1));
        } catch (IOException ended) {
            // Its time is gone with it.
        }
    }

    /// The shares, 0 to 1, of the time since an earlier moment, by the names of the threads without a number at the
    /// end. What all threads have spent in the kernel has the name `kernel`.
    public SortedMap<String, Double> sharesSince(ThreadTimes earlier) {
        SortedMap<String, Double> shares = new TreeMap<>();
        stats.forEach((id, stat) -> {
            shares.merge(name(stat), (double) ticks(id, CpuTime.UTIME) - earlier.ticks(id, CpuTime.UTIME), Double::sum);
            shares.merge(KERNEL, (double) ticks(id, STIME) - earlier.ticks(id, STIME), Double::sum);
        });
        shares.values().removeIf(ticks -> ticks <= 0);
        double all = shares.values().stream().mapToDouble(Double::doubleValue).sum();
        shares.replaceAll((_, ticks) -> ticks / all);
        return shares;
    }

    /// The seconds that each thread has used since an earlier moment, by its name, a blank and its id.
    public SortedMap<String, Double> secondsSince(ThreadTimes earlier) {
        SortedMap<String, Double> seconds = new TreeMap<>();
        stats.forEach((id, stat) -> {
            long used = ticks(id, CpuTime.UTIME)
                    + ticks(id, STIME)
                    - earlier.ticks(id, CpuTime.UTIME)
                    - earlier.ticks(id, STIME);
            seconds.put(name(stat) + " " + id, (double) used / TICKS_A_SECOND);
        });
        return seconds;
    }

    private long ticks(String id, int field) {
        String stat = stats.get(id);
        return stat == null ? 0 : CpuTime.ticks(stat, field, field);
    }

    private static String name(String stat) {
        String name = stat.substring(stat.indexOf('(') + 1, stat.lastIndexOf(')'));
        return name.matches("C[12] Compiler.*") ? COMPILER : name.replaceAll("[-#\\d]+$", "");
    }
}
