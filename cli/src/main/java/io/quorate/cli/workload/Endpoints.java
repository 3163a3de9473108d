package io.quorate.cli.workload;

import io.quorate.server.client.RespClient;
import java.io.IOException;

/// The servers among which a [Session] takes turns.
public interface Endpoints {
    /// Connects to a server that takes writes.
    ///
    /// @param turn chooses among several
    RespClient connect(int turn) throws IOException;

    /// Takes an error reply, which may name another server.
    default void refused(String error) {}
}
