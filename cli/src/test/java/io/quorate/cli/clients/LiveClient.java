package io.quorate.cli.clients;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A client library that applications keep using while nodes die. Thread-safe.
interface LiveClient extends AutoCloseable {
    /// The settings that an application chooses; all others are the library's defaults.
    ///
    /// @param isCluster whether it is the library's client for clusters
    /// @param isAdvised whether it is set as docs/guides/clients.md advises: requests that may have been
    ///     executed are never repeated, and a dead node is soon abandoned
    /// @param ports ports on 127.0.0.1; a client for a single server takes the first one
    /// @param login empty for plain text and the default user
    record Settings(boolean isCluster, boolean isAdvised, List<Integer> ports, Optional<Login> login) {}

    /// Sends a request like an application: `GET`, `SET` or `INCR` by the library's own method.
    ///
    /// @return the reply; null if the reply is null
    /// @throws Exception as the library throws it to the application
    @Nullable
    String ask(String call, String... words) throws Exception;

    /// The leader of a slot in the library's own map of the cluster. Only for clients for clusters.
    ///
    /// @return the node's direct port; 0 if the map has none
    /// @throws Exception if the library fails to look it up
    int leader(int slot) throws Exception;

    /// Messages of the library besides its replies, for the report of a failed test.
    default List<String> complaints() {
        return List.of();
    }

    @Override
    void close();
}
