package io.quorate.core.runtime;

import io.quorate.core.identity.FeatureLevel;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.node.Node;
import io.quorate.core.node.host.Bandwidth;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.PeerCalls;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.rpc.RequestId;
import io.quorate.core.rpc.Timers;
import io.quorate.core.table.LoadReport;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/// Gathers the [LoadReport]s of all shards.
///
/// ```
/// question:  | 1 u8 | request id | table | mean rate | count | node | free bytes | ... |
/// answer:    | 2 u8 | request id | report |
/// ```
///
/// A question names the nodes with little room on their disks, so that no leader sends them a span. It also has
/// the requests a second that a shard leads on average.
final class LoadSurvey implements PeerService {
    private static final int QUESTION = 1;
    private static final int ANSWER = 2;
    private static final long TIMEOUT_NANOS = 1_000_000_000;

    /// Room, beside that for the largest partition, above which a node is not named.
    private static final long ROOMY_BYTES = 16L << 30;

    /// A move needs room for its rows in the log, in the store, and for a compaction; and this much is left alone.
    private static final int COPIES = 3;

    private static final long RESERVE_BYTES = 16L << 20;

    private final NodeId self;
    private final Node node;
    private final Function<String, LoadReport> own;
    private final Bandwidth bandwidth;
    private final PeerChannel channel;
    private final PeerCalls<LoadReport> calls;

    /// The last known room of the nodes that have little.
    private final Map<NodeId, Long> freeBytes = new TreeMap<>();

    private long meanRate;

    /// @param own makes this node's report, with the hot keys of a table
    LoadSurvey(ProcessId self, Timers timers, Node node, Function<String, LoadReport> own, Bandwidth bandwidth) {
        this.bandwidth = bandwidth;
        this.self = self.node();
        this.node = node;
        this.own = own;
        channel = node.replicas().carry(this);
        calls = new PeerCalls<>(self.start(), timers, TIMEOUT_NANOS);
    }

    /// Asks the nodes that are up and know the question.
    ///
    /// @param then receives the reports by their shards, never from inside the call
    void begin(String table, Consumer<Map<ShardId, LoadReport>> then) {
        List<NodeId> nodes = node.metadata().members().present().stream()
                .filter(other -> other.equals(self)
                        || node.isAlive(other) && node.replicas().level(other) >= FeatureLevel.MOVES)
                .toList();
        List<ShardId> others = node.metadata().shards().of(nodes).stream()
                .filter(other -> !other.equals(node.shard()))
                .toList();
        Map<ShardId, LoadReport> reports = new TreeMap<>();
        calls.call(others, (to, request) -> channel.send(to, sink -> putQuestion(request, table, sink)))
                .onAnswer(reports::put)
                .onEnd(_ -> {
                    reports.put(node.shard(), own.apply(table));
                    long largest = reports.values().stream()
                            .flatMap(report -> report.led().stream())
                            .mapToLong(LoadReport.Led::bytes)
                            .max()
                            .orElse(0);
                    long roomy = ROOMY_BYTES + COPIES * largest;
                    reports.forEach((from, report) -> freeBytes.compute(
                            from.node(), (_, _) -> report.freeBytes() < roomy ? report.freeBytes() : null));
                    meanRate = reports.values().stream()
                                    .flatMap(report -> report.led().stream())
                                    .mapToLong(LoadReport.Led::rate)
                                    .sum()
                            / reports.size();
                    bandwidth.othersLead(meanRate);
                    then.accept(reports);
                });
    }

    /// False if so many more bytes would fill the disk of a node.
    boolean hasRoom(NodeId on, long bytes) {
        return bytes == 0 || freeBytes.getOrDefault(on, Long.MAX_VALUE) - RESERVE_BYTES > COPIES * bytes;
    }

    /// Counts bytes that are on their way to a node, until its next report.
    void expect(NodeId on, long bytes) {
        freeBytes.computeIfPresent(on, (_, free) -> free - bytes);
    }

    private void putQuestion(RequestId request, String table, ByteSink sink) {
        sink.putByte(QUESTION);
        request.encode(sink);
        sink.putText(table);
        sink.putVarint(meanRate);
        sink.putVarint(freeBytes.size());
        freeBytes.forEach((on, bytes) -> {
            on.encode(sink);
            sink.putVarint(bytes);
        });
    }

    @Override
    public MessageKind kind() {
        return MessageKind.LOADS;
    }

    @Override
    public void receive(ShardId from, ByteSource message) {
        int kind = message.getByte();
        RequestId request = RequestId.decode(message);
        if (kind == ANSWER) {
            calls.answered(from, request, LoadReport.decode(message));
            return;
        }
        LoadReport report = own.apply(message.getText());
        // The controller asks all the time, and so knows best.
        if (from.isFirst() && node.controller().filter(from.node()::equals).isPresent()) {
            bandwidth.othersLead(message.getVarint());
            freeBytes.clear();
            for (int left = message.getCount(NodeId.BYTES); left > 0; left--)
                freeBytes.put(NodeId.decode(message), message.getVarint());
        }
        channel.send(from, sink -> {
            sink.putByte(ANSWER);
            request.encode(sink);
            report.encode(sink);
        });
    }
}
