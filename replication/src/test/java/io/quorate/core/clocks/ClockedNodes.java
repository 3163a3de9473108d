package io.quorate.core.clocks;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.membership.Membership;
import io.quorate.core.membership.MembershipConfig;
import io.quorate.core.membership.MembershipEnv;
import io.quorate.core.membership.MembershipMessage;
import io.quorate.core.membership.Verdict;
import io.quorate.core.rpc.Timers;
import io.quorate.core.rule.Rules;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Failure detectors and surveys with clocks and links that a test sets. Nodes are numbered from 1.
final class ClockedNodes {
    static final long MILLI = 1_000_000;

    private record Event(long atNanos, long number, Runnable task) {}

    final class Node implements MembershipEnv, Timers {
        final NodeId id;
        final Membership membership;
        final ClockSurvey survey;

        long aheadMicros;
        long driftPpm;

        /// Delay of each message that this node sends, and the most that chance adds to it.
        long delayNanos = MILLI / 10;

        long jitterNanos = MILLI / 10;
        boolean isDown;

        /// Number of the next messages of this node's survey that are lost.
        int lossCount;

        Node(int number) {
            id = new NodeId(number);
            membership = new Membership(id, 1, this, MembershipConfig.DEFAULT, Rules.ALL);
            survey = new ClockSurvey(new ProcessId(id, 1), this, membership, _ -> this::carry);
        }

        @Override
        public long monotonicNanos() {
            return nowNanos + nowNanos * driftPpm / 1_000_000;
        }

        @Override
        public long wallMicros() {
            return trueWallMicros();
        }

        long trueWallMicros() {
            return monotonicNanos() / 1_000 + aheadMicros;
        }

        @Override
        public void schedule(long delayNanos, Runnable task) {
            events.add(new Event(nowNanos + delayNanos, ++lastNumber, task));
        }

        @Override
        public void send(NodeId to, MembershipMessage message) {
            deliver(to, other -> other.membership.receive(id, message));
        }

        @Override
        public void changed(Verdict verdict) {}

        private void carry(ShardId to, Consumer<ByteSink> message) {
            var sink = new ByteSink(16);
            message.accept(sink);
            if (lossCount-- > 0) return;
            deliver(to.node(), other -> other.survey.receive(ShardId.first(id), new ByteSource(sink.toByteArray())));
        }

        private void deliver(NodeId to, Consumer<Node> arrival) {
            Node other = node(to.value());
            if (!isDown && !other.isDown)
                schedule(delayNanos + random.nextLong(jitterNanos), () -> arrival.accept(other));
        }

        private void tick() {
            membership.tick();
            schedule(MembershipConfig.DEFAULT.tickInterval().toNanos(), this::tick);
        }
    }

    final List<Node> all = new ArrayList<>();

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::atNanos).thenComparingLong(Event::number));
    private final SplittableRandom random = new SplittableRandom(1);
    private long nowNanos;
    private long lastNumber;

    ClockedNodes(int count) {
        SortedSet<NodeId> ids = new TreeSet<>();
        for (int i = 1; i <= count; i++) {
            all.add(new Node(i));
            ids.add(new NodeId(i));
        }
        for (Node node : all) {
            node.membership.setMembers(ids);
            node.schedule(random.nextLong(100 * MILLI), node::tick);
        }
    }

    Node node(long number) {
        return all.get((int) number - 1);
    }

    long nowNanos() {
        return nowNanos;
    }

    void run(long millis) {
        long untilNanos = nowNanos + millis * MILLI;
        while (nowNanos < untilNanos) step();
    }

    /// Lets time pass until a node has finished a survey.
    ClockTable ask(int number) {
        List<ClockTable> tables = new ArrayList<>();
        node(number).survey.ask(tables::add);
        long untilNanos = nowNanos + 10_000 * MILLI;
        while (tables.isEmpty() && nowNanos < untilNanos) step();
        return tables.getFirst();
    }

    private void step() {
        Event next = events.remove();
        nowNanos = next.atNanos();
        next.task().run();
    }
}
