package io.quorate.cli.status;

import io.quorate.server.client.RespClient;
import io.quorate.server.cluster.ClusterLayout;
import io.quorate.server.tls.TlsFailure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// The port for clients of a node, used for one request at a time.
public record ClientPort(String host, int port, Access access) implements ClusterReport.Source {
    /// Longer than the cluster takes to report that it has no majority.
    private static final int ANSWER_MILLIS_MAX = 20_000;

    /// Sends a request whose reply is one text.
    ///
    /// @throws IOException if the node does not answer, or with the node's words if it refuses the request
    public String ask(String... request) throws IOException {
        return text(reply(request));
    }

    /// Sends a request whose reply is several texts.
    ///
    /// @throws IOException if the node does not answer, or with the node's words if it refuses the request
    public List<String> askForAll(String... request) throws IOException {
        Object reply = reply(request);
        return reply instanceof List<?> texts
                ? texts.stream().map(ClientPort::text).toList()
                : List.of(text(reply));
    }

    /// Sends a request whose reply has any form.
    public @Nullable Object reply(String... request) throws IOException {
        try (var client = connect(ANSWER_MILLIS_MAX)) {
            String[] words = new String[request.length];
            for (int i = 0; i < words.length; i++) words[i] = bytes(request[i]);
            return client.call(words);
        } catch (RespClient.RefusedException refused) {
            String error = text(refused.getMessage());
            String hint = error.startsWith("NOAUTH") ? " (log in with --user and --password-file)" : "";
            throw new IOException(words(error) + hint, refused);
        } catch (SSLException failure) {
            throw new IOException(this + ": " + TlsFailure.of(failure), failure);
        }
    }

    /// Connects and logs in.
    ///
    /// @param answerMillis longest wait for the connection and for a reply
    public RespClient connect(int answerMillis) throws IOException {
        var address = InetSocketAddress.createUnresolved(host, port);
        var client = new RespClient(address, answerMillis, access.tls().orElse(null));
        try {
            if (!access.user().isEmpty()) client.call("AUTH", bytes(access.user()), bytes(access.password()));
            else if (access.hasLogin()) client.call("AUTH", bytes(access.password()));
            return client;
        } catch (IOException failure) {
            client.close();
            throw failure;
        }
    }

    /// The form in which a [RespClient] sends a text.
    public static String bytes(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    private static String text(@Nullable Object reply) {
        return new String(String.valueOf(reply).getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    @Override
    public String report() throws IOException {
        return ask("NODE", "REPORT");
    }

    /// The members, tables and replicas that the node knows.
    ///
    /// @throws io.quorate.core.wire.MalformedException if the node is of a version whose reply is unknown here
    public ClusterLayout layout() throws IOException {
        return ClusterLayout.decode(String.valueOf(reply("NODE", "LAYOUT")).getBytes(StandardCharsets.ISO_8859_1));
    }

    /// Removes the code `ERR` from the front, which is for programs.
    private static String words(String error) {
        return error.startsWith("ERR ") ? error.substring("ERR ".length()) : error;
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
