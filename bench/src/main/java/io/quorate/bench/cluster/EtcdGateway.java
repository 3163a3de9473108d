package io.quorate.bench.cluster;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A member of etcd through its JSON gateway: for requests between measurements, where milliseconds do not matter.
///
/// @see <a href="https://etcd.io/docs/v3.4/dev-guide/api_grpc_gateway/">etcd, gRPC gateway</a>
record EtcdGateway(InetSocketAddress member) {
    private static final Duration ANSWER = Duration.ofSeconds(2);

    /// A write that was forwarded to a dead leader is never answered. A longer wait would count as etcd's failover.
    private static final Duration WRITE = Duration.ofMillis(200);

    private static final HttpClient HTTP =
            HttpClient.newBuilder().connectTimeout(ANSWER).build();

    static boolean isHealthy(InetSocketAddress member) {
        try {
            return new EtcdGateway(member).get("/health").contains("true");
        } catch (IOException notYet) { // it does not listen yet, or has no leader
            return false;
        }
    }

    String version() throws IOException {
        return "etcd_version:" + field(get("/version"), "etcdserver");
    }

    /// True if this member leads.
    boolean isLeader() throws IOException {
        String status = post("/v3/maintenance/status", "{}", ANSWER);
        return field(status, "member_id").equals(field(status, "leader"));
    }

    /// @throws IOException if the write was not acknowledged
    void put(String key, String value) throws IOException {
        post("/v3/kv/put", "{\"key\":\"" + base64(key) + "\",\"value\":\"" + base64(value) + "\"}", WRITE);
    }

    private String get(String path) throws IOException {
        return send(request(path).GET());
    }

    private String post(String path, String body, Duration patience) throws IOException {
        return send(request(path).timeout(patience).POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + member.getPort() + path))
                .timeout(ANSWER);
    }

    private static String send(HttpRequest.Builder request) throws IOException {
        try {
            HttpResponse<String> answer = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (answer.statusCode() != 200) throw new IOException("etcd returned " + answer.body());
            return answer.body();
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while it waited for etcd");
        }
    }

    /// The text of a field anywhere in a JSON object; empty if there is none.
    private static String field(String json, String name) {
        Matcher found = Pattern.compile("\"" + name + "\":\"([^\"]*)\"").matcher(json);
        return Optional.of(found).filter(Matcher::find).map(its -> its.group(1)).orElse("");
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
