package io.quorate.cli.status;

import io.quorate.server.admin.AdminServer;
import io.quorate.server.client.Sockets;
import io.quorate.server.tls.TlsFailure;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/// The port for operators of a node, used over HTTP or HTTPS.
///
/// @param host a name or an address, with IPv6 addresses in brackets
public record AdminPort(String host, int port, Access access) implements ClusterReport.Source {
    /// A paused node does not answer; other nodes must still be asked in time.
    private static final int ANSWER_MILLIS_MAX = 5_000;

    private static final Pattern RESPONSE = Pattern.compile("HTTP/1\\.[01] (\\d{3})\\b.*?\r\n\r\n(.*)", Pattern.DOTALL);
    private static final String PROTOCOL = "HTTP/";

    /// The port wants a login, or does not accept the one that it got.
    public static final class ForbiddenException extends IOException {
        private static final long serialVersionUID = 1;

        ForbiddenException(String message) {
            super(message);
        }
    }

    /// A port in plain text that wants no login.
    public AdminPort(String host, int port) {
        this(host, port, Access.OPEN);
    }

    /// An HTTP response.
    public record Answer(int status, String body) {
        private static final int OK = 200;

        public boolean isOk() {
            return status == OK;
        }
    }

    /// @throws IOException if the node does not answer
    public Answer get(String path) throws IOException {
        try {
            return exchange("GET", path, "");
        } catch (SSLException failure) {
            throw new IOException(this + ": " + TlsFailure.of(failure), failure);
        }
    }

    /// The reason why the node answers no clients; empty if it does, even if it has not caught up with its cluster.
    ///
    /// @throws IOException if the node does not answer
    public Optional<String> whyNotServing() throws IOException {
        Answer answer = get("/readyz");
        boolean isServing = answer.isOk() || answer.body().startsWith(AdminServer.CATCHING_UP);
        return isServing ? Optional.empty() : Optional.of(answer.body().strip());
    }

    @Override
    public String report() throws IOException {
        Answer answer = get("/cluster");
        if (answer.isOk()) return answer.body();
        String why = this + ": " + answer.body().strip();
        boolean isForbidden = answer.status() == HttpURLConnection.HTTP_UNAUTHORIZED
                || answer.status() == HttpURLConnection.HTTP_FORBIDDEN;
        throw isForbidden ? new ForbiddenException(why) : new IOException(why);
    }

    /// @throws IOException if the node does not answer
    public Answer post(String path, String body) throws IOException {
        return exchange("POST", path, body);
    }

    /// One request on a connection of its own. The JDK's clients try only the first address of a name.
    private Answer exchange(String method, String path, String body) throws IOException {
        var address = InetSocketAddress.createUnresolved(host.replaceAll("^\\[|]$", ""), port);
        try (Socket plain = Sockets.open(address, ANSWER_MILLIS_MAX)) {
            Socket socket = access.tls().isPresent()
                    ? Sockets.secure(plain, address, access.tls().get())
                    : plain;
            socket.getOutputStream().write(request(method, path, body).getBytes(StandardCharsets.UTF_8));
            InputStream in = socket.getInputStream();
            String text = new String(in.readNBytes(PROTOCOL.length()), StandardCharsets.UTF_8);
            if (text.isEmpty()) throw new EOFException(this + " closed the connection");
            if (text.equals(PROTOCOL)) text += new String(in.readAllBytes(), StandardCharsets.UTF_8);
            Matcher response = RESPONSE.matcher(text);
            if (!response.matches())
                throw new IOException(this + " does not speak HTTP: is this the port for operators?");
            return new Answer(Integer.parseInt(response.group(1)), response.group(2));
        }
    }

    /// The end of the connection marks the end of the response, which HTTP/1.0 never sends in chunks.
    private String request(String method, String path, String body) {
        String head = method + " " + path + " HTTP/1.0\r\nHost: " + this + "\r\n";
        if (access.hasLogin()) {
            String login = (access.user().isEmpty() ? "default" : access.user()) + ":" + access.password();
            head += "Authorization: Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8))
                    + "\r\n";
        }
        return head + "Content-Length: " + body.getBytes(StandardCharsets.UTF_8).length + "\r\n\r\n" + body;
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
