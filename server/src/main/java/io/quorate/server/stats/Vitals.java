package io.quorate.server.stats;

import io.quorate.server.memory.MemoryFigures;
import io.quorate.storage.StoreEstimates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Figures that cost a call to the operating system or to RocksDB, as of a moment ago.
///
/// @param residentBytes memory of the process; 0 if the operating system does not report it
/// @param machineBytes memory of the machine; 0 if the operating system does not report it
/// @param diskFreeBytes free space on the data's disk
/// @param store memory and files of the store; empty once it is closed
public record Vitals(long residentBytes, long machineBytes, long diskFreeBytes, Optional<StoreEstimates> store) {
    private static final Path STATUS = Path.of("/proc/self/status");
    private static final Path MEMORY = Path.of("/proc/meminfo");

    /// Reads all figures. Blocks on the disk.
    public static Vitals read(Path folder, Optional<StoreEstimates> store) throws IOException {
        return new Vitals(bytes(STATUS, "VmRSS:"), bytes(MEMORY, "MemTotal:"), usableBytes(folder), store);
    }

    /// Memory of the store outside the heap, in bytes.
    public long storeBytes() {
        return store.map(its -> its.blockCacheBytes() + its.indexBytes() + its.writeBufferBytes())
                .orElse(0L);
    }

    /// Free bytes on a folder's disk. `Files.getFileStore` is slow: it reads the table of all mounts.
    private static long usableBytes(Path folder) throws IOException {
        long bytes = folder.toFile().getUsableSpace();
        return bytes > 0 ? bytes : Files.getFileStore(folder).getUsableSpace(); // 0 may stand for an error
    }

    private static long bytes(Path file, String label) {
        try {
            return MemoryFigures.read(file).bytes(label);
        } catch (IOException _) {
            return 0; // the operating system does not report it
        }
    }
}
