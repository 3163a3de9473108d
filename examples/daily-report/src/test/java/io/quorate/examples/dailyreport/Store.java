package io.quorate.examples.dailyreport;

import io.quorate.client.QuorateClient;
import io.quorate.server.QuorateCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.apache.commons.io.file.PathUtils;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// A cluster of one node that all tests share. Each test finds it without orders and without a report.
final class Store implements BeforeEachCallback {
    private record Running(Path folder, QuorateCluster cluster, QuorateClient client) implements AutoCloseable {
        static Running start() {
            try {
                Path folder = Files.createTempDirectory("daily-report");
                var cluster = QuorateCluster.start(1, folder);
                return new Running(folder, cluster, QuorateClient.connect("127.0.0.1:" + cluster.port(0)));
            } catch (Exception failure) {
                throw new AssertionError("the cluster does not start", failure);
            }
        }

        @Override
        public void close() throws IOException {
            client.close();
            cluster.close();
            PathUtils.deleteDirectory(folder);
        }
    }

    private @Nullable Running running;

    @Override
    public void beforeEach(ExtensionContext context) {
        running = context.getRoot()
                .getStore(ExtensionContext.Namespace.GLOBAL)
                .computeIfAbsent(Running.class, _ -> Running.start(), Running.class);
        for (String table : client().tables().list()) {
            if (!table.equals("default")) client().tables().dropWithKeys(table).orThrow();
        }
        client().write("DEL", DailyReport.DIGESTS).orThrow();
    }

    int port() {
        return Objects.requireNonNull(running).cluster().port(0);
    }

    String address() {
        return "127.0.0.1:" + port();
    }

    QuorateClient client() {
        return Objects.requireNonNull(running).client();
    }
}
