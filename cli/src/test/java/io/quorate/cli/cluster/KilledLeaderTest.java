package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Clients add to a counter under `ONCE` while its leader is killed again and again. Each addition must count once.
class KilledLeaderTest {
    private static final int NODES = 3;
    private static final int KILLS = 3;
    /// Additions of all clients together before and after each kill.
    private static final int ADDITIONS = 100;

    /// The longest time for which a request is repeated.
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(2);

    private static final String KEY = "sum";
    private static final Set<String> REPEATED = Set.of("UNCERTAIN", "TRYAGAIN", "CLUSTERDOWN", "NOQUORUM", "LOADING");

    /// The requests of one addition for its token: a command, a script, a transaction.
    private static final List<Function<String, List<String>>> WAYS = List.of(
            token -> List.of("ONCE " + token + " INCRBY sum 1"),
            token -> List.of("ONCE " + token + " EVAL return(redis.call('INCR',KEYS[1])) 1 sum"),
            token -> List.of("MULTI", "INCRBY sum 3", "DECRBY sum 2", "ONCE " + token + " EXEC"));

    private final Set<Long> sums = ConcurrentHashMap.newKeySet();
    private final AtomicInteger tokens = new AtomicInteger();
    private final AtomicInteger repeats = new AtomicInteger();
    private final AtomicBoolean isOver = new AtomicBoolean();
    private final Semaphore additions = new Semaphore(0);

    @Test
    void theSumIsExact(@TempDir Path folder) throws Exception {
        try (var cluster = ClusterProcesses.start(NODES, folder);
                ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<?>> clients = new ArrayList<>();
            for (int i = 0; i < NODES * WAYS.size(); i++) {
                var way = WAYS.get(i / NODES);
                int node = i % NODES;
                clients.add(threads.submit(() -> addUntilOver(cluster, node, way)));
            }
            try {
                for (int i = 0; i < KILLS; i++) killLeader(cluster, clients);
            } finally {
                isOver.set(true);
            }
            for (Future<?> client : clients) client.get();
            try (var client = new RespClient(cluster.port(0))) {
                long began = System.nanoTime();
                Object sum = client.ask("GET", KEY);
                while (isRepeated(sum) && !isLate(began)) sum = client.ask("GET", KEY);
                assertThat(sum).isEqualTo(tokens.toString());
            }
        }
        assertThat(sums).as("different replies").hasSize(tokens.get());
        assertThat(repeats).hasPositiveValue();
    }

    private void killLeader(ClusterProcesses cluster, List<Future<?>> clients) throws Exception {
        awaitAdditions(clients);
        int leader = leaderOf(cluster);
        cluster.kill(leader);
        awaitAdditions(clients);
        cluster.launch(leader);
        cluster.awaitReady(leader);
    }

    private static int leaderOf(ClusterProcesses cluster) throws IOException {
        long began = System.nanoTime();
        for (int node = 0; ; node = (node + 1) % NODES) {
            try (var client = new RespClient(cluster.directPort(node))) {
                if (!(client.ask("GET", KEY) instanceof RespClient.Refused refused)) return node;
                if (isLate(began)) throw new AssertionError("no node leads; last reply: " + refused);
            }
        }
    }

    private static boolean isLate(long beganNanos) {
        return System.nanoTime() - beganNanos > PATIENCE_NANOS;
    }

    private void awaitAdditions(List<Future<?>> clients) throws Exception {
        additions.drainPermits();
        while (!additions.tryAcquire(ADDITIONS, 1, TimeUnit.SECONDS)) {
            for (Future<?> client : clients) if (client.isDone()) client.get();
        }
    }

    private void addUntilOver(ClusterProcesses cluster, int firstNode, Function<String, List<String>> way) {
        while (!isOver.get()) {
            List<String> requests = way.apply("token-" + tokens.incrementAndGet());
            sums.add(add(cluster, firstNode, requests));
            additions.release();
        }
    }

    /// The new sum. Each attempt has a new connection, and each repeat goes to the next node.
    private long add(ClusterProcesses cluster, int firstNode, List<String> requests) {
        long began = System.nanoTime();
        for (int node = firstNode; ; node = (node + 1) % NODES) {
            Object outcome = attempt(cluster.port(node), requests);
            if (outcome instanceof Long sum) return sum;
            boolean mayPass = isRepeated(outcome) || outcome instanceof IOException;
            if (!mayPass || isLate(began)) throw new AssertionError(requests + " ended with " + outcome);
            repeats.incrementAndGet();
        }
    }

    private static boolean isRepeated(@Nullable Object reply) {
        return reply instanceof RespClient.Refused(String message) && REPEATED.contains(message.split(" ", 2)[0]);
    }

    /// The new sum, the first refusal, or the failure of the connection.
    private static @Nullable Object attempt(int port, List<String> requests) {
        try (var client = new RespClient(port)) {
            Object reply = null;
            for (String request : requests) {
                reply = client.ask(request.split(" ", -1));
                if (reply instanceof RespClient.Refused) return reply;
            }
            return reply instanceof List<?> replies ? replies.getLast() : reply;
        } catch (IOException broken) {
            return broken;
        }
    }
}
