package io.quorate.bench.cores;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.bench.peer.Ports;
import io.quorate.server.Node;
import io.quorate.server.StartException;
import io.quorate.server.client.RespClient;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Sources;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;

/// A cluster of one node in this process, with a [ShardLoad] in each shard. [CoresBenchmark] starts such a process for
/// each number of shards.
public final class LoadedNode {
    private static final Duration LOOK = Duration.ofMillis(100);
    private static final int LOOKS_MAX = 600;

    private record Loaded(ShardLoad load, Executor executor, long threadId) {}

    private final List<Loaded> shards = new ArrayList<>();

    private LoadedNode(Node node, int keyCount) {
        List<CompletableFuture<Loaded>> made = new ArrayList<>();
        node.forEachShard((shard, executor) -> made.add(CompletableFuture.supplyAsync(
                () -> new Loaded(
                        new ShardLoad(shard, executor, keyCount),
                        executor,
                        Thread.currentThread().threadId()),
                executor)));
        for (var each : made) shards.add(each.join());
    }

    /// Runs a window for each line of the input, such as `GET 1000` with a time in milliseconds, and prints its
    /// figures. Ends with the input.
    public static void serve(int shardCount, int keyCount, Path data, InputStream in, PrintStream out)
            throws IOException, StartException {
        Node node = Node.start(configuration(shardCount, data));
        try (var orders = new BufferedReader(new InputStreamReader(in, UTF_8))) {
            awaitPartitions(node);
            var loaded = new LoadedNode(node, keyCount);
            for (String order = orders.readLine(); order != null; order = orders.readLine()) {
                String[] words = order.split(" ", -1);
                Window window =
                        loaded.run(ShardLoad.Work.valueOf(words[0]), Duration.ofMillis(Long.parseLong(words[1])));
                awaitRest();
                out.println(window.line());
                out.flush();
            }
        } finally {
            node.stop();
            int _ = node.awaitEnd();
        }
    }

    private static Configuration configuration(int shardCount, Path data) throws IOException {
        List<Integer> ports = Ports.free(3);
        Configuration configuration = Configuration.defaults();
        for (String assignment : List.of(
                "name=n1",
                "data=" + data,
                "shards=" + shardCount,
                "initial-partitions=64",
                "port=" + ports.get(0),
                "direct-port=" + ports.get(1),
                "peer-port=" + ports.get(2),
                "admin-port=-1",
                "join=127.0.0.1:" + ports.get(2))) configuration = Sources.set(configuration, assignment);
        return configuration;
    }

    private static void awaitPartitions(Node node) throws IOException {
        for (int look = 0; look < LOOKS_MAX && node.whyNotReady().isPresent(); look++)
            LockSupport.parkNanos(LOOK.toNanos());
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), node.port());
        try (var client = new RespClient(address, (int) LOOK.toMillis() * LOOKS_MAX)) {
            client.call("TABLE", "ALTER", "default", "durability=buffered");
            client.call("DBSIZE"); // waits for all partitions
        }
    }

    private Window run(ShardLoad.Work work, Duration length) {
        long waitCount = lockWaitCount();
        long pausedMillis = pausedMillis();
        long began = System.nanoTime();
        List<CompletableFuture<Long>> counts = new ArrayList<>();
        for (Loaded shard : shards) {
            var count = new CompletableFuture<Long>();
            counts.add(count);
            shard.executor().execute(() -> shard.load().begin(work, length.toNanos(), count));
        }
        long count = counts.stream().mapToLong(CompletableFuture::join).sum();
        double seconds = (System.nanoTime() - began) / 1e9;
        return new Window(
                count / seconds, (pausedMillis() - pausedMillis) / 1e3 / seconds, lockWaitCount() - waitCount);
    }

    private long lockWaitCount() {
        long[] ids = shards.stream().mapToLong(Loaded::threadId).distinct().toArray();
        long count = 0;
        for (ThreadInfo thread : ManagementFactory.getThreadMXBean().getThreadInfo(ids))
            count += thread.getBlockedCount() + thread.getWaitedCount();
        return count;
    }

    private static long pausedMillis() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(collector -> !collector.getName().matches(".*(Cycles|Concurrent).*"))
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
    }

    /// Waits until the store has done its work, which would slow down the next node's window.
    private static void awaitRest() {
        for (int look = 0; look < LOOKS_MAX; look++) {
            Duration before = cpuTime();
            LockSupport.parkNanos(LOOK.toNanos());
            if (cpuTime().minus(before).compareTo(LOOK.dividedBy(4)) < 0) return;
        }
    }

    private static Duration cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }
}
