package io.quorate.bench.applications;

import io.quorate.bench.cluster.LocalCluster;
import io.quorate.bench.cluster.RedisNodes;
import io.quorate.bench.figures.Runner;
import io.quorate.bench.peer.ServerCommand;
import io.quorate.bench.peer.ServerProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// The three running servers of a store.
///
/// @param entry the server that the applications connect to
/// @param cluster empty for Redis
record Deployment(List<ServerProcess> servers, ServerProcess entry, Optional<LocalCluster> cluster) {
    private static final int NODES = 3;
    static final String TABLE = "default";

    static Deployment start(Layout layout, ApplicationsOptions options, Runner runner) throws IOException {
        if (layout == Layout.REDIS) {
            List<String> words = new ArrayList<>(ServerCommand.REDIS.words());
            words.set(0, options.redis());
            List<ServerProcess> servers = RedisNodes.replicated(new ServerCommand("redis", words), runner.folder());
            return new Deployment(servers, servers.getFirst(), Optional.empty());
        }
        String launcher = layout.isBaseline() ? options.baseline().orElseThrow() : runner.launcher();
        var cluster = new LocalCluster(launcher, runner.folder(), Collections.nCopies(NODES, layout.arguments()));
        try {
            // Always a follower: otherwise chance would decide which store has to forward its requests.
            int entry = cluster.parts(TABLE).getFirst().leader().equals("n1") ? 2 : 1;
            return new Deployment(cluster.nodes(), cluster.node(entry), Optional.of(cluster));
        } catch (IOException failure) {
            cluster.close();
            throw failure;
        }
    }

    /// The version and the present partitions.
    String describe() throws IOException {
        if (cluster.isEmpty()) return entry.version() + "; appendfsync always, two replicas that it does not wait for";
        List<LocalCluster.Part> parts = cluster.get().parts(TABLE);
        String name = "n" + (servers.indexOf(entry) + 1);
        long led = parts.stream().filter(part -> part.leader().equals(name)).count();
        List<String> prefixes = cluster.get().gatheredPrefixes();
        return "partitions: " + parts.size() + ", of which the applications' node leads " + led
                + (prefixes.isEmpty() ? "" : "; gathered: " + String.join(" ", prefixes));
    }

    void stop() throws IOException {
        for (ServerProcess server : servers) server.close();
    }
}
