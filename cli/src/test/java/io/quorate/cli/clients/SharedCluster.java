package io.quorate.cli.clients;

import io.quorate.cli.cluster.ClusterProcesses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/// Three nodes of four shards, shared by all test classes that do not harm a node, and started by the first of them.
final class SharedCluster implements BeforeAllCallback {
    private static final int NODES = 3;
    /// The launcher's settings for a node: clients also send values of 64 MiB.
    private static final List<String> HEAP = List.of("-Xmx768m", "-Xmn80m");

    private record Running(Path folder, ClusterProcesses nodes) implements AutoCloseable {
        static Running start() {
            try {
                Path folder = Files.createTempDirectory("quorate-clients");
                try {
                    return new Running(folder, ClusterProcesses.startWithShards(NODES, folder, HEAP));
                } catch (IOException failure) {
                    remove(folder);
                    throw failure;
                }
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }

        @Override
        public void close() throws IOException {
            nodes.close();
            remove(folder);
        }

        private static void remove(Path folder) throws IOException {
            try (Stream<Path> within = Files.walk(folder)) {
                for (Path each : within.sorted(Comparator.reverseOrder()).toList()) Files.delete(each);
            }
        }
    }

    private @Nullable Running running;

    @Override
    public void beforeAll(ExtensionContext context) {
        // The root's store closes its contents after the last test of all.
        running = context.getRoot()
                .getStore(Namespace.create(SharedCluster.class))
                .computeIfAbsent(Running.class, _ -> Running.start(), Running.class);
    }

    ClusterProcesses nodes() {
        if (running == null) throw new IllegalStateException("no test has begun");
        return running.nodes();
    }
}
