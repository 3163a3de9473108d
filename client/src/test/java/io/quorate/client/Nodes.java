package io.quorate.client;

import io.quorate.server.QuorateCluster;
import io.quorate.server.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/// A cluster of three nodes that all tests of the module share, with a client.
@NullMarked
final class Nodes implements AutoCloseable {
    /// The longest time for which a test repeats a request.
    static final Duration PATIENCE = Duration.ofMinutes(1);

    final QuorateCluster cluster;
    final QuorateClient client;
    private final Path folder;

    /// Starts the cluster for the first test that asks for it.
    static final class Shared implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Nodes.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return context.getRoot()
                    .getStore(ExtensionContext.Namespace.GLOBAL)
                    .computeIfAbsent(Nodes.class, _ -> new Nodes());
        }
    }

    Nodes() {
        try {
            folder = Files.createTempDirectory("quorate-client");
            cluster = QuorateCluster.start(3, folder);
        } catch (IOException | StartException failed) {
            throw new IllegalStateException(failed);
        }
        client = QuorateClient.connect(address(0) + "," + address(1) + "," + address(2));
    }

    String address(int node) {
        return "127.0.0.1:" + cluster.port(node);
    }

    /// The node that leads a key.
    int leaderOf(String key) {
        String name = client.read("WITHRECEIPT", "GET", key)
                .list()
                .get(1)
                .get("answered-by")
                .text();
        return Integer.parseInt(name.substring(1)) - 1;
    }

    /// The reply to a write, which is repeated while a change of leaders refuses it.
    static Reply applied(Supplier<Outcome> write) {
        return served(write).orThrow();
    }

    /// As [#applied], for a write that may have any other outcome.
    static Outcome served(Supplier<Outcome> write) {
        var deadline = Deadline.after(PATIENCE);
        Outcome outcome = write.get();
        for (int attempt = 0; Write.blamesNode(outcome) && deadline.pause(attempt); attempt++) outcome = write.get();
        return outcome;
    }

    /// Connects, in several attempts if the client's time-out is too short for a busy machine.
    static QuorateClient connect(ClientSettings settings) {
        var deadline = Deadline.after(PATIENCE);
        for (int attempt = 0; ; attempt++) {
            try {
                return QuorateClient.connect(settings);
            } catch (QuorateException failed) {
                if (!failed.isTransient() || !deadline.pause(attempt)) throw failed;
            }
        }
    }

    /// Writes, and repeats what a change of leaders has refused.
    static void write(QuorateClient client, List<Request> requests) {
        var deadline = Deadline.after(PATIENCE);
        for (List<Request> rest = requests; !rest.isEmpty(); ) {
            List<Outcome> outcomes = client.writeAll(rest);
            List<Request> again = new ArrayList<>();
            for (int i = 0; i < rest.size(); i++) {
                if (Write.blamesNode(outcomes.get(i)) && !deadline.isOver()) again.add(rest.get(i));
                else outcomes.get(i).orThrow();
            }
            rest = again;
        }
    }

    @Override
    public void close() throws IOException {
        client.close();
        cluster.close();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        }
    }
}
