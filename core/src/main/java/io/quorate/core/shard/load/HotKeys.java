package io.quorate.core.shard.load;

import io.quorate.core.command.Refusal;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.rpc.Timers;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.request.Invocation;
import io.quorate.core.shard.request.Request;
import io.quorate.core.table.LoadReport;
import io.quorate.core.table.LoadReport.SerialReads;
import io.quorate.core.table.TableName;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Finds the keys that this node's clients use most, and their [RoundTrips], in the last half to whole minute.
///
/// Up to a few thousand keys a second, all requests are counted. Above that, a random share stands for the others,
/// so the cost does not grow with the load.
public final class HotKeys {
    /// A sketch of the most frequent items of a stream.
    public interface Sketch {
        void add(String item, long weight);

        /// The frequent items, each with a weight that it has at least.
        Map<String, Long> frequent();
    }

    private static final long WINDOW_NANOS = 30_000_000_000L;

    /// Time between two counted keys at which the share changes.
    private static final long DENSE_NANOS = 200_000;

    private static final int STRIDE_MAX = 256;

    /// Keys that are counted between two looks at the clock.
    private static final int BATCH = 32;

    /// Longer keys are counted by their beginnings.
    private static final int KEY_BYTES_MAX = 512;

    /// Most keys of a table in a report.
    private static final int REPORTED_MAX = 64;

    /// The counts of one window.
    private record Window(Sketch keys, Map<String, LoadReport.Use> tables, Map<String, Serial> serial) {}

    /// The serial reads of one table in a window.
    private static final class Serial {
        /// Bounds the memory if clients connect for each run.
        static final int CONNECTIONS_MAX = 1_000;

        final Set<Long> connections = new TreeSet<>();
        SerialReads reads = SerialReads.NONE;
    }

    private final Timers timers;
    private final Partitions partitions;
    private final RoundTrips roundTrips;
    private final SplittableRandom random = new SplittableRandom(0);

    /// The newest first; none until there is a sketch.
    private final ArrayDeque<Window> windows = new ArrayDeque<>();

    private @Nullable Supplier<Sketch> sketches;
    private long windowNanos;
    private long batchNanos;
    private int batchCount;
    private int stride = 1;

    /// Requests to pass over before the next one is counted.
    private int skipCount;

    public HotKeys(Timers timers, Partitions partitions) {
        this.timers = timers;
        this.partitions = partitions;
        roundTrips = new RoundTrips(timers, this::countSerial);
    }

    /// Begins to count.
    ///
    /// @param maker makes an empty sketch
    public void sketchWith(Supplier<Sketch> maker) {
        sketches = maker;
        windows.addFirst(new Window(maker.get(), new TreeMap<>(), new TreeMap<>()));
        windowNanos = timers.monotonicNanos();
    }

    /// Takes note of a routed request.
    public void count(Request request) {
        if (request.connection().isNode() || windows.isEmpty()) return;
        roundTrips.count(request);
        if (skipCount-- > 0) return;
        skipCount = random.nextInt(2 * stride - 1);
        rotate();
        for (Invocation part : MultiState.partsOf(request)) {
            List<byte[]> keys = part.command().keysOf(part.arguments());
            for (int i = 0; i < Math.min(keys.size(), BATCH); i++) count(keys.get(i), part);
            batchCount += Math.clamp(keys.size(), 1, BATCH);
        }
        if (batchCount >= BATCH) adaptStride();
    }

    private void count(byte[] key, Invocation part) {
        boolean isWrite = part.command().mayWrite();
        Window window = windows.getFirst();
        window.tables()
                .merge(
                        tableOf(key),
                        new LoadReport.Use(isWrite ? 0 : stride, isWrite ? stride : 0),
                        LoadReport.Use::plus);
        String name = KeySpan.bound(key.length > KEY_BYTES_MAX ? Arrays.copyOf(key, KEY_BYTES_MAX) : key);
        window.keys().add((isWrite ? "w" : "r") + (char) part.options().database() + name, stride);
    }

    private void countSerial(byte[] key, long connection, SerialReads reads) {
        Serial its = windows.getFirst().serial().computeIfAbsent(tableOf(key), _ -> new Serial());
        its.reads = its.reads.plus(reads);
        if (its.connections.size() < Serial.CONNECTIONS_MAX) its.connections.add(connection);
    }

    private SerialReads serialReadsOf(String table) {
        Set<Long> connections = new TreeSet<>();
        SerialReads sum = SerialReads.NONE;
        for (Window window : windows) {
            Serial its = window.serial().get(table);
            if (its == null) continue;
            connections.addAll(its.connections);
            sum = sum.plus(its.reads);
        }
        return sum.plus(new SerialReads(connections.size(), 0, 0, 0));
    }

    private String tableOf(byte[] key) {
        try {
            return partitions.tableOf(key).name();
        } catch (Refusal _) {
            return TableName.DEFAULT; // a table comes or goes
        }
    }

    private void adaptStride() {
        long now = timers.monotonicNanos();
        long nanos = Math.max(1, (now - batchNanos) / batchCount);
        stride = Math.clamp(Math.min(2L * stride, stride * DENSE_NANOS / nanos), 1, STRIDE_MAX);
        batchNanos = now;
        batchCount = 0;
    }

    private void rotate() {
        long age = timers.monotonicNanos() - windowNanos;
        if (age < WINDOW_NANOS || sketches == null) return;
        if (age >= 2 * WINDOW_NANOS) windows.clear();
        if (windows.size() > 1) windows.removeLast();
        sketchWith(sketches);
        stride = 1;
    }

    /// The counts of one table, or of all if the name is empty.
    public LoadReport.Hot report(String table) {
        rotate();
        var sum = new LoadReport.Hot(LoadReport.Use.NONE, new TreeMap<>(), serialReadsOf(table));
        for (Window window : windows) {
            SortedMap<String, LoadReport.Use> keys = new TreeMap<>();
            window.keys().frequent().forEach((item, weight) -> {
                if (!table.isEmpty() && !table.equals(tableOf(KeySpan.bytes(item.substring(2))))) return;
                boolean isWrite = item.charAt(0) == 'w';
                keys.merge(
                        item.substring(1),
                        new LoadReport.Use(isWrite ? 0 : weight, isWrite ? weight : 0),
                        LoadReport.Use::plus);
            });
            LoadReport.Use all = window.tables().entrySet().stream()
                    .filter(each -> table.isEmpty() || table.equals(each.getKey()))
                    .map(Map.Entry::getValue)
                    .reduce(LoadReport.Use.NONE, LoadReport.Use::plus);
            sum = sum.plus(new LoadReport.Hot(all, keys));
        }
        return sum.first(REPORTED_MAX);
    }
}
