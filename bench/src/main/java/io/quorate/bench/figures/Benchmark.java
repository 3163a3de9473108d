package io.quorate.bench.figures;

import java.io.IOException;

/// Starts stores, gives their readings to the [Runner] with which it was created, and stops them again.
public interface Benchmark {
    /// Measures on the calling thread, usually for minutes.
    ///
    /// @throws IOException if a store cannot be started, dies or stops replying
    void run() throws IOException, InterruptedException;
}
