package io.quorate.core.census;

import io.quorate.core.identity.ShardId;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.partition.KeyCounts;
import io.quorate.core.shard.replicated.CopyCounts;
import io.quorate.core.store.DatabaseCounts;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/// Counts the keys of all partitions with leaders, for `INFO keyspace`.
///
/// A partition's counts are its leader's. While no leader reports, they are those of this node's copy or, if it has
/// none, the last that were reported.
///
/// All methods are called on the shard's thread.
public final class KeyCensus implements PeerService {
    /// The cluster as this node knows it now.
    public interface Cluster {
        /// The numbers of the partitions with leaders that this shard's number has.
        Collection<Integer> partitions();

        /// The nodes to report to.
        Collection<ShardId> others();

        /// See [CopyCounts#led].
        Optional<CopyCounts.Led> led(int partition);

        /// The counts of this node's copy; empty if it is no replica of the partition, or does not know them yet.
        Optional<KeyCounts> copy(int partition);
    }

    /// Interval at which changed counts are reported.
    private static final long TICK_NANOS = 250_000_000;
    /// Interval at which unchanged counts are reported again, for nodes that have lost a report or restarted.
    private static final long REPEAT_NANOS = 1_000_000_000;
    /// Age up to which a report is preferred to this node's copy: one lost repetition does not matter.
    private static final long FRESH_NANOS = 3 * REPEAT_NANOS;
    /// Smallest size of an entry of a report.
    private static final int ENTRY_BYTES_MIN = 5;

    /// @param number of the report among those of its process; an epoch belongs to one process
    private record Report(long epoch, long number, KeyCounts counts, long receivedNanos) {
        boolean isAfter(Report other) {
            return epoch != other.epoch ? epoch > other.epoch : number > other.number;
        }
    }

    private final ShardEnv env;
    private final Cluster cluster;
    private final PeerChannel carriage;
    /// The newest report of each partition, including this node's own.
    private final Map<Integer, Report> reports = new TreeMap<>();

    private SortedMap<Integer, CopyCounts.Led> sent = new TreeMap<>();
    private long sentNanos;
    private long lastNumber;

    /// @param carry makes the sender of messages to other nodes, given their receiver:
    ///     [io.quorate.core.node.host.Replicas#carry]
    public KeyCensus(ShardEnv env, Cluster cluster, Function<PeerService, PeerChannel> carry) {
        this.env = env;
        this.cluster = cluster;
        carriage = carry.apply(this);
        env.scheduleTick(TICK_NANOS, this::tick);
    }

    /// The counts of the whole cluster: exact for partitions that this node leads, and for the others as a rule at most
    /// a quarter of a second old.
    public KeyCounts total() {
        Collection<Integer> partitions = cluster.partitions();
        countLed(partitions);
        KeyCounts total = KeyCounts.NONE;
        for (int partition : partitions) total = total.plus(countsOf(partition));
        return total;
    }

    private KeyCounts countsOf(int partition) {
        Report report = reports.get(partition);
        if (report == null) return cluster.copy(partition).orElse(KeyCounts.NONE);
        if (env.monotonicNanos() - report.receivedNanos() <= FRESH_NANOS) return report.counts();
        return cluster.copy(partition).orElse(report.counts());
    }

    /// Counts the partitions that this node leads, as a report to itself.
    private SortedMap<Integer, CopyCounts.Led> countLed(Collection<Integer> partitions) {
        SortedMap<Integer, CopyCounts.Led> led = new TreeMap<>();
        for (int partition : partitions) cluster.led(partition).ifPresent(its -> led.put(partition, its));
        long number = ++lastNumber;
        long now = env.monotonicNanos();
        led.forEach((partition, its) -> take(partition, new Report(its.epoch(), number, its.counts(), now)));
        return led;
    }

    private void take(int partition, Report report) {
        reports.merge(partition, report, (known, next) -> next.isAfter(known) ? next : known);
    }

    private void tick() {
        env.scheduleTick(TICK_NANOS, this::tick);
        Collection<Integer> partitions = cluster.partitions();
        SortedMap<Integer, CopyCounts.Led> led = countLed(partitions);
        boolean isRepeating = env.monotonicNanos() - sentNanos >= REPEAT_NANOS;
        if (!isRepeating && led.equals(sent)) return;
        sent = led;
        sentNanos = env.monotonicNanos();
        long number = lastNumber;
        if (!led.isEmpty()) for (ShardId node : cluster.others()) carriage.send(node, sink -> put(sink, number, led));
        reports.keySet().retainAll(new TreeSet<>(partitions));
        // A copy may have to read its counts from the store: it does so before a client needs them.
        partitions.forEach(this::countsOf);
    }

    private static void put(ByteSink sink, long number, SortedMap<Integer, CopyCounts.Led> led) {
        sink.putVarint(number);
        sink.putVarint(led.size());
        led.forEach((partition, its) -> {
            sink.putVarint(partition);
            sink.putVarint(its.epoch());
            sink.putVarint(its.counts().keyCount());
            sink.putVarint(its.counts().expiringCount());
            sink.putSized(its.counts().others().encode());
        });
    }

    @Override
    public MessageKind kind() {
        return MessageKind.KEY_COUNTS;
    }

    @Override
    public void receive(ShardId from, ByteSource message) {
        long number = message.getVarint();
        for (int left = message.getCount(ENTRY_BYTES_MIN); left > 0; left--) {
            int partition = Math.toIntExact(message.getVarint());
            long epoch = message.getVarint();
            var counts =
                    new KeyCounts(message.getVarint(), message.getVarint(), DatabaseCounts.decode(message.getSized()));
            take(partition, new Report(epoch, number, counts, env.monotonicNanos()));
        }
    }
}
