package io.quorate.cli.cluster;

import io.quorate.cli.status.AdminPort;
import io.quorate.server.config.FreePorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The nodes of a cluster as child processes on free ports, numbered from 0. Not thread-safe, except [#address].
public final class ClusterProcesses implements AutoCloseable {
    /// Long enough for a machine that builds and tests at the same time; a node that takes longer hangs.
    private static final Duration READY_WITHIN = Duration.ofMinutes(3);

    private static final Duration STOP_WITHIN = Duration.ofMinutes(1);
    private static final long POLL_MILLIS = 50;

    /// Small buffers, so that segments fill up, the store is flushed and snapshots are needed within seconds.
    private static final List<String> SMALL = List.of(
            "commitlog.segment-bytes=4mb",
            "commitlog.flush-bytes=8mb",
            "store.write-buffer-bytes=1mb",
            "store.block-cache-bytes=8mb",
            "rows.cache-bytes=8mb",
            "rows.backlog-bytes=8mb");

    private static final String BEGINS_WHOLE = "--set=initial-partitions=0";

    /// Stands among the options, in place of [#SMALL].
    private static final String USUAL_BUFFERS = "usual buffers";

    /// JVM flags for nodes that run only for seconds: compile once, and quickly.
    public static final List<String> BRIEF = List.of("-XX:TieredStopAtLevel=1");

    /// The place of a node.
    ///
    /// @param address address that the node serves, and that others use
    /// @param before words that run a command at this place, such as `nsenter --net=...`
    /// @param data data folder
    public record Site(String address, List<String> before, Path data) {
        /// A place on this machine's loopback.
        public static Site local(Path data) {
            return new Site("127.0.0.1", List.of(), data);
        }
    }

    private record Ports(int plain, int direct, int peer, int admin) {}

    /// Grows with [#add]; other threads may read it.
    private volatile List<Site> sites;

    private final Path logs;
    private final List<String> flags;
    /// Further options of `quorate start`, the same for all nodes.
    private final List<String> options;

    private volatile List<Ports> ports;
    private @Nullable NodeProcess[] nodes;
    /// The class path with the program of each node.
    private String[] classPaths;

    private ClusterProcesses(
            List<Site> sites,
            Path logs,
            List<String> flags,
            List<String> options,
            String classPath,
            List<Ports> ports) {
        this.sites = List.copyOf(sites);
        this.logs = logs;
        this.flags = List.copyOf(flags);
        this.options = List.copyOf(options);
        this.ports = ports;
        nodes = new @Nullable NodeProcess[ports.size()];
        classPaths = new String[ports.size()];
        Arrays.fill(classPaths, classPath);
    }

    /// Starts a short-lived cluster on loopback, and waits until it serves.
    ///
    /// @param folder for the nodes' data and output
    static ClusterProcesses start(int count, Path folder) throws IOException {
        return start(count, folder, BRIEF);
    }

    /// Like [#start(int, Path)], with JVM flags.
    ///
    /// @param flags JVM flags for each node
    public static ClusterProcesses start(int count, Path folder, List<String> flags) throws IOException {
        return start(local(count, folder), folder, flags);
    }

    /// Like [#start(int, Path, List)], with four shards in each node.
    public static ClusterProcesses startWithShards(int count, Path folder, List<String> flags) throws IOException {
        return start(
                local(count, folder), folder, flags, List.of("--set=shards=4"), System.getProperty("java.class.path"));
    }

    /// Starts a short-lived cluster on loopback in which all keys lie in one partition, and waits until it serves.
    ///
    /// @param folder for the nodes' data and output
    public static ClusterProcesses startWhole(int count, Path folder) throws IOException {
        String classPath = System.getProperty("java.class.path");
        return start(local(count, folder), folder, BRIEF, List.of("--partition=one"), classPath);
    }

    /// Starts a short-lived cluster on loopback with the default layout: it begins whole, and gathers by itself.
    public static ClusterProcesses startUsual(int count, Path folder) throws IOException {
        return start(local(count, folder), folder, BRIEF, List.of(BEGINS_WHOLE), System.getProperty("java.class.path"));
    }

    /// Starts a short-lived cluster on loopback without plain ports, and waits until it serves. [#port] and
    /// [#directPort] speak TLS.
    ///
    /// @param options further options of `quorate start`, with `--tls-cert-file=...`
    public static ClusterProcesses startWithTls(int count, Path folder, List<String> options) throws IOException {
        return start(local(count, folder), folder, BRIEF, options, System.getProperty("java.class.path"));
    }

    /// Starts a cluster with the default layout and the default buffers, and waits until it serves.
    ///
    /// @param options further options of `quorate start`
    public static ClusterProcesses startAsUsersDo(List<Site> sites, Path logs, List<String> flags, List<String> options)
            throws IOException {
        List<String> all = Stream.concat(Stream.of(BEGINS_WHOLE, USUAL_BUFFERS), options.stream())
                .toList();
        return start(sites, logs, flags, all, System.getProperty("java.class.path"));
    }

    private static List<Site> local(int count, Path folder) {
        return IntStream.range(0, count)
                .mapToObj(node -> Site.local(folder.resolve(name(node))))
                .toList();
    }

    /// Starts a cluster and waits until it serves.
    ///
    /// @param sites one for each node
    /// @param logs folder for the nodes' output
    /// @param flags JVM flags for each node
    public static ClusterProcesses start(List<Site> sites, Path logs, List<String> flags) throws IOException {
        return start(sites, logs, flags, System.getProperty("java.class.path"));
    }

    /// Like [#start(List, Path, List)], with another version of the program.
    ///
    /// @param classPath class path of that version
    public static ClusterProcesses start(List<Site> sites, Path logs, List<String> flags, String classPath)
            throws IOException {
        return start(sites, logs, flags, List.of(), classPath);
    }

    private static ClusterProcesses start(
            List<Site> sites, Path logs, List<String> flags, List<String> options, String classPath)
            throws IOException {
        var cluster = new ClusterProcesses(sites, logs, flags, options, classPath, freePorts(sites.size()));
        try {
            for (int node = 0; node < sites.size(); node++) cluster.launch(node);
            for (int node = 0; node < sites.size(); node++) cluster.awaitReady(node);
            return cluster;
        } catch (IOException | RuntimeException failure) {
            cluster.close();
            throw failure;
        }
    }

    public int size() {
        return ports.size();
    }

    /// The name of a node.
    public static String name(int node) {
        return "n" + (node + 1);
    }

    /// The port of a node for clients that know of no cluster.
    public int port(int node) {
        return ports.get(node).plain();
    }

    /// The port of a node for cluster clients.
    public int directPort(int node) {
        return ports.get(node).direct();
    }

    /// The port of a node for other nodes.
    public int peerPort(int node) {
        return ports.get(node).peer();
    }

    /// The address of [#port].
    public InetSocketAddress address(int node) {
        return new InetSocketAddress(sites.get(node).address(), port(node));
    }

    /// The data folder of a node.
    public Path data(int node) {
        return sites.get(node).data();
    }

    /// The port of a node for operators.
    public AdminPort admin(int node) {
        return new AdminPort(sites.get(node).address(), ports.get(node).admin());
    }

    // ---- What is done to nodes ----

    /// Starts an additional node, which joins the cluster and has no data yet.
    ///
    /// @param classPath class path of its program
    /// @return the node's number
    public int add(Site site, String classPath) throws IOException {
        int node = size();
        sites = Stream.concat(sites.stream(), Stream.of(site)).toList();
        nodes = Arrays.copyOf(nodes, node + 1);
        classPaths = Arrays.copyOf(classPaths, node + 1);
        classPaths[node] = classPath;
        ports = Stream.concat(ports.stream(), freePorts(1).stream()).toList();
        launch(node);
        awaitReady(node);
        return node;
    }

    /// Changes the program that a node runs from its next start on.
    ///
    /// @param classPath class path of that program
    public void use(int node, String classPath) {
        classPaths[node] = classPath;
    }

    /// Starts a stopped node, without waiting for it.
    public void launch(int node) throws IOException {
        Site site = sites.get(node);
        Ports its = ports.get(node);
        boolean hasTls = options.stream().anyMatch(option -> option.startsWith("--tls-cert-file="));
        List<String> words = new ArrayList<>(List.of(
                "--name=" + name(node),
                "--zone=z" + (node + 1),
                "--join=" + joined(),
                "--host=" + site.address(),
                (hasTls ? "--tls-port=" : "--port=") + its.plain(),
                (hasTls ? "--tls-direct-port=" : "--direct-port=") + its.direct(),
                "--peer-port=" + its.peer(),
                "--admin-port=" + its.admin(),
                "--data=" + site.data()));
        if (hasTls) words.add("--port=-1");
        // Only this machine reaches a network namespace of our own.
        if (!site.before().isEmpty()) words.add("--no-protected-mode");
        // Faults and tests are to meet requests that cross partitions. Earlier versions always begin with 64.
        if (classPaths[node].equals(System.getProperty("java.class.path")) && !options.contains(BEGINS_WHOLE))
            words.addAll(List.of("--set=initial-partitions=64", "--set=gather=manual"));
        words.addAll(options);
        if (!words.remove(USUAL_BUFFERS)) for (String assignment : SMALL) words.add("--set=" + assignment);
        nodes[node] = NodeProcess.start(site.before(), flags, classPaths[node], words, log(node), _ -> {});
    }

    private String joined() {
        return IntStream.range(0, size())
                .mapToObj(node ->
                        sites.get(node).address() + ":" + ports.get(node).peer())
                .collect(Collectors.joining(","));
    }

    /// The file with the output of all processes of a node.
    public Path log(int node) {
        return logs.resolve(name(node) + ".log");
    }

    /// Waits until a node serves.
    ///
    /// @throws IOException with the end of its output, if it ends or takes too long
    public void awaitReady(int node) throws IOException {
        long began = System.nanoTime();
        while (!isReady(node)) {
            boolean isLate = System.nanoTime() - began > READY_WITHIN.toNanos();
            if (isLate || !running(node).isAlive()) {
                throw new IOException(name(node) + (isLate ? " is not ready; " : " has ended; ") + output());
            }
            try {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            } catch (InterruptedException interrupt) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", interrupt);
            }
        }
    }

    private boolean isReady(int node) {
        try {
            return admin(node).whyNotServing().isEmpty();
        } catch (IOException silent) {
            return false;
        }
    }

    /// Sends `kill -9`, and waits until the process has ended.
    public void kill(int node) throws InterruptedException {
        running(node).kill();
        nodes[node] = null;
    }

    /// Sends SIGTERM, and waits until the process has ended.
    ///
    /// @return its exit status
    public int stop(int node) throws InterruptedException {
        NodeProcess stopping = running(node);
        nodes[node] = null;
        stopping.terminate();
        stopping.awaitEnd(STOP_WITHIN.toMillis());
        return stopping.exitStatus();
    }

    /// Sends SIGSTOP.
    public void pause(int node) throws IOException {
        running(node).pause();
    }

    /// Sends SIGCONT.
    public void resume(int node) throws InterruptedException {
        running(node).resume();
    }

    // ---- What there is to see ----

    /// True if a node was started and not stopped since. It may have ended by itself.
    public boolean isLaunched(int node) {
        return nodes[node] != null;
    }

    /// The process ID of a node.
    public long pid(int node) {
        return running(node).pid();
    }

    /// The end of the output of all started nodes.
    public String output() {
        var all = new StringBuilder();
        for (int node = 0; node < nodes.length; node++) {
            NodeProcess each = nodes[node];
            if (each == null) continue;
            all.append(name(node))
                    .append(each.isAlive() ? "" : ", which has ended")
                    .append(":\n  ");
            try {
                all.append(String.join("\n  ", each.lastLines())).append('\n');
            } catch (IOException unreadable) {
                all.append(unreadable).append('\n');
            }
        }
        return all.toString();
    }

    private NodeProcess running(int node) {
        NodeProcess running = nodes[node];
        if (running == null) throw new IllegalStateException(name(node) + " is not running");
        return running;
    }

    @Override
    public void close() {
        for (int node = 0; node < nodes.length; node++) {
            try {
                if (nodes[node] != null) kill(node);
            } catch (InterruptedException interrupt) {
                Thread.currentThread().interrupt(); // the node ends when its input ends, with this process
            }
        }
    }

    private static List<Ports> freePorts(int count) throws IOException {
        List<Ports> free = new ArrayList<>();
        for (int node = 0; node < count; node++) {
            free.add(new Ports(FreePorts.next(), FreePorts.next(), FreePorts.next(), FreePorts.next()));
        }
        return List.copyOf(free);
    }
}
