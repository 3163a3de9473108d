package io.quorate.bench.figures;

import io.quorate.bench.peer.ServerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;

/// Waits until stores have done the work that their last load has left, such as compaction. Otherwise it would take
/// processor time from the store that is measured next.
public final class Calm {
    /// Time between two looks.
    private static final Duration STEP = Duration.ofMillis(500);
    /// Processor time is counted in ticks of 10 ms. One of them does not matter in such a step.
    private static final Duration BRIEF_STEP = Duration.ofMillis(60);
    /// A store may work for ever: then its neighbour is measured beside it, and the report says so.
    private static final Duration WAIT_MAX = Duration.ofSeconds(30);
    /// Processor time of all stores together that does not matter.
    private static final double CORES_MAX = 0.2;

    private Calm() {}

    /// @param servers the servers that are not measured
    public static void await(Collection<ServerProcess> servers) throws IOException {
        await(servers, 1);
    }

    /// As above, for so many stores that their cost at rest adds up.
    ///
    /// @param allowances multiple of the usual processor time that does not matter
    public static void await(Collection<ServerProcess> servers, int allowances) throws IOException {
        await(servers, allowances, STEP);
    }

    /// As [#await(Collection)], for thousands of short windows: one short look suffices if the stores rest.
    public static void awaitBriefly(Collection<ServerProcess> servers) throws IOException {
        await(servers, 1, BRIEF_STEP);
    }

    private static void await(Collection<ServerProcess> servers, int allowances, Duration step) throws IOException {
        Duration before = cpuTime(servers);
        for (long left = WAIT_MAX.dividedBy(step); left > 0 && !servers.isEmpty(); left--) {
            sleep(step);
            Duration now = cpuTime(servers);
            if (Sample.seconds(now.minus(before)) <= allowances * CORES_MAX * Sample.seconds(step)) return;
            before = now;
        }
    }

    /// The processor time of some servers so far.
    public static Duration cpuTime(Collection<ServerProcess> servers) throws IOException {
        Duration sum = Duration.ZERO;
        for (ServerProcess server : servers) sum = sum.plus(server.cpuTime());
        return sum;
    }

    /// Sleeps. An interrupt ends the benchmark like any other failure.
    public static void sleep(Duration time) throws IOException {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
