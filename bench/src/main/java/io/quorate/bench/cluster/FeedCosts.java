package io.quorate.bench.cluster;

import io.quorate.bench.figures.Aim;
import io.quorate.bench.figures.Calm;
import io.quorate.bench.figures.Estimate;
import io.quorate.bench.figures.Figures;
import io.quorate.bench.figures.Plan;
import io.quorate.bench.figures.Reading;
import io.quorate.bench.figures.Rounds;
import io.quorate.bench.figures.Runner;
import io.quorate.bench.figures.Sample;
import io.quorate.bench.load.KeySpace;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Measures the change feed of the table `default`: first on 64 partitions, then in one.
final class FeedCosts {
    private static final Load WRITES = new Load(Load.Operation.WRITE, 64, 1);
    private static final Duration WINDOW_WARM_UP = Duration.ofSeconds(1);
    private static final int ANSWER_MILLIS = 120_000;
    private static final int WAITING_READERS = 1_000;
    private static final int DELAYED_WRITES = 100;
    private static final int MOVED_MAX = 8;

    /// Most time between two writes whose delays are measured. It is random, so that they meet no beat of the
    /// nodes.
    private static final int PAUSE_MILLIS_MAX = 60;

    private final Runner runner;
    private final Plan plan;
    private final Store store;
    private final RespClient client;
    private int movedCount;

    private FeedCosts(Runner runner, Plan plan, Store store, RespClient client) {
        this.runner = runner;
        this.plan = plan;
        this.store = store;
        this.client = client;
    }

    static void measure(Runner runner, Plan plan, Settings settings) throws IOException {
        try (Store store = Contender.QUORATE.start(settings);
                var client = connect(store, 0)) {
            var costs = new FeedCosts(runner, plan, store, client);
            costs.alter("changes=24h");
            if (!plan.warmUp().isZero()) costs.beside(WAITING_READERS, plan.warmUp());
            costs.measure("changes, 64 partitions", 300);
            costs.alter("changes=off");
            costs.alter("partition=one");
            costs.measure("changes, whole table", 50);
        }
    }

    private static RespClient connect(Store store, int number) throws IOException {
        return new RespClient(
                store.servers().get(number % store.servers().size()).address(), ANSWER_MILLIS);
    }

    private void alter(String option) throws IOException {
        client.call("TABLE", "ALTER", "default", option);
    }

    /// The windows take turns in a fixed order, because the reader needs the events of the window before it. Each other
    /// window begins once the nodes have deleted the events of the one before.
    private void measure(String layout, double delayMillisMax) throws IOException {
        List<Double> plain = new ArrayList<>();
        List<Double> fed = new ArrayList<>();
        List<Double> caughtUp = new ArrayList<>();
        List<Double> watched = new ArrayList<>();
        Rounds.Round<IOException> round = _ -> {
            alter("changes=off");
            plain.add(rate(plan.window()));
            alter("changes=24h");
            fed.add(rate(plan.window()));
            caughtUp.add(catchUpRate());
            watched.add(beside(WAITING_READERS, plan.window()));
            runner.progress(layout + ": " + Figures.rate(fed.getLast()) + " writes/s with a feed");
        };
        plan.rounds()
                .repeat(
                        round,
                        () -> Stream.of(plain, caughtUp, watched)
                                .noneMatch(its -> Estimate.ratio(its, fed).isWide()));
        compare(layout + ": writes with a feed", fed, "writes without a feed", plain, 0.6);
        compare(layout + ": catching up", caughtUp, "writes with a feed", fed, 2);
        compare(layout + ": writes beside 1,000 readers", watched, "writes with a feed", fed, 0.5);
        runner.add(layout + ": delay p50", delayMillis(), "ms", Aim.atMost(delayMillisMax));
    }

    private void compare(String row, List<Double> own, String otherName, List<Double> other, double least) {
        runner.add(Reading.of(row, Reading.QUORATE, Reading.RATE, own), Aim.rate(otherName, least));
        runner.add(Reading.of(row, otherName, Reading.RATE, other));
    }

    private double rate(Duration window) throws IOException {
        Calm.await(store.servers());
        Sample sample = store.measure(WRITES, WINDOW_WARM_UP, window, 0);
        if (sample.errors().isEmpty()) return sample.value();
        // The load knows its leaders from its start, so a window in which one has moved does not count.
        if (sample.errors().keySet().stream().anyMatch(error -> error.contains("MOVED")) && ++movedCount <= MOVED_MAX)
            return rate(plan.window());
        throw new IOException("errors in the row changes: " + sample.errors());
    }

    private static List<?> changes(RespClient reader, String cursor, String... more) throws IOException {
        String[] request = Stream.concat(Stream.of("CHANGES", "default", cursor), Stream.of(more))
                .toArray(String[]::new);
        return (List<?>) Objects.requireNonNull(reader.call(request));
    }

    private static String cursorOf(List<?> reply) {
        return String.valueOf(reply.getFirst());
    }

    private static int countOf(List<?> reply) {
        return ((List<?>) reply.getLast()).size();
    }

    /// Events a second that one reader gets from the oldest on, with the usual `COUNT`.
    private double catchUpRate() throws IOException {
        long began = System.nanoTime();
        long count = 0;
        for (List<?> reply = changes(client, "OLDEST"); countOf(reply) > 0; reply = changes(client, cursorOf(reply)))
            count += countOf(reply);
        return 1e9 * (double) count / (double) (System.nanoTime() - began);
    }

    /// The rate of writes while each of some readers follows one of the written keys.
    private double beside(int count, Duration window) throws IOException {
        List<RespClient> readers = new ArrayList<>();
        var failure = new AtomicReference<@Nullable IOException>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                String now = cursorOf(changes(client, "NOW"));
                for (int i = 0; i < count; i++) {
                    RespClient reader = connect(store, i);
                    readers.add(reader);
                    String pattern = KeySpace.of(plan.keys()).key(i % plan.keys()) + "*";
                    threads.execute(() -> failure.set(follow(reader, now, pattern)));
                }
                double rate = rate(window);
                IOException failed = failure.get();
                if (failed != null) throw failed;
                return rate;
            } finally {
                for (RespClient reader : readers) reader.close();
            }
        }
    }

    /// @return the failure that has ended the reader, as the closing of its connection does
    private static IOException follow(RespClient reader, String from, String pattern) {
        try {
            for (String cursor = from; ; ) cursor = cursorOf(changes(reader, cursor, "MATCH", pattern, "BLOCK", "0"));
        } catch (IOException failure) {
            return failure;
        }
    }

    /// The median time from the reply to a lone write until a reader that waits at another node has its event.
    private double delayMillis() throws IOException {
        Calm.await(store.servers());
        List<Double> delays = new ArrayList<>();
        var random = new SplittableRandom(0);
        try (var reader = connect(store, 1)) {
            String cursor = cursorOf(changes(reader, "NOW"));
            for (int i = 0; i < DELAYED_WRITES; i++) {
                reader.send(List.<String[]>of(new String[] {"CHANGES", "default", cursor, "BLOCK", "0"}));
                LockSupport.parkNanos(random.nextLong(PAUSE_MILLIS_MAX * 1_000_000L));
                client.call("SET", KeySpace.of(plan.keys()).key(i % plan.keys()), "v");
                long acknowledged = System.nanoTime();
                if (!(reader.receive() instanceof List<?> reply) || countOf(reply) != 1)
                    throw new IOException("a waiting reader has not got its one event");
                delays.add((double) (System.nanoTime() - acknowledged) / 1e6);
                cursor = cursorOf(reply);
            }
        }
        return Figures.median(delays);
    }
}
