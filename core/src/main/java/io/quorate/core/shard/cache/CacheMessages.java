package io.quorate.core.shard.cache;

import io.quorate.core.identity.ShardId;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/// What shards tell each other about tables with a bound. An eventual read never reaches the leader, so the node of
/// its client reports it.
///
/// ```
/// sizes:   | 1 u8 | table | (partition u32 | epoch | bytes | may evict u8) ... |
/// uses:    | 2 u8 | table | partition u32 | spot u64 ... |
/// summary: | 3 u8 | table | growth | epoch u32 | uses | keys | count | coldness u64 ... |
/// reports: | 4 u8 | table | (partition u32 | report) ... |
/// ```
///
/// Reports take the place of sizes once all nodes run a program that reads them.
final class CacheMessages implements PeerService {
    private static final int SIZES = 1;
    private static final int USES = 2;
    private static final int SUMMARY = 3;
    private static final int REPORTS = 4;

    /// Interval at which unchanged sizes are reported again.
    private static final long REPEAT_NANOS = 1_000_000_000;

    /// Most uses that are reported in a tick. Later ones are dropped.
    private static final int USES_MAX = 16_384;

    private final Map<String, Budget> budgets;
    private final Caches.Cluster cluster;
    private final PeerChannel channel;

    /// The uses that are not sent yet, by table and partition.
    private final SortedMap<String, SortedMap<Integer, ByteSink>> uses = new TreeMap<>();

    private final Map<String, SortedMap<Integer, Report>> sent = new TreeMap<>();
    private final Map<String, Summary> sentSummaries = new TreeMap<>();
    private int useCount;
    private long repeatedNanos;

    CacheMessages(Map<String, Budget> budgets, Caches.Cluster cluster, Function<PeerService, PeerChannel> carry) {
        this.budgets = budgets;
        this.cluster = cluster;
        channel = carry.apply(this);
    }

    void use(String table, int partition, long spot) {
        if (useCount++ >= USES_MAX) return;
        uses.computeIfAbsent(table, _ -> new TreeMap<>())
                .computeIfAbsent(partition, _ -> new ByteSink(64))
                .putLong(spot);
    }

    void send(long nowNanos) {
        uses.forEach((table, all) -> all.forEach((partition, spots) -> cluster.leaderOf()
                .apply(partition)
                .ifPresent(leader -> channel.send(leader, sink -> {
                    sink.putByte(USES);
                    sink.putText(table);
                    sink.putInt(partition);
                    sink.putBytes(spots.array(), 0, spots.size());
                }))));
        uses.clear();
        useCount = 0;
        if (nowNanos - repeatedNanos >= REPEAT_NANOS) {
            repeatedNanos = nowNanos;
            sent.clear();
            sentSummaries.clear();
        }
        budgets.forEach(this::sendSizes);
        budgets.forEach(this::sendSummary);
    }

    private void sendSummary(String table, Budget budget) {
        Summary own = budget.summary();
        if (own.equals(Objects.requireNonNullElse(sentSummaries.put(table, own), Summary.NONE))) return;
        for (ShardId other : cluster.others().get()) {
            channel.send(other, sink -> {
                sink.putByte(SUMMARY);
                sink.putText(table);
                own.encode(sink);
            });
        }
    }

    private void sendSizes(String table, Budget budget) {
        SortedMap<Integer, Report> own = budget.ownReports();
        if (own.isEmpty() || own.equals(sent.put(table, own)) && !budget.isNew()) return;
        boolean areRead = cluster.runsCurrent().getAsBoolean();
        boolean evicts = budget.table().capacity().evicts();
        for (ShardId other : cluster.others().get()) {
            channel.send(other, sink -> {
                sink.putByte(areRead ? REPORTS : SIZES);
                sink.putText(table);
                own.forEach((partition, report) -> {
                    sink.putInt(partition);
                    if (areRead) {
                        report.encode(sink);
                    } else {
                        sink.putVarint(report.epoch());
                        sink.putVarint(evicts ? report.foundBytes() : report.bytes());
                        sink.putByte(report.mayEvict() ? 1 : 0);
                    }
                });
            });
        }
    }

    @Override
    public MessageKind kind() {
        return MessageKind.CAPACITY;
    }

    @Override
    public void receive(ShardId from, ByteSource message) {
        int kind = message.getByte();
        Budget budget = budgets.get(message.getText());
        if (budget == null) return;
        if (kind == SUMMARY) budget.others.hear(from, Summary.decode(message));
        Share share = kind == USES ? budget.shares.get(message.getInt()) : null;
        while (share != null && message.remaining() > 0) share.use(message.getLong());
        while (kind == SIZES && message.remaining() > 0) {
            budget.hear(
                    message.getInt(),
                    Report.of(message.getVarint(), Report.NO_VERSION, message.getVarint(), message.getByte() == 1));
        }
        while (kind == REPORTS && message.remaining() > 0) budget.hear(message.getInt(), Report.decode(message));
    }
}
