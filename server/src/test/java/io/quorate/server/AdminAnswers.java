package io.quorate.server;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;

/// Requests to an admin port. The port waits only 2 s for the shard's thread, which a busy machine may need.
public final class AdminAnswers {
    /// A request on a new connection.
    public interface Exchange {
        /// @return the response with its headers
        String run() throws IOException;
    }

    private AdminAnswers() {}

    /// The first response for which the shard was not too slow.
    public static String inTime(Exchange exchange) throws IOException {
        return await().until(exchange::run, response -> !response.startsWith("HTTP/1.1 503 "));
    }

    /// As [#inTime], for a request to a port without TLS.
    public static String of(int port, String request) throws IOException {
        return inTime(() -> RunningNode.talk(port, request));
    }

    /// Replaces the faults of a node.
    static void setFaults(int port, String lines) throws IOException {
        String response = of(port, "POST /faults HTTP/1.1\r\nContent-Length: " + lines.length() + "\r\n\r\n" + lines);
        assertThat(response).endsWith("\r\n\r\nok\n");
    }
}
