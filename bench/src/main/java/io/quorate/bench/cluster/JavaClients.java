package io.quorate.bench.cluster;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The Java clients that drive one store. Each starts when it is first needed.
final class JavaClients implements AutoCloseable {
    private final List<InetSocketAddress> nodes;
    private final String prefix;
    private final Settings settings;
    private final Map<String, JavaClient> running = new TreeMap<>();

    /// @param prefix prefix of all keys
    JavaClients(List<InetSocketAddress> nodes, String prefix, Settings settings) {
        this.nodes = nodes;
        this.prefix = prefix;
        this.settings = settings;
    }

    /// Builds the project `bench/clients`, whose jars include those of Hazelcast's members.
    ///
    /// @param launcher path of the script `quorate`
    /// @throws IOException if the build fails, or the launcher is not in a checkout
    static MavenProject build(String launcher) throws IOException, InterruptedException {
        return MavenProject.build(launcher, "bench/clients");
    }

    /// The beginning of a command line: a JVM with all clients on its class path.
    ///
    /// @param options options of the JVM
    static List<String> java(MavenProject project, String... options) {
        List<String> words = new ArrayList<>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // Hazelcast runs callbacks in this pool. With a single spare processor, as on a machine of two, each callback
        // would get a new thread, at a tenth of the speed.
        words.add("-Djava.util.concurrent.ForkJoinPool.common.parallelism=2");
        words.addAll(List.of(options));
        words.addAll(List.of("-cp", project.classPath()));
        return words;
    }

    /// @param name name of the client, as in `io.quorate.bench.clients.Main`
    JavaClient get(String name) throws IOException {
        JavaClient client = running.get(name);
        if (client == null) {
            client = new JavaClient(name, nodes, prefix, settings);
            running.put(name, client);
        }
        return client;
    }

    /// As [#get], for a client that writes all keys when it starts.
    JavaClient filled(String name) throws IOException {
        if (!running.containsKey(name)) get(name).fill();
        return get(name);
    }

    @Override
    public void close() {
        running.values().forEach(JavaClient::close);
    }
}
