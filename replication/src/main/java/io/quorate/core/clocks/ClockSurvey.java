package io.quorate.core.clocks;

import io.quorate.core.codec.Fields;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.membership.ClockReading;
import io.quorate.core.membership.Membership;
import io.quorate.core.membership.Sight;
import io.quorate.core.membership.Verdict;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.PeerCalls;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.rpc.RequestId;
import io.quorate.core.rpc.Timers;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/// Collects the measurements that all nodes have of each other's clocks.
///
/// A node answers only with measurements that it has made since the question arrived. So a clock that was set before a
/// survey began is never shown as it was before. One survey runs at a time; later requests share the next one.
///
/// ```
/// question: | 1 u8 | start of the asking process | number |
/// answer:   | 2 u8 | start of the asking process | number | count | reading... |
/// reading:  | node | offset signed | error | has drift u8 [| ppm signed | error |] |
/// ```
///
/// All methods are called on the thread of the node's first shard.
public final class ClockSurvey implements PeerService {
    private static final int QUESTION = 1;
    private static final int ANSWER = 2;
    private static final int READING_BYTES_MIN = NodeId.BYTES + 3;

    private static final long LOOK_NANOS = 20_000_000;

    /// Interval at which a question is repeated: it may be lost, and so may its answer.
    private static final long REPEAT_NANOS = 250_000_000;

    /// Longest wait for new measurements. One takes a round trip and a heartbeat interval.
    private static final long MEASURE_NANOS_MAX = 2_000_000_000L;

    /// Longest wait for answers.
    private static final long SURVEY_NANOS_MAX = 2 * MEASURE_NANOS_MAX;

    private record Question(RequestId id, long arrivedNanos) {}

    private final ProcessId self;
    private final Timers env;
    private final Membership membership;
    private final PeerChannel channel;

    /// The newest open question of each node, including this one.
    private final SortedMap<NodeId, Question> questions = new TreeMap<>();

    private final List<Consumer<ClockTable>> nextAskers = new ArrayList<>();
    private final PeerCalls<SortedMap<NodeId, ClockReading>> calls;
    private boolean isSurveying;
    private boolean isLookScheduled;

    /// @param carry makes the sender of messages to other nodes, given their receiver:
    ///     [io.quorate.core.node.host.Replicas#carry]
    public ClockSurvey(ProcessId self, Timers env, Membership membership, Function<PeerService, PeerChannel> carry) {
        this.self = self;
        this.env = env;
        this.membership = membership;
        channel = carry.apply(this);
        calls = new PeerCalls<>(self.start(), env, SURVEY_NANOS_MAX, REPEAT_NANOS);
    }

    /// Asks all nodes. This takes one or two heartbeat intervals, and some seconds if a node that is heard is slow.
    ///
    /// @param then receives the result once, never inside the call
    public void ask(Consumer<ClockTable> then) {
        nextAskers.add(then);
        lookSoon();
    }

    /// This node's newest measurement of another node that it hears; empty if there is none.
    public Optional<ClockReading> reading(NodeId node) {
        return membership.clockReading(node);
    }

    @Override
    public MessageKind kind() {
        return MessageKind.CLOCKS;
    }

    @Override
    public void receive(ShardId from, ByteSource message) {
        switch (message.getByte()) {
            case QUESTION -> onQuestion(from.node(), RequestId.decode(message));
            case ANSWER ->
                calls.answered(
                        from,
                        RequestId.decode(message),
                        Fields.map(message, READING_BYTES_MIN, NodeId::decode, ClockSurvey::reading));
            default -> {} // sent by a newer version
        }
    }

    private void onQuestion(NodeId from, RequestId id) {
        Question open = questions.get(from);
        if (open != null && !id.isAfter(open.id())) return;
        questions.put(from, new Question(id, env.monotonicNanos()));
        lookSoon();
    }

    private void lookSoon() {
        if (isLookScheduled) return;
        isLookScheduled = true;
        env.schedule(LOOK_NANOS, this::look);
    }

    private void look() {
        isLookScheduled = false;
        long now = env.monotonicNanos();
        new TreeMap<>(questions).forEach((asker, question) -> {
            if (isMeasured(question) || now - question.arrivedNanos() >= MEASURE_NANOS_MAX) answer(asker, question);
        });
        calls.endIf(call -> call.silent().stream().map(ShardId::node).noneMatch(this::mayAnswer));
        if (!isSurveying && !nextAskers.isEmpty()) begin(now);
        if (isSurveying || !questions.isEmpty()) lookSoon();
    }

    // ---- Asking ----

    private void begin(long nowNanos) {
        List<Consumer<ClockTable>> askers = List.copyOf(nextAskers);
        nextAskers.clear();
        isSurveying = true;
        SortedMap<NodeId, SortedMap<NodeId, ClockReading>> answers = new TreeMap<>();
        calls.call(nodes().stream().map(ShardId::first).toList(), this::sendQuestion)
                .onAnswer((from, readings) -> answers.put(from.node(), readings))
                .onEnd(_ -> {
                    isSurveying = false;
                    answers.computeIfAbsent(
                            self.node(), _ -> readingsAfter(nowNanos)); // this process may have been paused
                    ClockTable table = tableOf(answers);
                    askers.forEach(asker -> asker.accept(table));
                });
    }

    private void sendQuestion(ShardId to, RequestId id) {
        if (to.node().equals(self.node())) onQuestion(self.node(), id);
        else if (mayAnswer(to.node())) channel.send(to, sink -> putHead(sink, QUESTION, id));
    }

    private ClockTable tableOf(SortedMap<NodeId, SortedMap<NodeId, ClockReading>> answers) {
        SortedSet<NodeId> nodes = nodes();
        // Nodes may differ about the members for a moment.
        answers.keySet().retainAll(nodes);
        answers.values().forEach(readings -> readings.keySet().retainAll(nodes));
        return new ClockTable(
                nodes, new TreeSet<>(nodes.stream().filter(membership::isSpare).toList()), answers);
    }

    private SortedSet<NodeId> nodes() {
        SortedSet<NodeId> nodes = new TreeSet<>(List.of(self.node()));
        for (Verdict verdict : membership.verdicts()) nodes.add(verdict.node());
        return nodes;
    }

    private boolean mayAnswer(NodeId node) {
        return node.equals(self.node()) || isAlive(node);
    }

    private boolean isAlive(NodeId other) {
        return membership.verdict(other).filter(Verdict::isAlive).isPresent();
    }

    // ---- Answering ----

    private boolean isMeasured(Question question) {
        return membership.verdicts().stream()
                .filter(verdict -> verdict.sight() == Sight.HEARD)
                .allMatch(verdict -> membership.isClockReadAfter(verdict.node(), question.arrivedNanos()));
    }

    private SortedMap<NodeId, ClockReading> readingsAfter(long nanos) {
        SortedMap<NodeId, ClockReading> readings = new TreeMap<>();
        for (Verdict verdict : membership.verdicts()) {
            NodeId node = verdict.node();
            if (!membership.isClockReadAfter(node, nanos)) continue;
            reading(node).ifPresent(reading -> readings.put(node, reading));
        }
        return readings;
    }

    private void answer(NodeId asker, Question question) {
        questions.remove(asker);
        SortedMap<NodeId, ClockReading> readings = readingsAfter(question.arrivedNanos());
        if (asker.equals(self.node())) {
            calls.answered(ShardId.first(asker), question.id(), readings);
            return;
        }
        channel.send(ShardId.first(asker), sink -> {
            putHead(sink, ANSWER, question.id());
            sink.putVarint(readings.size());
            readings.forEach((node, reading) -> put(sink, node, reading));
        });
    }

    // ---- Encoding ----

    private static void putHead(ByteSink sink, int kind, RequestId id) {
        sink.putByte(kind);
        id.encode(sink);
    }

    private static void put(ByteSink sink, NodeId node, ClockReading reading) {
        node.encode(sink);
        sink.putSignedVarint(reading.offsetMicros());
        sink.putVarint(reading.errorMicros());
        sink.putByte(reading.drift().isPresent() ? 1 : 0);
        reading.drift().ifPresent(drift -> {
            sink.putSignedVarint(drift.ppm());
            sink.putVarint(drift.errorPpm());
        });
    }

    private static ClockReading reading(ByteSource source) {
        long offsetMicros = source.getSignedVarint();
        long errorMicros = source.getVarint();
        Optional<ClockReading.Drift> drift =
                Fields.optional(source, from -> new ClockReading.Drift(from.getSignedVarint(), from.getVarint()));
        return new ClockReading(offsetMicros, errorMicros, drift);
    }
}
