package io.quorate.bench.cluster;

import io.quorate.bench.figures.Calm;
import io.quorate.bench.peer.ServerProcess;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Measures how long writes wait for a cut, and for the keys of a coordinator that has died.
record TransactionPauses(Store store) {
    private static final int ANSWER_MILLIS = 20_000;
    private static final int CLIENTS = 8;
    private static final int KEYS = 64;
    private static final int CUTS = 10;
    private static final Duration BUSY = Duration.ofSeconds(1);

    /// Time for a restarted node to catch up, and to lead again.
    private static final Duration CALM = Duration.ofSeconds(5);

    /// The longest write of the clients around each cut.
    List<Duration> ofCuts() throws IOException {
        List<Duration> pauses = new ArrayList<>();
        try (var clients = new Clients(server(0).address());
                var planner = new RespClient(server(1).address(), ANSWER_MILLIS)) {
            Calm.sleep(CALM);
            for (int i = 0; i < CUTS; i++) {
                clients.longestNanos.set(0);
                planner.call("BULK", "PLAN", "SNAPSHOT");
                Calm.sleep(BUSY.dividedBy(4));
                pauses.add(Duration.ofNanos(clients.longestNanos.get()));
                Calm.sleep(BUSY);
            }
        }
        return pauses;
    }

    /// The time from each kill until another node has written all keys at once. It includes
    /// the failover of the partitions that the coordinator has led.
    List<Duration> ofDeaths(int kills) throws IOException {
        List<Duration> pauses = new ArrayList<>();
        for (int i = 0; i < kills; i++) {
            ServerProcess coordinator = server(i);
            try (var _ = new Clients(coordinator.address());
                    var other = new RespClient(server(i + 1).address(), ANSWER_MILLIS)) {
                Calm.sleep(BUSY);
                long killed = System.nanoTime();
                coordinator.crash();
                String[] request = writing(IntStream.range(0, KEYS));
                while (other.ask(request) instanceof RespClient.Refused(String why)) {
                    if (System.nanoTime() - killed > ANSWER_MILLIS * 1_000_000L)
                        throw new IOException("keys stay held: " + why);
                }
                pauses.add(Duration.ofNanos(System.nanoTime() - killed));
            }
            coordinator.restart();
            coordinator.awaitReady(ServerProcess::isServing);
            Calm.sleep(CALM);
        }
        return pauses;
    }

    private ServerProcess server(int number) {
        return store.servers().get(number % store.servers().size());
    }

    private static String[] writing(IntStream keys) {
        return Stream.concat(Stream.of("MSET"), keys.boxed().flatMap(key -> Stream.of("held:" + key, "v")))
                .toArray(String[]::new);
    }

    /// Clients of one node, each of which writes two keys of its own at once, again and again.
    private static final class Clients implements AutoCloseable {
        private final AtomicLong longestNanos = new AtomicLong();
        private final AtomicBoolean isOver = new AtomicBoolean();

        Clients(InetSocketAddress node) {
            for (int i = 0; i < CLIENTS; i++) {
                int first = i * KEYS / CLIENTS;
                Thread.ofVirtual().start(() -> write(node, first));
            }
        }

        private void write(InetSocketAddress node, int first) {
            var random = new SplittableRandom(first);
            try (var client = new RespClient(node, ANSWER_MILLIS)) {
                while (!isOver.get()) {
                    long began = System.nanoTime();
                    client.ask(writing(random.ints(2, first, first + KEYS / CLIENTS)));
                    longestNanos.accumulateAndGet(System.nanoTime() - began, Math::max);
                }
            } catch (IOException _) {
                longestNanos.set(Long.MAX_VALUE); // the node is dead
            }
        }

        @Override
        public void close() {
            isOver.set(true);
        }
    }
}
