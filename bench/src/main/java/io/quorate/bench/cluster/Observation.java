package io.quorate.bench.cluster;

import static io.quorate.bench.figures.Calm.sleep;

import io.quorate.bench.figures.Aim;
import io.quorate.bench.figures.Calm;
import io.quorate.bench.figures.Reading;
import io.quorate.bench.figures.Runner;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.load.Waiters;
import io.quorate.bench.peer.SentBytes;
import io.quorate.bench.peer.ServerProcess;
import io.quorate.core.quorum.QuorumConfig;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Measurements of a store other than its speed. Each takes some seconds or minutes.
///
/// @param title the name of the store in tables
/// @param kills number of leaders, or of coordinators, to kill
record Observation(Runner runner, String row, String title, Store store, int kills) {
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

    private static final String SHARE = "% of a core";

    /// Processor time and memory without requests, a minute after the last one.
    void idle() throws IOException {
        sleep(IDLE_AFTER);
        add("CPU", percent(() -> sleep(IDLE_WINDOW)), SHARE, 4);
        add("memory", residentBytes() / 1e9, "GB", 1.2);
    }

    /// The cost of clients that wait in `BLPOP`, beside the same store without them: while nothing happens, and while
    /// elements arrive on other keys.
    void waiting() throws IOException {
        for (ServerProcess node : store.servers())
            node.call("CONFIG", "SET", "maxclients", Integer.toString(WAITING_COUNT + 100));
        pushes(); // the first ones are compiled
        sleep(SETTLED);
        double idle = percent(() -> sleep(IDLE_WINDOW));
        double busy = percent(this::pushes);
        long before = residentBytes();
        try (Waiters waiters = Waiters.connect(ServerProcess.addresses(store.servers()), WAITING_COUNT)) {
            sleep(SETTLED);
            Calm.await(store.servers());
            beside("idle CPU", percent(() -> sleep(IDLE_WINDOW)), idle, SHARE, idle + 3);
            beside("CPU at 1,000 elements a second", percent(this::pushes), busy, SHARE, 1.1 * busy + 3);
            add("memory of a client", (residentBytes() - before) / 1e3 / WAITING_COUNT, "kB", 30);
            store.servers().getFirst().call("RPUSH", Waiters.key(WAITING_COUNT - 1), "element");
            String reply = waiters.reply(WAITING_COUNT - 1);
            if (!reply.contains("element")) throw new IOException("a waiting client got " + reply);
        }
    }

    /// The cost for replicas without a leader to find that all their keys are equal, beside the same cluster without
    /// these keys. Every figure is for the time in which each replica compares its keys with one other.
    void equalKeys() throws IOException {
        sleep(SETTLED);
        Spent without = spent();
        Optional<String> refusal = store.prepare(Load.Operation.WRITE_W2);
        if (refusal.isPresent()) throw new IOException(refusal.get());
        Calm.await(store.servers());
        sleep(SETTLED);
        Spent with = spent();
        beside("CPU", with.cpuMillis, without.cpuMillis, "ms", without.cpuMillis + 300);
        beside("sent", with.sentKilobytes, without.sentKilobytes, "kB", without.sentKilobytes + 100);
    }

    /// The longest write while a cut is taken.
    void cut() throws IOException {
        pauses(new TransactionPauses(store).ofCuts(), 0.05, 0.5);
    }

    /// Time for which keys stay held after the death of the node that coordinates transactions over them.
    void deadCoordinator() throws IOException {
        pauses(new TransactionPauses(store).ofDeaths(kills), 1, 3);
    }

    /// Time without acknowledged writes after the death of a leader.
    void failover() throws IOException {
        pauses(new Failover(store.failover().orElseThrow(), store.servers()).measure(kills), 0.6, 1.2);
    }

    private void pauses(List<Duration> all, double medianMax, double longestMax) {
        Reading seconds =
                Reading.of(row, title, "s", all.stream().map(Sample::seconds).toList());
        runner.add(seconds, Aim.atMost(medianMax), Aim.atMost(Aim.Figure.LONGEST, longestMax));
    }

    private void add(String name, double value, String unit, double max) {
        runner.add(row + ": " + name, value, unit, Aim.atMost(max));
    }

    private void beside(String name, double value, double without, String unit, double max) {
        add(name, value, unit, Math.rint(max));
        runner.add(Reading.of(row + ": " + name, title + ", without them", unit, List.of(without)));
    }

    /// Pushes 1,000 elements a second, ten at a time.
    private void pushes() throws IOException {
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

    /// Something whose processor time is measured.
    private interface Work {
        void run() throws IOException;
    }

    private double percent(Work work) throws IOException {
        Duration before = Calm.cpuTime(store.servers());
        long began = System.nanoTime();
        work.run();
        Duration time = Duration.ofNanos(System.nanoTime() - began);
        return 100 * Sample.seconds(Calm.cpuTime(store.servers()).minus(before)) / Sample.seconds(time);
    }

    /// @param sentKilobytes everything that this machine has sent, also to itself
    private record Spent(double cpuMillis, double sentKilobytes) {}

    /// The cost of a store without requests in the time of one comparison.
    private Spent spent() throws IOException {
        Duration cpu = Calm.cpuTime(store.servers());
        long sent = SentBytes.ofMachine();
        sleep(COMPARISONS);
        long count = COMPARISONS.dividedBy(QuorumConfig.DEFAULT.compareTime());
        return new Spent(
                1e3 * Sample.seconds(Calm.cpuTime(store.servers()).minus(cpu)) / count,
                (SentBytes.ofMachine() - sent) / 1e3 / count);
    }

    private long residentBytes() throws IOException {
        long sum = 0;
        for (ServerProcess server : store.servers()) sum += server.residentBytes();
        return sum;
    }
}
