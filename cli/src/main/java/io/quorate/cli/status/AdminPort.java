package io.quorate.cli.status;

import io.quorate.server.admin.AdminServer;
import io.quorate.server.tls.TlsFailure;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;

/// The port for operators of a node, used over HTTP or HTTPS.
///
/// @param host a name or an address, with IPv6 addresses in brackets
public record AdminPort(String host, int port, Access access) implements ClusterReport.Source {
    /// A paused node does not answer; other nodes must still be asked in time.
    private static final int ANSWER_MILLIS_MAX = 5_000;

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
            return answer(open(path));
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
        HttpURLConnection connection = open(path);
        connection.setRequestMethod("POST");
        connection.setDoOutput(true);
        try (var out = connection.getOutputStream()) {
            out.write(body.getBytes(StandardCharsets.UTF_8));
        }
        return answer(connection);
    }

    private HttpURLConnection open(String path) throws IOException {
        String scheme = access.tls().isPresent() ? "https://" : "http://";
        var connection = (HttpURLConnection)
                URI.create(scheme + host + ":" + port + path).toURL().openConnection();
        if (connection instanceof HttpsURLConnection secured) {
            secured.setSSLSocketFactory(access.tls().orElseThrow().getSocketFactory());
        }
        if (access.hasLogin()) {
            String login = (access.user().isEmpty() ? "default" : access.user()) + ":" + access.password();
            String encoded = Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
            connection.setRequestProperty("Authorization", "Basic " + encoded);
        }
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(ANSWER_MILLIS_MAX);
        connection.setReadTimeout(ANSWER_MILLIS_MAX);
        return connection;
    }

    private static Answer answer(HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        try (InputStream body =
                connection.getErrorStream() == null ? connection.getInputStream() : connection.getErrorStream()) {
            return new Answer(status, new String(body.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
