package io.quorate.bench.single;

import io.quorate.bench.figures.Aim;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.peer.Durability;
import io.quorate.bench.peer.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// A load on one server, and the targets for Quorate under it.
///
/// @param durability of writes. Reads are measured with the safe setting, which is the default
record SingleNodeRow(String name, Durability durability, Drive drive, List<Aim> aims) {
    /// The way in which a load reaches a server.
    interface Drive {
        /// Writes the data that the load needs, and warms the server up. Called before the first window.
        default void prepare(ServerProcess server) throws IOException, InterruptedException {}

        Sample window(ServerProcess server, Duration length, int round) throws IOException, InterruptedException;
    }
}
