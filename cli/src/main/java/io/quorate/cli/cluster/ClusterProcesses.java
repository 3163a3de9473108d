package io.quorate.cli.cluster;

import io.quorate.cli.status.AdminPort;
import io.quorate.server.config.FreePorts;
import io.quorate.server.process.ChildProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The nodes of a cluster as child processes on free ports, numbered from 0. Not thread-safe, except [#address].
public final class ClusterProcesses implements AutoCloseable {
    private static final Duration STOP_WITHIN = Duration.ofMinutes(1);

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

    /// A node with its ports, which it keeps from one process to the next.
    private static final class Node {
        final Site site;
        final int plain;
        final int direct;
        final int peer;
        final int admin;
        String classPath;

        @Nullable
        ChildProcess process;

        Node(Site site, String classPath) throws IOException {
            this.site = site;
            this.classPath = classPath;
            plain = FreePorts.next();
            direct = FreePorts.next();
            peer = FreePorts.next();
            admin = FreePorts.next();
        }
    }

    /// Grows with [#add]; other threads may read it.
    private final List<Node> nodes = new CopyOnWriteArrayList<>();

    private final Path logs;
    private final List<String> flags;
    /// Further options of `quorate start`, the same for all nodes.
    private final List<String> options;

    private ClusterProcesses(Path logs, List<String> flags, List<String> options) {
        this.logs = logs;
        this.flags = List.copyOf(flags);
        this.options = List.copyOf(options);
    }

    /// Starts a short-lived cluster on loopback, and waits until it serves.
    ///
    /// @param folder for the nodes' data and output
    public static ClusterProcesses start(int count, Path folder) throws IOException {
        return start(local(count, folder), folder, BRIEF);
    }

    /// Like [#start(int, Path)], with four shards in each node, and with other JVM flags.
    public static ClusterProcesses startWithShards(int count, Path folder, List<String> flags) throws IOException {
        return start(local(count, folder), folder, flags, List.of("--set=shards=4"), ownClassPath());
    }

    /// Starts a short-lived cluster on loopback in which all keys lie in one partition, and waits until it serves.
    ///
    /// @param folder for the nodes' data and output
    public static ClusterProcesses startWhole(int count, Path folder) throws IOException {
        return start(local(count, folder), folder, BRIEF, List.of("--partition=one"), ownClassPath());
    }

    /// Starts a short-lived cluster on loopback with the default layout: it begins whole, and gathers by itself.
    public static ClusterProcesses startUsual(int count, Path folder) throws IOException {
        return start(local(count, folder), folder, BRIEF, List.of(BEGINS_WHOLE), ownClassPath());
    }

    /// Starts a short-lived cluster on loopback without plain ports, and waits until it serves. [#port] and
    /// [#directPort] speak TLS.
    ///
    /// @param options further options of `quorate start`, with `--tls-cert-file=...`
    public static ClusterProcesses startWithTls(int count, Path folder, List<String> options) throws IOException {
        return start(local(count, folder), folder, BRIEF, options, ownClassPath());
    }

    /// Starts a cluster with the default layout and the default buffers, and waits until it serves.
    ///
    /// @param options further options of `quorate start`
    public static ClusterProcesses startAsUsersDo(List<Site> sites, Path logs, List<String> flags, List<String> options)
            throws IOException {
        List<String> all = Stream.concat(Stream.of(BEGINS_WHOLE, USUAL_BUFFERS), options.stream())
                .toList();
        return start(sites, logs, flags, all, ownClassPath());
    }

    private static String ownClassPath() {
        return System.getProperty("java.class.path");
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
        return start(sites, logs, flags, ownClassPath());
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
        var cluster = new ClusterProcesses(logs, flags, options);
        for (Site site : sites) cluster.nodes.add(new Node(site, classPath));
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
        return nodes.size();
    }

    /// The name of a node.
    public static String name(int node) {
        return "n" + (node + 1);
    }

    /// The port of a node for clients that know of no cluster.
    public int port(int node) {
        return nodes.get(node).plain;
    }

    /// The port of a node for cluster clients.
    public int directPort(int node) {
        return nodes.get(node).direct;
    }

    /// The port of a node for other nodes.
    public int peerPort(int node) {
        return nodes.get(node).peer;
    }

    /// The address of [#port].
    public InetSocketAddress address(int node) {
        return new InetSocketAddress(nodes.get(node).site.address(), port(node));
    }

    /// The data folder of a node.
    public Path data(int node) {
        return nodes.get(node).site.data();
    }

    /// The port of a node for operators.
    public AdminPort admin(int node) {
        return new AdminPort(nodes.get(node).site.address(), nodes.get(node).admin);
    }

    // ---- What is done to nodes ----

    /// Starts an additional node, which joins the cluster and has no data yet.
    ///
    /// @param classPath class path of its program
    /// @return the node's number
    public int add(Site site, String classPath) throws IOException {
        int node = size();
        nodes.add(new Node(site, classPath));
        launch(node);
        awaitReady(node);
        return node;
    }

    /// Changes the program that a node runs from its next start on.
    ///
    /// @param classPath class path of that program
    public void use(int node, String classPath) {
        nodes.get(node).classPath = classPath;
    }

    /// Starts a stopped node, without waiting for it.
    public void launch(int node) throws IOException {
        Node its = nodes.get(node);
        Site site = its.site;
        String join = nodes.stream()
                .map(each -> each.site.address() + ":" + each.peer)
                .collect(Collectors.joining(","));
        boolean hasTls = options.stream().anyMatch(option -> option.startsWith("--tls-cert-file="));
        List<String> words = new ArrayList<>(List.of(
                "--name=" + name(node),
                "--zone=z" + (node + 1),
                "--join=" + join,
                "--host=" + site.address(),
                (hasTls ? "--tls-port=" : "--port=") + its.plain,
                (hasTls ? "--tls-direct-port=" : "--direct-port=") + its.direct,
                "--peer-port=" + its.peer,
                "--admin-port=" + its.admin,
                "--data=" + site.data()));
        if (hasTls) words.add("--port=-1");
        // Only this machine reaches a network namespace of our own.
        if (!site.before().isEmpty()) words.add("--no-protected-mode");
        // Faults and tests are to meet requests that cross partitions. Earlier versions always begin with 64.
        if (its.classPath.equals(ownClassPath()) && !options.contains(BEGINS_WHOLE))
            words.addAll(List.of("--set=initial-partitions=64", "--set=gather=manual"));
        words.addAll(options);
        if (!words.remove(USUAL_BUFFERS)) for (String assignment : SMALL) words.add("--set=" + assignment);
        its.process = ChildProcess.start(
                name(node), NodeLauncher.node(site.before(), flags, its.classPath, words), log(node));
    }

    /// The file with the output of all processes of a node.
    public Path log(int node) {
        return logs.resolve(name(node) + ".log");
    }

    /// Waits until a node serves.
    ///
    /// @throws IOException with the end of its output, if it ends or takes too long
    public void awaitReady(int node) throws IOException {
        try {
            running(node).awaitReady(() -> isReady(node));
        } catch (IOException failure) {
            throw new IOException(name(node) + " is not ready; " + output(), failure); // the cause may be elsewhere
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
    public void kill(int node) {
        running(node).kill();
        nodes.get(node).process = null;
    }

    /// Sends SIGTERM, and waits until the process has ended.
    ///
    /// @return its exit status
    public int stop(int node) {
        ChildProcess stopping = running(node);
        nodes.get(node).process = null;
        stopping.terminate();
        stopping.awaitEnd(STOP_WITHIN);
        return stopping.exitStatus();
    }

    /// Sends SIGSTOP.
    public void pause(int node) throws IOException {
        running(node).pause();
    }

    /// Sends SIGCONT.
    public void resume(int node) {
        running(node).resume();
    }

    // ---- What there is to see ----

    /// True if a node was started and not stopped since. It may have ended by itself.
    public boolean isLaunched(int node) {
        return nodes.get(node).process != null;
    }

    /// The process ID of a node.
    public long pid(int node) {
        return running(node).pid();
    }

    /// The end of the output of all started nodes.
    public String output() {
        var all = new StringBuilder();
        for (int node = 0; node < size(); node++) {
            ChildProcess each = nodes.get(node).process;
            if (each == null) continue;
            all.append(name(node)).append(each.isAlive() ? ":\n  " : ", which has ended:\n  ");
            all.append(String.join("\n  ", each.lastLines())).append('\n');
        }
        return all.toString();
    }

    private ChildProcess running(int node) {
        ChildProcess running = nodes.get(node).process;
        if (running == null) throw new IllegalStateException(name(node) + " is not running");
        return running;
    }

    @Override
    public void close() {
        for (int node = 0; node < size(); node++) if (isLaunched(node)) kill(node);
    }
}
