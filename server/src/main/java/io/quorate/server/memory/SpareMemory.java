package io.quorate.server.memory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// The memory that the row cache may still take: what neither the rest of the node nor other programs use now.
///
/// @param proc the folder in which Linux describes itself
/// @param residentBytesMax most memory of this process
/// @param cacheBytesMin memory that the cache has in any case. It has no more where the folder says nothing.
public record SpareMemory(Path proc, long residentBytesMax, long cacheBytesMin) {
    /// Share of the machine's memory (1/8) that is left to the page cache and to other programs.
    private static final int FREE_SHARE = 8;

    private static final long KIB = 1024;

    /// @param cacheBytes memory that the cache has
    /// @param expectedBytes memory that the rest of the node may soon take beyond what it has
    /// @return negative if the cache has too much
    public long bytes(long cacheBytes, long expectedBytes) {
        long owed = cacheBytesMin - cacheBytes;
        try {
            String process = read("self/status");
            String machine = read("meminfo");
            long inNode = residentBytesMax - figure(process, "VmRSS:");
            long inMachine = figure(machine, "MemAvailable:") - figure(machine, "MemTotal:") / FREE_SHARE;
            return Math.max(owed, Math.min(inNode, inMachine) - expectedBytes);
        } catch (IOException unknown) {
            // The files of Linux are unreadable only for a moment, as when no more files can be opened.
            return Files.exists(proc.resolve("meminfo")) ? Math.max(owed, 0) : owed;
        }
    }

    private String read(String name) throws IOException {
        return Files.readString(proc.resolve(name), StandardCharsets.ISO_8859_1);
    }

    /// The bytes in a line such as `VmRSS:   1024 kB`.
    private static long figure(String text, String label) throws IOException {
        int from = text.indexOf(label);
        int to = from < 0 ? -1 : text.indexOf(" kB", from);
        if (to < 0) throw new IOException("no " + label);
        try {
            return Long.parseLong(text.substring(from + label.length(), to).strip()) * KIB;
        } catch (NumberFormatException other) {
            throw new IOException(other);
        }
    }
}
