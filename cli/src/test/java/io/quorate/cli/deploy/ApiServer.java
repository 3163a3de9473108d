package io.quorate.cli.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import javax.net.ssl.SSLContext;

/// The one answer of Kubernetes that the chart's init container needs: the labels of the machines of a [Kubelet].
final class ApiServer implements AutoCloseable {
    static final String TOKEN = "token-of-the-pod";

    private static final String MACHINES = "/api/v1/nodes/machine-";

    private final HttpsServer server =
            HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    ApiServer(SSLContext tls) throws IOException {
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext(MACHINES, ApiServer::answer);
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private static void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (!("Bearer " + TOKEN).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
                exchange.sendResponseHeaders(401, -1);
                return;
            }
            String number = exchange.getRequestURI().getPath().substring(MACHINES.length());
            byte[] body = """
                {"kind": "Node", "metadata": {"labels": {"topology.kubernetes.io/zone": "zone-%s", "disk": "ssd"},
                 "managedFields": [{"fieldsV1": {"f:labels": {"f:topology.kubernetes.io/zone": {}}}}]}}
                """.formatted(number).getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
