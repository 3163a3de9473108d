package io.quorate.server.memory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongBinaryOperator;

/// The memory that the row cache may still take: what neither the rest of the node nor other programs use now.
///
/// @param proc `/proc`, or a folder like it
/// @param residentBytesMax most memory of this process, without its mapped files: the kernel can drop those
/// @param cacheBytesMin memory that the cache has in any case. Without `/proc` it has no more.
public record SpareMemory(Path proc, long residentBytesMax, long cacheBytesMin) {
    /// Share of the machine's memory (1/8) that is left to the page cache and to other programs.
    private static final int FREE_SHARE = 8;
    /// The cache stops growing with about so much to spare.
    private static final long SHORT_BYTES = 32L << 20;

    /// Resident memory without mapped files, and with them: some sandboxes report only the latter.
    private static final String OWN = "RssAnon:";

    private static final String RESIDENT = "VmRSS:";

    /// True if there is too little memory for the cache to grow.
    public boolean isShort() {
        return bytes(cacheBytesMin, 0) < SHORT_BYTES;
    }

    /// [#bytes] for each of the equal caches of so many shards.
    public LongBinaryOperator sharedBy(int shardCount) {
        return (cacheBytes, expectedBytes) -> bytes(cacheBytes * shardCount, expectedBytes * shardCount) / shardCount;
    }

    /// @param cacheBytes memory that the cache has
    /// @param expectedBytes memory that the rest of the node may soon take beyond what it has
    /// @return negative if the cache has too much
    public long bytes(long cacheBytes, long expectedBytes) {
        long owed = cacheBytesMin - cacheBytes;
        try {
            var process = MemoryFigures.read(proc.resolve("self/status"));
            var machine = MemoryFigures.read(proc.resolve("meminfo"));
            long inNode = residentBytesMax - process.bytes(process.text().contains(OWN) ? OWN : RESIDENT);
            long inMachine = machine.bytes("MemAvailable:") - machine.bytes("MemTotal:") / FREE_SHARE;
            return Math.max(owed, Math.min(inNode, inMachine) - expectedBytes);
        } catch (IOException unknown) {
            // The files of Linux are unreadable only for a moment, as when no more files can be opened.
            return Files.exists(proc.resolve("meminfo")) ? Math.max(owed, 0) : owed;
        }
    }
}
