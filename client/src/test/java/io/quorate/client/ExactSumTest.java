package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Threads add to a counter through proxies that lose replies. Each addition must count once, and get its own reply.
@NullMarked
@ExtendWith(Nodes.Shared.class)
class ExactSumTest {
    private static final int THREAD_COUNT = 32;
    private static final int AMOUNT = 7;

    /// The proxies lose the reply to one of so many sends, and those of the other threads with it.
    private static final int LOSS_PERIOD = 150;

    private static final String SCRIPT = "return redis.call('INCRBY', KEYS[1], ARGV[1])";

    private final Nodes nodes;
    private final List<Proxy> proxies;
    private final QuorateClient client;

    ExactSumTest(Nodes nodes) {
        this.nodes = nodes;
        var sends = new AtomicInteger();
        proxies = IntStream.range(0, 3)
                .mapToObj(node -> new Proxy(
                        nodes.cluster.port(node),
                        sent -> sent.contains("INCRBY") && sends.incrementAndGet() % LOSS_PERIOD == 5
                                ? Proxy.CUT
                                : Proxy.PASS))
                .toList();
        client = QuorateClient.connect(proxies.stream().map(Proxy::address).collect(Collectors.joining(",")));
    }

    @AfterEach
    void close() {
        client.close();
        proxies.forEach(Proxy::close);
    }

    @Test
    void tenThousandIncrementsGiveTheExactSum() throws Exception {
        addUp("sum-of-commands", 10_000, this::byCommand);
    }

    @Test
    void scriptsGiveTheExactSum() throws Exception {
        addUp("sum-of-scripts", 1_000, this::byScript);
    }

    @Test
    void transactionsGiveTheExactSum() throws Exception {
        addUp("sum-of-transactions", 1_000, this::byTransaction);
    }

    @Test
    void theSumIsExactWhileItsLeaderIsStoppedAgainAndAgain() throws Exception {
        String key = "sum-over-leaders";
        Set<Long> sums = ConcurrentHashMap.newKeySet();
        List<ToLongFunction<String>> ways = List.of(this::byCommand, this::byScript, this::byTransaction);
        var additions = new AtomicInteger();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            Future<?> stops = threads.submit(() -> {
                for (int i = 0; i < 3; i++) {
                    int leader = nodes.leaderOf(key);
                    nodes.cluster.stop(leader);
                    try {
                        for (int j = 0; j < 20; j++) sums.add(byCommand(key));
                        additions.addAndGet(20);
                    } finally {
                        nodes.cluster.start(leader);
                    }
                }
                return true;
            });
            List<Future<?>> all = new ArrayList<>(List.of(stops));
            for (ToLongFunction<String> way : ways) {
                all.add(threads.submit(() -> {
                    for (; !stops.isDone(); additions.incrementAndGet()) sums.add(way.applyAsLong(key));
                }));
            }
            for (Future<?> each : all) each.get();
        }
        assertExact(key, additions.get(), sums);
    }

    private void addUp(String key, int count, ToLongFunction<String> way) throws Exception {
        Set<Long> sums = ConcurrentHashMap.newKeySet();
        var left = new AtomicInteger(count);
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<?>> all = new ArrayList<>();
            for (int i = 0; i < THREAD_COUNT; i++) {
                all.add(threads.submit(() -> {
                    while (left.getAndDecrement() > 0) sums.add(way.applyAsLong(key));
                }));
            }
            for (Future<?> each : all) each.get();
        }
        assertExact(key, count, sums);
    }

    private void assertExact(String key, int count, Set<Long> sums) {
        assertThat(nodes.client.read("GET", key).number()).isEqualTo((long) count * AMOUNT);
        assertThat(sums.size()).as("different replies").isEqualTo(count);
        assertThat(proxies.stream().mapToInt(Proxy::cutCount).sum()).isPositive();
    }

    private long byCommand(String key) {
        return Nodes.applied(() -> client.write("INCRBY", key, AMOUNT)).number();
    }

    private long byScript(String key) {
        return Nodes.applied(() -> client.write("EVAL", SCRIPT, 1, key, AMOUNT)).number();
    }

    private long byTransaction(String key) {
        List<Request> parts = List.of(Request.of("INCRBY", key, AMOUNT - 1), Request.of("INCRBY", key, 1));
        return Nodes.applied(() -> client.transaction(parts)).list().get(1).number();
    }
}
