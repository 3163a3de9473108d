package io.quorate.bench.load;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/// Sends load to a RESP server from the caller's thread: [#fill] writes every key once, [#run] measures a load.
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
        WindowListener NONE = new WindowListener() {};

        default void opened() throws IOException {}

        default void closed() throws IOException {}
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
        try (var loop =
                new ClosedLoop(new LoadPlan(List.of(share), keys, List.of(write), connections, pipeline, seed))) {
            Clocks began = Clocks.now();
            loop.runInOrder(0, share.count());
            return began.elapsed().result(loop.tally(), loop.tally().operations());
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
    /// @param warmUp load before the window, not measured; zero or more
    /// @param window length of the measurement; more than zero
    /// @param listener called at the ends of the window
    /// @throws IOException if a connection fails or stalls, or the server does not speak RESP
    public static LoadResult run(LoadPlan plan, Duration warmUp, Duration window, WindowListener listener)
            throws IOException {
        if (warmUp.isNegative()) throw new IllegalArgumentException("warm-up: " + warmUp + " (must not be negative)");
        if (!window.isPositive()) throw new IllegalArgumentException("window: " + window + " (must be positive)");
        try (var loop = new ClosedLoop(plan)) {
            loop.start(Long.MAX_VALUE);
            loop.runUntil(System.nanoTime() + warmUp.toNanos());

            loop.tally().openWindow();
            listener.opened();
            Clocks opened = Clocks.now();
            loop.runUntil(opened.wall.plus(window).toNanos());
            Clocks measured = opened.elapsed();
            listener.closed();
            long operations = loop.tally().operations();
            loop.stop();
            // Requests still in flight were sent within the window, so their latency counts: otherwise a server that
            // stalls at the end would look better than it is.
            loop.runOut();
            return measured.result(loop.tally(), operations);
        }
    }

    /// The wall clock, and the CPU time of the calling thread and of its process.
    private record Clocks(Duration wall, Duration threadCpu, Duration processCpu) {
        static Clocks now() {
            return new Clocks(
                    Duration.ofNanos(System.nanoTime()),
                    Duration.ofNanos(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime()),
                    ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO));
        }

        /// The time on each clock since these readings.
        Clocks elapsed() {
            Clocks now = now();
            return new Clocks(now.wall.minus(wall), now.threadCpu.minus(threadCpu), now.processCpu.minus(processCpu));
        }

        LoadResult result(Tally tally, long operations) {
            return new LoadResult(
                    operations, wall, tally.latency(), tally.absent(), tally.errors(), threadCpu, processCpu);
        }
    }
}
