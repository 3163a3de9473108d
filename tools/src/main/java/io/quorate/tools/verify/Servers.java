package io.quorate.tools.verify;

import io.quorate.cli.status.Access;
import io.quorate.cli.status.ClientPort;
import io.quorate.cli.workload.Endpoints;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The servers under test, and the differences between Quorate and others.
interface Servers extends Endpoints {
    /// Longest wait for a connection or a reply.
    int ANSWER_MILLIS = 3_000;

    /// Prepares the keys of a run.
    ///
    /// @return sentences for the report
    List<String> setUp() throws IOException;

    /// The beginning of all keys with a leader.
    String prefix();

    /// The beginning of the keys whose replicas are compared.
    String convergingPrefix();

    /// An empty table with a change feed, if the servers can have one.
    default Optional<String> feedTable() {
        return Optional.empty();
    }

    /// Each server that has copies of its own.
    List<ClientPort> replicas() throws IOException;

    /// True if there were several replicas at the start.
    boolean isReplicated();

    /// The words with which a server answers a command from its own copy.
    String[] locally(String... command);

    /// Removes all that [#setUp] and the workloads have made. May be repeated.
    ///
    /// @return sentences about what may be left
    List<String> cleanUp(Supplier<Stream<String>> keys) throws IOException;

    /// The way to clean up by hand.
    String leftovers();

    /// Parses `host:port`.
    static ClientPort at(String address, Access access) {
        int colon = address.lastIndexOf(':');
        String host = address.substring(0, Math.max(0, colon)).replaceAll("^\\[|]$", "");
        String port = address.substring(colon + 1);
        if (!host.matches("[\\w.:%-]+")
                || !port.matches("[0-9]{1,5}")
                || Integer.parseInt(port) < 1
                || Integer.parseInt(port) > 65_535)
            throw new IllegalArgumentException(
                    "--address: '" + address + "' (must be HOST:PORT, with a port from 1 to 65535)");
        return new ClientPort(host, Integer.parseInt(port), access);
    }

    /// The fields of a list in a reply, as texts; none for other replies.
    static List<String> texts(@Nullable Object reply) {
        return reply instanceof List<?> list
                ? list.stream().map(String::valueOf).toList()
                : List.of();
    }
}
