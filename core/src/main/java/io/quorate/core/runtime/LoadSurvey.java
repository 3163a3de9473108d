package io.quorate.core.runtime;

import io.quorate.core.codec.Fields;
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
import io.quorate.core.table.UseReport;
import io.quorate.core.table.WatchedPrefix;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// Gathers the [LoadReport]s of all shards.
///
/// ```
/// question:  | 1 u8 | request id | table | mean rate | count | node | free bytes | ... | alarms | watched prefixes |
/// answer:    | 2 u8 | request id | report | alarms | uses |
/// ```
///
/// A question names the nodes with little room on their disks, so that no leader sends them a span. It also has
/// the requests a second that a shard leads on average. The [MoveAlarms] of all shards reach every node in the same
/// way. Only the rounds of the controller have prefixes and a [UseReport].
final class LoadSurvey implements PeerService {
    private static final int QUESTION = 1;
    private static final int ANSWER = 2;
    private static final long TIMEOUT_NANOS = 1_000_000_000;

    /// Room, beside that for the largest partition, above which a node is not named.
    private static final long ROOMY_BYTES = 16L << 30;

    /// A move needs room for its rows in the log, in the store, and for a compaction; and this much is left alone.
    private static final int COPIES = 3;

    private static final long RESERVE_BYTES = 16L << 20;

    /// Most alarms that are passed on: many have one cause.
    private static final int ALARMS_MAX = 8;

    private record Answer(LoadReport report, List<String> alarms, UseReport uses) {}

    private final NodeId self;
    private final Supplier<List<String>> ownAlarms;
    private final Node node;
    private final Function<String, LoadReport> own;
    private final ShardUses ownUses;
    private final Bandwidth bandwidth;
    private final PeerChannel channel;
    private final PeerCalls<Answer> calls;

    /// The last known room of the nodes that have little.
    private final Map<NodeId, Long> freeBytes = new TreeMap<>();

    private long meanRate;
    private List<String> alarms = List.of();

    /// @param own makes this node's report, with the hot keys of a table
    LoadSurvey(
            ProcessId self,
            Timers timers,
            Node node,
            Function<String, LoadReport> own,
            Supplier<List<String>> ownAlarms,
            ShardUses ownUses,
            Bandwidth bandwidth) {
        this.ownUses = ownUses;
        this.ownAlarms = ownAlarms;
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
        begin(table, Optional.empty(), (reports, _) -> then.accept(reports));
    }

    /// As above, for a round of the controller.
    ///
    /// @param watched empty if the shards are to keep their samples of requests
    void begin(
            String table,
            Optional<List<WatchedPrefix>> watched,
            BiConsumer<Map<ShardId, LoadReport>, Map<ShardId, UseReport>> then) {
        List<NodeId> nodes = node.metadata().members().present().stream()
                .filter(other -> other.equals(self) || node.isAlive(other))
                .toList();
        List<ShardId> others = node.metadata().shards().of(nodes).stream()
                .filter(other -> !other.equals(node.shard()))
                .toList();
        Map<ShardId, LoadReport> reports = new TreeMap<>();
        Map<ShardId, UseReport> uses = new TreeMap<>();
        watched.ifPresent(its -> uses.put(node.shard(), usesOf(its)));
        Set<String> raised = new TreeSet<>(ownAlarms.get());
        calls.call(others, (to, request) -> channel.send(to, sink -> putQuestion(request, table, watched, sink)))
                .onAnswer((from, answer) -> {
                    reports.put(from, answer.report());
                    uses.put(from, answer.uses());
                    raised.addAll(answer.alarms());
                })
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
                    alarms = raised.stream().limit(ALARMS_MAX).toList();
                    then.accept(reports, uses);
                });
    }

    private UseReport usesOf(List<WatchedPrefix> watched) {
        UseReport uses = ownUses.report(watched);
        bandwidth.measured(uses.work());
        return uses;
    }

    /// The last known alarms of all shards of the cluster.
    List<String> alarms() {
        return alarms;
    }

    /// False if so many more bytes would fill the disk of a node.
    boolean hasRoom(NodeId on, long bytes) {
        return bytes == 0 || freeBytes.getOrDefault(on, Long.MAX_VALUE) - RESERVE_BYTES > COPIES * bytes;
    }

    /// Counts bytes that are on their way to a node, until its next report.
    void expect(NodeId on, long bytes) {
        freeBytes.computeIfPresent(on, (_, free) -> free - bytes);
    }

    private void putQuestion(RequestId request, String table, Optional<List<WatchedPrefix>> watched, ByteSink sink) {
        sink.putByte(QUESTION);
        request.encode(sink);
        sink.putText(table);
        sink.putVarint(meanRate);
        Fields.put(sink, freeBytes, NodeId::encode, (bytes, to) -> to.putVarint(bytes));
        putAlarms(alarms, sink);
        watched.ifPresent(its -> Fields.put(sink, its, WatchedPrefix::encode));
    }

    private static void putAlarms(List<String> all, ByteSink sink) {
        sink.putVarint(Math.min(all.size(), ALARMS_MAX));
        all.stream().limit(ALARMS_MAX).forEach(sink::putText);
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
            calls.answered(from, request, getAnswer(message));
            return;
        }
        LoadReport report = own.apply(message.getText());
        // The controller asks all the time, and so knows best.
        boolean isController =
                from.isFirst() && node.controller().filter(from.node()::equals).isPresent();
        if (isController) {
            bandwidth.othersLead(message.getVarint());
            freeBytes.clear();
            freeBytes.putAll(Fields.map(message, NodeId.BYTES, NodeId::decode, ByteSource::getVarint));
            alarms = Fields.list(message, 1, ByteSource::getText);
        }
        UseReport uses = isController && message.remaining() > 0
                ? usesOf(Fields.list(message, Integer.BYTES, WatchedPrefix::decode))
                : null;
        channel.send(from, sink -> {
            sink.putByte(ANSWER);
            request.encode(sink);
            report.encode(sink);
            putAlarms(ownAlarms.get(), sink);
            boolean hasSerialReads = report.hot().serial().keys() > 0;
            if (uses != null || hasSerialReads)
                Objects.requireNonNullElse(uses, UseReport.NONE).encode(sink);
            if (hasSerialReads) report.hot().serial().encode(sink);
        });
    }

    private static Answer getAnswer(ByteSource message) {
        LoadReport report = LoadReport.decode(message);
        List<String> raised = Fields.list(message, 1, ByteSource::getText);
        UseReport uses = message.remaining() > 0 ? UseReport.decode(message) : UseReport.NONE;
        if (message.remaining() > 0) report = report.with(LoadReport.SerialReads.decode(message));
        return new Answer(report, raised, uses);
    }
}
