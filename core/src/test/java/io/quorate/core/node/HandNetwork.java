package io.quorate.core.node;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.shard.env.Event;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/// A test network with one passenger on each node. Its clock stands still until the test advances it.
public final class HandNetwork implements ShardEnv {
    private record Task(long dueNanos, long number, Runnable work) {}

    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::dueNanos).thenComparingLong(Task::number));
    private final Map<NodeId, PeerService> passengers = new TreeMap<>();
    private final Set<NodeId> isolated = new TreeSet<>();
    private long nowNanos;
    private long aheadMillis;
    private long taskCount;
    private long delayNanos = 1_000;
    private int copies = 1;

    /// Takes a node's passenger, in place of that of its earlier process, which then sends nothing.
    @SuppressWarnings("ReferenceEquality") // a passenger is its process
    public Function<PeerService, PeerChannel> at(NodeId self) {
        return passenger -> {
            passengers.put(self, passenger);
            return (to, message) -> {
                if (!to.isFirst()) throw new AssertionError("no shard " + to);
                NodeId node = to.node();
                if (passengers.get(self) != passenger || isolated.contains(self) || isolated.contains(node)) return;
                var sink = new ByteSink(64);
                message.accept(sink);
                for (int i = 0; i < copies; i++) schedule(delayNanos, () -> deliver(self, node, sink.toByteArray()));
            };
        };
    }

    private void deliver(NodeId from, NodeId to, byte[] message) {
        PeerService receiver = passengers.get(to);
        if (receiver != null) receiver.receive(ShardId.first(from), new ByteSource(message));
    }

    /// All nodes but one.
    public List<ShardId> others(NodeId self) {
        return passengers.keySet().stream()
                .filter(node -> !node.equals(self))
                .map(ShardId::first)
                .toList();
    }

    /// Loses all messages from and to a node.
    public void isolate(NodeId node) {
        isolated.add(node);
    }

    public void heal() {
        isolated.clear();
    }

    /// Sets the time that messages take from now on.
    public void delay(Duration time) {
        delayNanos = time.toNanos();
    }

    /// Delivers each message twice from now on.
    public void repeat() {
        copies = 2;
    }

    /// Advances the clock, and runs the tasks that become due.
    public void run(Duration time) {
        long end = nowNanos + time.toNanos();
        for (Task next; (next = tasks.peek()) != null && next.dueNanos() <= end; ) {
            tasks.remove();
            nowNanos = next.dueNanos();
            next.work().run();
        }
        nowNanos = end;
    }

    @Override
    public long monotonicNanos() {
        return nowNanos;
    }

    @Override
    public long wallMillis() {
        return 1_700_000_000_000L + nowNanos / 1_000_000 + aheadMillis;
    }

    /// Sets how far the wall clock is ahead from now on.
    public void setAhead(Duration time) {
        aheadMillis = time.toMillis();
    }

    @Override
    public long random() {
        return 0;
    }

    @Override
    public void schedule(long afterNanos, Runnable task) {
        tasks.add(new Task(nowNanos + afterNanos, ++taskCount, task));
    }

    @Override
    public void report(Event event) {}
}
