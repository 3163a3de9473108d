package io.quorate.core.node;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.log.Reign;
import io.quorate.core.node.host.HostedReplica;
import io.quorate.core.node.host.Replicas;
import io.quorate.core.node.transport.ControlMessage;
import io.quorate.core.node.transport.NodeEnv;
import io.quorate.core.rpc.PeerCalls;
import io.quorate.core.rpc.RequestId;
import io.quorate.core.wire.Digests;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/// Tells the replicas on this node how old their state can be at most, see [io.quorate.core.log.Freshness].
///
/// Once a second, a node asks each leader of a partition that it has a copy of, itself included, where the logs end.
/// The leader answers after a round of confirmations that began after the question: it proves that no other node led
/// then, so every write acknowledged before the question is within these ends. One small exchange serves all partitions
/// between two nodes. If nothing has changed, a checksum stands for all ends.
final class Marks {
    /// Interval between questions. The reported age of a state is too high by up to about this much.
    private static final long INTERVAL_NANOS = 1_000_000_000;
    /// Time after which an answer is no longer expected, and a new question is sent.
    private static final long PATIENCE_NANOS = 5_000_000_000L;

    /// End of a log when the question arrived, and the round that confirms that its leader led then.
    private record End(Reign reign, long offset, long round) {}

    /// A question of another node that is not answered yet.
    private record Waiting(ControlMessage.MarksAsked question, SortedMap<Integer, End> ends, long sinceNanos) {}

    private final NodeEnv env;
    private final Replicas replicas;
    private final BiConsumer<ShardId, ControlMessage> messenger;
    private final Map<ShardId, Waiting> waiting = new TreeMap<>();
    private final PeerCalls<ControlMessage.MarksTold> calls;
    private long askedNanos;

    Marks(ProcessId self, NodeEnv env, Replicas replicas, BiConsumer<ShardId, ControlMessage> messenger) {
        this.env = env;
        this.replicas = replicas;
        this.messenger = messenger;
        calls = new PeerCalls<>(self.start(), env, PATIENCE_NANOS);
        askedNanos = env.monotonicNanos() - INTERVAL_NANOS;
    }

    // ---- Asking ----

    /// Asks the leaders, if it is time.
    void tick() {
        long now = env.monotonicNanos();
        if (now - askedNanos < INTERVAL_NANOS) return;
        askedNanos = now;
        SortedMap<ShardId, SortedMap<Integer, Long>> byLeader = new TreeMap<>();
        replicas.forEachReplica((partition, number) -> {
            partition
                    .replica()
                    .leader()
                    .ifPresent(
                            leader -> byLeader.computeIfAbsent(replicas.shard().on(leader), _ -> new TreeMap<>())
                                    .put(number, partition.appliedOffset()));
        });
        calls.endIf(call -> !byLeader.keySet().containsAll(call.silent()));
        byLeader.forEach((leader, ends) -> {
            if (calls.awaits(leader)) return;
            calls.call(
                            List.of(leader),
                            (_, id) -> messenger.accept(
                                    leader, new ControlMessage.MarksAsked(id.start(), id.number(), sum(ends))))
                    .onAnswer((_, told) -> mark(told.isAsAsked() ? ends : told.ends(), now));
        });
    }

    /// Asks at the next tick, even if it is not time yet. A question that may still be answered is not repeated.
    void hurry() {
        askedNanos = env.monotonicNanos() - INTERVAL_NANOS;
        calls.endIf(call -> call.waitedNanos()
                > 2 * INTERVAL_NANOS + 3 * replicas.distances().farthestNanos());
    }

    void told(ShardId from, ControlMessage.MarksTold told) {
        calls.answered(from, new RequestId(told.start(), told.number()), told);
    }

    private void mark(SortedMap<Integer, Long> ends, long asOfNanos) {
        ends.forEach((number, end) -> {
            HostedReplica partition = replicas.replica(number);
            if (partition != null) partition.marked(end, asOfNanos);
        });
    }

    /// Checksum of the ends of several logs. Different ends have the same checksum with a probability of 1 in 2^64.
    private static long sum(SortedMap<Integer, Long> ends) {
        long sum = ends.size();
        for (Map.Entry<Integer, Long> end : ends.entrySet()) {
            sum = Digests.mixed(sum * 31 + end.getKey());
            sum = Digests.mixed(sum * 31 + end.getValue());
        }
        return sum;
    }

    // ---- Answering ----

    void asked(ShardId from, ControlMessage.MarksAsked question) {
        SortedMap<Integer, End> ends = new TreeMap<>();
        replicas.forEachReplica((partition, number) -> {
            Reign reign = partition.replica().reign();
            if (reign == null || !reign.isServing() || !isOver(reign, from.node())) return;
            long end = partition.replica().log().end().offset();
            ends.put(number, new End(reign, end, reign.roundForRead()));
        });
        if (!ends.isEmpty()) waiting.put(from, new Waiting(question, ends, env.monotonicNanos()));
        replicas.endTurnSoon();
    }

    private static boolean isOver(Reign reign, NodeId node) {
        return reign.assignment().replicas().contains(node)
                || reign.assignment().learners().contains(node);
    }

    /// Answers the questions whose rounds are complete.
    void turnEnded() {
        if (waiting.isEmpty()) return;
        new TreeMap<>(waiting).forEach(this::answer);
    }

    @SuppressWarnings("ReferenceEquality") // a new reign is another object
    private void answer(ShardId node, Waiting its) {
        List<Integer> over = new ArrayList<>();
        its.ends().forEach((number, end) -> {
            HostedReplica partition = replicas.replica(number);
            if (partition == null || partition.replica().reign() != end.reign()) over.add(number);
        });
        its.ends().keySet().removeAll(over);
        Predicate<End> isOpen = end -> end.reign().confirmedRound() < end.round();
        boolean isLate = env.monotonicNanos() - its.sinceNanos()
                >= INTERVAL_NANOS + 2 * replicas.distances().farthestNanos();
        if (!isLate && its.ends().values().stream().anyMatch(isOpen)) return;
        its.ends().values().removeIf(isOpen); // without a majority there, the other partitions need not wait
        waiting.remove(node);
        SortedMap<Integer, Long> ends = new TreeMap<>();
        its.ends().forEach((number, end) -> ends.put(number, end.offset()));
        boolean isAsAsked = sum(ends) == its.question().sum();
        messenger.accept(
                node,
                new ControlMessage.MarksTold(
                        its.question().start(),
                        its.question().number(),
                        isAsAsked,
                        isAsAsked ? Collections.emptySortedMap() : ends));
    }
}
