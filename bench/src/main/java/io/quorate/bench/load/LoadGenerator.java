package io.quorate.bench.load;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// Sends load to a RESP server from the caller's thread: [#fill] writes every key once, [#run] measures a workload.
///
/// Error replies and replies of an unexpected type are counted and reported in the result. A connection that breaks, or
/// that returns nothing for half a minute, ends the run with an [IOException].
public final class LoadGenerator {
    /// Limits of one request of [#fillByMset].
    private static final int MSET_KEYS_MAX = 100;

    private static final int MSET_VALUES_BYTES_MAX = 1 << 20;

    private LoadGenerator() {}

    /// Called when the measured window opens and closes, on the generator's thread and next to its clock readings: the
    /// moments at which to read the server's resource usage.
    public interface WindowListener {
        /// A listener that does nothing.
        WindowListener NONE = new WindowListener() {
            @Override
            public void opened() {}

            @Override
            public void closed() {}
        };

        void opened() throws IOException;

        void closed() throws IOException;
    }

    /// Writes every key once, in order, to the only server.
    ///
    /// @see #fill(Share, KeySpace, Request, int, int, long)
    public static LoadResult fill(
            InetSocketAddress server, KeySpace keys, Request write, int connections, int pipeline, long seed)
            throws IOException {
        return fill(Share.all(server, keys), keys, write, connections, pipeline, seed);
    }

    /// Writes every key of one server once, in order.
    ///
    /// @param write the request that writes a key
    /// @param connections 1 to 10,000
    /// @param pipeline requests that each connection has in flight, 1 to 1,024
    /// @return a result whose window covers all writes; `operations` is the number of keys without errors
    public static LoadResult fill(Share share, KeySpace keys, Request write, int connections, int pipeline, long seed)
            throws IOException {
        // The window is not used here; the plan checks the other arguments.
        var plan = new LoadPlan(
                List.of(share),
                keys,
                Workload.only(write),
                connections,
                pipeline,
                Duration.ZERO,
                Duration.ofNanos(1),
                seed);
        var written = new AtomicLong();
        try (var loop = new ClosedLoop(plan, (_, _) -> share.keys().applyAsLong(written.getAndIncrement()))) {
            Meter meter = Meter.start();
            loop.start(share.count());
            loop.runOut();
            return meter.stop().result(loop.tally());
        }
    }

    /// Writes every key with `MSET`, for a fill that is not measured. The last request may write some keys again.
    ///
    /// @return a result whose `operations` are the requests without errors
    public static LoadResult fillByMset(InetSocketAddress server, KeySpace keys, int valueBytes, int connections)
            throws IOException {
        int fitting = Math.clamp(MSET_VALUES_BYTES_MAX / Math.max(1, valueBytes), 1, MSET_KEYS_MAX);
        int each = (int) Math.min(fitting, keys.count());
        var firsts = new Share(server, Math.ceilDiv(keys.count(), each), i -> Math.min(i * each, keys.count() - each));
        return fill(firsts, keys, Request.setFollowing(each, valueBytes), connections, 1, 0);
    }

    /// Warms the server up, then measures.
    ///
    /// @param listener called at the ends of the window
    /// @throws IOException if a connection fails or stalls, or the server does not speak RESP
    public static LoadResult run(LoadPlan plan, WindowListener listener) throws IOException {
        try (var loop =
                new ClosedLoop(plan, (share, random) -> share.keys().applyAsLong(random.nextLong(share.count())))) {
            loop.start(Long.MAX_VALUE);
            loop.runUntil(System.nanoTime() + plan.warmUp().toNanos());
            loop.tally().openWindow();
            listener.opened();
            Meter meter = Meter.start();
            loop.runUntil(meter.startNanos() + plan.window().toNanos());
            Meter.Reading window = meter.stop();
            listener.closed();
            long operations = loop.tally().operations();
            loop.stop();
            // Requests still in flight were sent within the window, so their latency counts: otherwise a server that
            // stalls at the end would look better than it is.
            loop.runOut();
            return window.result(loop.tally(), operations);
        }
    }

    /// Clock readings at the start of a window: elapsed time, and CPU time of the calling thread and of its process.
    private record Meter(long startNanos, long threadCpuNanos, Duration processCpu) {
        /// The time on each clock between start and stop.
        record Reading(Duration elapsed, Duration threadCpu, Duration processCpu) {
            LoadResult result(Tally tally) {
                return result(tally, tally.operations());
            }

            LoadResult result(Tally tally, long operations) {
                return new LoadResult(
                        operations, elapsed, tally.latency(), tally.absent(), tally.errors(), threadCpu, processCpu);
            }
        }

        static Meter start() {
            return new Meter(System.nanoTime(), threadCpu(), currentProcessCpu());
        }

        Reading stop() {
            return new Reading(
                    Duration.ofNanos(System.nanoTime() - startNanos),
                    Duration.ofNanos(threadCpu() - threadCpuNanos),
                    currentProcessCpu().minus(processCpu));
        }

        private static long threadCpu() {
            return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        }

        private static Duration currentProcessCpu() {
            return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
        }
    }
}
