package io.quorate.tools.chaos;

import io.quorate.cli.workload.Session;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// A range table that is filled until it has split, and emptied until it has merged, over and over.
final class Tide {
    static final String TABLE = "tide partition=range split-bytes=1mib";

    private static final int KEYS = 1_500;
    private static final int BATCH = 10;

    /// The partitions that the full table reaches, and those to which the empty one returns.
    private static final int HIGH = 4;

    private static final int LOW = 2;

    /// Longer than the longest fault, during which moves may wait.
    private static final Duration PATIENCE = Duration.ofMinutes(25);

    private boolean isRising = true;
    private int doneCount;
    private long turnedNanos = System.nanoTime();
    private final AtomicInteger turnCount = new AtomicInteger();

    void step(Session client) throws IOException {
        if (doneCount < KEYS) {
            var _ = client.askAll(IntStream.range(doneCount, doneCount + BATCH)
                    .mapToObj(this::request)
                    .toList());
            doneCount += BATCH;
            return;
        }

        int count = ((List<?>) Objects.requireNonNull(client.askLine("TABLE PARTITIONS tide"))).size();
        if (isRising ? count < HIGH : count > LOW) {
            if (System.nanoTime() - turnedNanos < PATIENCE.toNanos()) return;
            throw new IOException("table tide does not " + (isRising ? "split" : "merge") + " under load");
        }
        int keyCount = ((List<?>) Objects.requireNonNull(client.askLine("RANGE tide - +"))).size();
        if (keyCount != (isRising ? KEYS : 0))
            throw new IOException("table tide has " + keyCount + " keys after its " + (isRising ? "splits" : "merges"));
        isRising = !isRising;
        doneCount = 0;
        turnedNanos = System.nanoTime();
        turnCount.incrementAndGet();
    }

    private String[] request(int number) {
        String key = String.format(Locale.ROOT, "tide:%05d", number);
        return isRising ? new String[] {"SET", key, Ballast.valueOf(number)} : new String[] {"DEL", key};
    }

    /// The times that the table has split or merged to the end.
    int turnCount() {
        return turnCount.get();
    }
}
