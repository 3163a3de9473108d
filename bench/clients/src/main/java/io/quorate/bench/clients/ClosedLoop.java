package io.quorate.bench.clients;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/// Keeps a number of requests in flight, each by a virtual thread that sends the next request when it has its reply.
/// The loop prints the replies that [Main] describes.
final class ClosedLoop {
    private static final int SIGNIFICANT_DIGITS = 3;
    /// Most error texts that are counted separately, to bound memory if a server puts a number into each error.
    private static final int ERROR_TEXTS_MAX = 16;

    private final PrintStream out;
    private final Client client;
    private final String prefix;
    private final byte[] value;
    private final Histogram latencyNanos = new ConcurrentHistogram(SIGNIFICANT_DIGITS);
    private final AtomicLong answered = new AtomicLong();
    private final AtomicLong absent = new AtomicLong();
    private final SortedMap<String, Long> errors = new TreeMap<>();
    private volatile boolean isStopped;

    /// @param prefix prefix of all keys, followed by a number of twelve digits
    ClosedLoop(PrintStream out, Client client, String prefix, int valueBytes) {
        this.out = out;
        this.client = client;
        this.prefix = prefix;
        this.value = "v".repeat(valueBytes).getBytes(StandardCharsets.US_ASCII);
    }

    /// Writes the keys with numbers below `keys`, each once.
    void fill(int inFlight, long keys) {
        var next = new AtomicLong();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < inFlight; i++) {
                threads.execute(() -> {
                    for (long key = next.getAndIncrement(); key < keys; key = next.getAndIncrement())
                        request(true, key);
                });
            }
        }
        printErrors();
        out.println("filled");
    }

    /// Measures requests for uniformly drawn keys. Those that succeed within the window count as operations, while
    /// the errors include those of the warm-up.
    void run(Order order) throws InterruptedException {
        long operations;
        long elapsed;
        long cpuNanos;
        // Waits for requests in flight at the end: their latency counts, or a store that stalls then would look good.
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < order.inFlight(); i++) {
                var random = new SplittableRandom(order.seed() * order.inFlight() + i);
                threads.execute(() -> {
                    while (!isStopped) request(order.isWrite(), random.nextLong(order.keys()));
                });
            }
            Thread.sleep(order.warmUpMillis());
            latencyNanos.reset();
            absent.set(0);
            long cpuBefore = ownCpuNanos();
            out.println("opened");
            long opened = System.nanoTime();
            long before = answered.get();
            Thread.sleep(order.windowMillis());
            operations = answered.get() - before;
            elapsed = System.nanoTime() - opened;
            cpuNanos = ownCpuNanos() - cpuBefore;
            out.println("closed");
            isStopped = true;
        }
        printErrors();
        out.printf(
                Locale.ROOT,
                "result %d %d %d %d %d %d %d %d%n",
                operations,
                elapsed,
                latencyNanos.getValueAtPercentile(50),
                latencyNanos.getValueAtPercentile(99),
                latencyNanos.getValueAtPercentile(99.9),
                latencyNanos.getMaxValue(),
                absent.get(),
                cpuNanos);
    }

    private static long ownCpuNanos() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .orElse(Duration.ZERO)
                .toNanos();
    }

    private void request(boolean isWrite, long number) {
        String key = prefix + String.format(Locale.ROOT, "%012d", number);
        long sent = System.nanoTime();
        CompletionStage<?> answer = isWrite ? client.write(key, value) : client.read(key);
        try {
            if (answer.toCompletableFuture().join() == null && !isWrite) absent.incrementAndGet();
        } catch (CompletionException failure) {
            count(String.valueOf(failure.getCause()));
            return;
        }
        latencyNanos.recordValue(System.nanoTime() - sent);
        answered.incrementAndGet();
    }

    private synchronized void count(String error) {
        boolean isKnown = errors.containsKey(error) || errors.size() < ERROR_TEXTS_MAX;
        errors.merge(isKnown ? error : "other errors", 1L, Long::sum);
    }

    private synchronized void printErrors() {
        errors.forEach((text, count) -> out.println("error " + count + " " + text.replaceAll("\\R", " ")));
    }
}
