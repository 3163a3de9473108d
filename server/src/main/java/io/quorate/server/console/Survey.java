package io.quorate.server.console;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.PeerCalls;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.rpc.RequestId;
import io.quorate.core.wire.ByteSource;
import io.quorate.server.cluster.ClusterNode;
import io.quorate.server.stats.RequestHistory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;

/// Gathers the [NodeReport]s of all nodes, and keeps the last one of each, and the sum of their histories.
///
/// ```
/// question:  | 1 u8 | request id | last known step varint | wants slow requests u8 |
/// answer:    | 2 u8 | request id | report |
/// ```
///
/// On the shard's thread.
final class Survey implements PeerService {
    /// Stands for a single node.
    static final NodeId ALONE = new NodeId(1);

    private static final int QUESTION = 1;
    private static final int ANSWER = 2;

    /// Longer than the round trip to any region.
    private static final long TIMEOUT_NANOS = 4_000_000_000L;

    /// The last report of a node.
    ///
    /// @param nanos the time of its arrival
    record Heard(NodeReport report, long nanos, HistorySums.LastStep lastStep) {}

    private final ConsoleApi.Parts parts;
    private final PeerChannel channel;
    private final PeerCalls<NodeReport> calls;
    private final Map<NodeId, Heard> heard = new HashMap<>();
    private final HistorySums sums = new HistorySums();

    /// Time until which the slow requests are asked for, too.
    private long slowUntilNanos;

    Survey(ConsoleApi.Parts parts) {
        this.parts = parts;
        channel = parts.cluster()
                .map(cluster -> cluster.node().replicas().carry(this))
                .orElse((_, _) -> {});
        calls = new PeerCalls<>(parts.host().facts().startedMillis(), parts.env(), TIMEOUT_NANOS);
        slowUntilNanos = parts.env().monotonicNanos();
    }

    NodeId self() {
        return parts.cluster().map(ClusterNode::self).orElse(ALONE);
    }

    /// Has the surveys of the next seconds bring the slow requests.
    void wantSlow() {
        slowUntilNanos = parts.env().monotonicNanos() + TimeUnit.SECONDS.toNanos(15);
    }

    /// Asks the nodes that are heard.
    ///
    /// @param then runs when they have answered, or have taken too long
    void ask(Runnable then) {
        long beganMillis = System.currentTimeMillis();
        boolean withSlow = slowUntilNanos - parts.env().monotonicNanos() > 0;
        take(self(), NodeReport.of(parts, lastStepOf(self()).number(), withSlow));
        List<ShardId> others = new ArrayList<>();
        parts.cluster().map(ClusterNode::node).ifPresent(node -> {
            heard.keySet()
                    .removeIf(id ->
                            !id.equals(self()) && !node.metadata().members().isPresent(id));
            node.metadata().members().present().stream()
                    .filter(id -> !id.equals(self()) && node.isAlive(id))
                    .map(ShardId::first)
                    .forEach(others::add);
        });
        calls.call(
                        others,
                        (to, request) -> channel.send(to, sink -> {
                            sink.putByte(QUESTION);
                            request.encode(sink);
                            sink.putVarint(lastStepOf(to.node()).number());
                            sink.putByte(withSlow ? 1 : 0);
                        }))
                .onAnswer((from, report) -> take(from.node(), report))
                .onEnd(_ -> {
                    sums.surveyed(beganMillis);
                    then.run();
                });
    }

    private HistorySums.LastStep lastStepOf(NodeId node) {
        return of(node).map(Heard::lastStep).orElse(HistorySums.LastStep.NONE);
    }

    private void take(NodeId from, NodeReport report) {
        var last = sums.add(lastStepOf(from), report.steps(), report.wallMillis(), System.currentTimeMillis());
        heard.put(from, new Heard(report.withoutSteps(), parts.env().monotonicNanos(), last));
    }

    /// The last report of a node; empty if it has sent none.
    Optional<Heard> of(NodeId node) {
        return Optional.ofNullable(heard.get(node));
    }

    /// The last report of each node.
    Map<NodeId, Heard> all() {
        return Collections.unmodifiableMap(heard);
    }

    long ageMillis(Heard its) {
        return (parts.env().monotonicNanos() - its.nanos()) / 1_000_000;
    }

    /// The sums of the steps that all nodes have closed.
    SortedMap<Long, RequestHistory.Step> history() {
        return sums.closed();
    }

    @Override
    public MessageKind kind() {
        return MessageKind.REPORTS;
    }

    @Override
    public void receive(ShardId from, ByteSource message) {
        int kind = message.getByte();
        RequestId request = RequestId.decode(message);
        if (kind == ANSWER) calls.answered(from, request, NodeReport.decode(message));
        if (kind != QUESTION) return;
        NodeReport report = NodeReport.of(parts, message.getVarint(), message.getByte() == 1);
        channel.send(from, sink -> {
            sink.putByte(ANSWER);
            request.encode(sink);
            report.encode(sink);
        });
    }
}
