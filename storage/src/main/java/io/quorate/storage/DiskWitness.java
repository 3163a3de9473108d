package io.quorate.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/// Tells whether the calling thread has read from a disk since its last call; true if that is unknown.
///
/// A read from the page cache also takes long if its thread has to wait for a processor, as it does beside compactions.
public final class DiskWitness implements BooleanSupplier {
    private final Path counters;
    private String last = "";

    /// @param counters the file in which Linux counts the thread's reads: `/proc/thread-self/io`
    public DiskWitness(Path counters) {
        this.counters = counters;
    }

    @Override
    public boolean getAsBoolean() {
        String before = last;
        try {
            last = Files.readAllLines(counters).stream()
                    .filter(line -> line.startsWith("read_bytes:"))
                    .findAny()
                    .orElse("");
        } catch (IOException unknown) {
            last = "";
        }
        return last.isEmpty() || !last.equals(before);
    }
}
