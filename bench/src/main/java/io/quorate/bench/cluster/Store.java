package io.quorate.bench.cluster;

import io.quorate.bench.figures.Sample;
import io.quorate.bench.peer.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A running store: the processes of one cluster, in which all keys are written by the time of its first load.
interface Store extends AutoCloseable {
    /// All processes of the store.
    List<ServerProcess> servers();

    /// The version that the store reports.
    String version() throws IOException;

    /// The settings that matter for speed; empty if the title names them, or the documentation of the benchmark.
    default String settings() throws IOException {
        return "";
    }

    /// Writes the keys of an operation, unless the start has written them. Called before the operation's first load.
    ///
    /// @return empty if the operation can run, otherwise the reason why the store does not support it
    Optional<String> prepare(Load.Operation operation) throws IOException;

    /// Measures a load.
    ///
    /// @param warmUp load before the window, not measured
    Sample measure(Load load, Duration warmUp, Duration window, long seed) throws IOException;

    /// Access for [Failover]; only for clusters that elect a new leader.
    Optional<Failover.Watched> failover();

    @Override
    default void close() throws IOException {
        for (ServerProcess server : servers()) server.close();
    }
}
