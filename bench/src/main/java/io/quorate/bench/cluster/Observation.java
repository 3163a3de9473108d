package io.quorate.bench.cluster;

import io.quorate.bench.figures.Calm;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.load.Waiters;
import io.quorate.bench.peer.SentBytes;
import io.quorate.bench.peer.ServerProcess;
import io.quorate.core.quorum.QuorumConfig;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Measurements of a store other than its speed.
enum Observation {
    /// Processor time and memory without requests, a minute after the last one.
    IDLE {
        @Override
        List<Figure> of(Store store, int kills) throws IOException {
            sleep(IDLE_AFTER);
            Duration before = cpuTime(store);
            sleep(IDLE_WINDOW);
            Duration used = cpuTime(store).minus(before);
            return List.of(
                    new Figure("CPU", 100 * Sample.seconds(used) / Sample.seconds(IDLE_WINDOW), "% of a core", 4),
                    new Figure("memory", residentBytes(store) / 1e9, "GB", 1.2));
        }
    },
    /// The cost of clients that wait in `BLPOP`, beside the same store without them: while nothing happens, and while
    /// elements arrive on other keys.
    WAITING {
        @Override
        List<Figure> of(Store store, int kills) throws IOException {
            List<InetSocketAddress> nodes = ServerProcess.addresses(store.servers());
            for (InetSocketAddress node : nodes) {
                try (var client = new RespClient(node, ANSWER_MILLIS)) {
                    client.call("CONFIG", "SET", "maxclients", Integer.toString(WAITING_COUNT + 100));
                }
            }
            pushes(store); // the first ones are compiled
            sleep(SETTLED);
            double idle = percent(store, () -> sleep(IDLE_WINDOW));
            double busy = percent(store, () -> pushes(store));
            long before = residentBytes(store);
            try (Waiters waiters = Waiters.connect(nodes, WAITING_COUNT)) {
                sleep(SETTLED);
                Calm.await(store.servers());
                double idleBeside = percent(store, () -> sleep(IDLE_WINDOW));
                double busyBeside = percent(store, () -> pushes(store));
                double kilobytes = (residentBytes(store) - before) / 1e3 / WAITING_COUNT;
                try (var client = new RespClient(nodes.getFirst(), ANSWER_MILLIS)) {
                    client.call("RPUSH", Waiters.key(WAITING_COUNT - 1), "element");
                }
                String reply = waiters.reply(WAITING_COUNT - 1);
                if (!reply.contains("element")) throw new IOException("a waiting client got " + reply);
                return List.of(
                        new Figure("memory of a client", kilobytes, "kB", 30),
                        new Figure(beside("idle CPU", idle), idleBeside, "% of a core", Math.rint(idle + 3)),
                        new Figure(
                                beside("CPU at 1,000 elements a second", busy),
                                busyBeside,
                                "% of a core",
                                Math.rint(1.1 * busy + 3)));
            }
        }

        private static String beside(String what, double without) {
            return String.format(Locale.ROOT, "%s (%.1f without clients)", what, without);
        }

        // Pushes 1,000 elements a second, ten at a time.
        private static void pushes(Store store) throws IOException {
            try (var client = new RespClient(store.servers().getFirst().address(), ANSWER_MILLIS)) {
                long began = System.nanoTime();
                for (int i = 0; i < PUSHES; i++) {
                    long early = began + i * PUSH_INTERVAL.toNanos() - System.nanoTime();
                    if (early > 0) sleep(Duration.ofNanos(early));
                    List<String[]> requests = new ArrayList<>();
                    for (int j = 0; j < PUSHED; j++) {
                        requests.add(new String[] {"RPUSH", "bench-busy:" + (i * PUSHED + j) % KEYS, "element"});
                    }
                    client.send(requests);
                    for (int j = 0; j < PUSHED; j++) client.receive();
                }
            }
        }

        private static double percent(Store store, Work work) throws IOException {
            Duration before = cpuTime(store);
            long began = System.nanoTime();
            work.run();
            Duration time = Duration.ofNanos(System.nanoTime() - began);
            return 100 * Sample.seconds(cpuTime(store).minus(before)) / Sample.seconds(time);
        }
    },
    /// The cost for replicas without a leader to find that all their keys are equal, beside the same cluster without
    /// these keys. Every figure is for the time in which each replica compares its keys with one other.
    EQUAL_KEYS {
        @Override
        List<Figure> of(Store store, int kills) throws IOException {
            sleep(SETTLED);
            Spent without = spent(store);
            Optional<String> refusal = store.prepare(Load.Operation.WRITE_W2);
            if (refusal.isPresent()) throw new IOException(refusal.get());
            Calm.await(store.servers());
            sleep(SETTLED);
            Spent with = spent(store);
            return List.of(
                    new Figure(
                            named("CPU", without.cpuMillis()),
                            with.cpuMillis(),
                            "ms",
                            Math.rint(without.cpuMillis() + 300)),
                    new Figure(
                            named("sent", without.sentKilobytes()),
                            with.sentKilobytes(),
                            "kB",
                            Math.rint(without.sentKilobytes() + 100)));
        }

        private static String named(String what, double without) {
            return String.format(Locale.ROOT, "%s (%.0f without the keys)", what, without);
        }
    },
    /// The longest write while a cut is taken.
    CUT {
        @Override
        List<Figure> of(Store store, int kills) throws IOException {
            double[] seconds = new TransactionPauses(store).ofCuts();
            return List.of(
                    new Figure("median", 1e3 * seconds[(seconds.length - 1) / 2], "ms", 50),
                    new Figure("longest", 1e3 * seconds[seconds.length - 1], "ms", 500));
        }
    },
    /// Time for which keys stay held after the death of the node that coordinates transactions over them.
    DEAD_COORDINATOR {
        @Override
        List<Figure> of(Store store, int kills) throws IOException {
            double[] seconds = new TransactionPauses(store).ofDeaths(kills);
            return List.of(
                    new Figure("median", seconds[(seconds.length - 1) / 2], "s", 1),
                    new Figure("longest", seconds[seconds.length - 1], "s", 3));
        }
    },
    /// Time without acknowledged writes after the death of a leader.
    FAILOVER {
        @Override
        List<Figure> of(Store store, int kills) throws IOException {
            double[] seconds = new Failover(store.failover(), store.servers())
                    .measure(kills).stream()
                            .mapToDouble(Sample::seconds)
                            .sorted()
                            .toArray();
            return List.of(
                    new Figure("median", seconds[(seconds.length - 1) / 2], "s", 0.6),
                    new Figure("longest", seconds[seconds.length - 1], "s", 1.2));
        }
    };

    /// Time for a newly loaded store to finish compilation, writes to files and garbage collection.
    private static final Duration SETTLED = Duration.ofSeconds(10);

    private static final Duration IDLE_AFTER = Duration.ofMinutes(1);
    private static final Duration IDLE_WINDOW = Duration.ofSeconds(20);

    private static final int ANSWER_MILLIS = 10_000;
    /// Clients that wait, over all nodes.
    private static final int WAITING_COUNT = 10_000;
    /// Elements that are pushed together, and how often.
    private static final int PUSHED = 10;

    private static final Duration PUSH_INTERVAL = Duration.ofMillis(10);
    private static final int PUSHES = 2_000;
    /// Lists to which elements are pushed.
    private static final int KEYS = 100;

    /// Three times the time between two comparisons.
    private static final Duration COMPARISONS =
            QuorumConfig.DEFAULT.compareTime().multipliedBy(3);

    /// Takes the measurement, for some seconds or minutes.
    ///
    /// @param kills number of leaders to kill; only for [#FAILOVER] and [#DEAD_COORDINATOR]
    abstract List<Figure> of(Store store, int kills) throws IOException;

    /// Something whose processor time is measured.
    private interface Work {
        void run() throws IOException;
    }

    /// @param sentKilobytes everything that this machine has sent, also to itself
    private record Spent(double cpuMillis, double sentKilobytes) {}

    /// The cost of a store without requests in the time of one comparison.
    private static Spent spent(Store store) throws IOException {
        Duration cpu = cpuTime(store);
        long sent = SentBytes.ofMachine();
        sleep(COMPARISONS);
        long count = COMPARISONS.dividedBy(QuorumConfig.DEFAULT.compareTime());
        return new Spent(
                1e3 * Sample.seconds(cpuTime(store).minus(cpu)) / count, (SentBytes.ofMachine() - sent) / 1e3 / count);
    }

    private static Duration cpuTime(Store store) throws IOException {
        Duration sum = Duration.ZERO;
        for (ServerProcess server : store.servers()) sum = sum.plus(server.cpuTime());
        return sum;
    }

    private static long residentBytes(Store store) throws IOException {
        long sum = 0;
        for (ServerProcess server : store.servers()) sum += server.residentBytes();
        return sum;
    }

    static void sleep(Duration duration) throws IOException {
        try {
            Thread.sleep(duration);
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while a store was idle");
        }
    }
}
