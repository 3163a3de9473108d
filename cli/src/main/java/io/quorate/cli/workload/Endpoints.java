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
    ///
    /// @throws UnexplainedException if these servers must not give that reply
    default void refused(String[] request, String error) throws UnexplainedException {}

    /// Learns that a patient session has waited in vain, and will send the request again.
    ///
    /// @param turn that of the connection
    default void silent(int turn, String request) {}
}
