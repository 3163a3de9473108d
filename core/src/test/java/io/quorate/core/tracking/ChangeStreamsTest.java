package io.quorate.core.tracking;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Soak;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.env.Event;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.WriteSet;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Clients that cache what they read through nodes whose messages are lost, repeated and late, while leaders change.
@Tag("fast")
@Tag("seeds")
class ChangeStreamsTest {
    private static final int NODES = 3;
    private static final int KEYS = 6;
    private static final int SEEDS = Soak.count(60, 300);
    private static final long STORM_NANOS = 20_000_000_000L;
    private static final long CALM_NANOS = 8_000_000_000L;
    /// Longest time for which a cache may keep an old value: until a lost connection is noticed, and until a client
    /// that has stored a value late is told again.
    private static final long OLD_NANOS_MAX = 6_000_000_000L;
    private static final long LOOK_NANOS = 250_000_000;
    /// Longest time between a reply and the moment in which a client stores its value.
    private static final long STORING_NANOS_MAX = 400_000_000;

    private record Task(long dueNanos, long number, Runnable work) implements Comparable<Task> {
        @Override
        public int compareTo(Task other) {
            int byTime = Long.compare(dueNanos, other.dueNanos);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }

    /// A node whose clients track keys; its newest process.
    private final class Node implements ShardEnv {
        final NodeId id;
        final long start;
        final List<PeerService> passengers = new ArrayList<>();
        final Tracking tracking = new Tracking(task -> schedule(0, task), rules);
        boolean isDown;

        Node(NodeId id, long start) {
            this.id = id;
            this.start = start;
            tracking.join(new ProcessId(id, start), this, () -> others(id), passenger -> {
                passengers.add(passenger);
                return (to, message) -> {
                    var sink = new ByteSink(64);
                    message.accept(sink);
                    send(id, to.node(), sink.toByteArray());
                };
            });
        }

        @Override
        public long monotonicNanos() {
            return now;
        }

        @Override
        public long wallMillis() {
            return now / 1_000_000;
        }

        @Override
        public long random() {
            return random.nextLong();
        }

        @Override
        public void schedule(long delayNanos, Runnable task) {
            after(delayNanos, () -> {
                if (!isDown) task.run();
            });
        }

        @Override
        public void report(Event event) {}
    }

    /// A client with a near cache, as libraries have it.
    private final class Cache implements Tracker.Inbox {
        final int node;
        final Tracker tracker = new Tracker(this);
        final TreeMap<Integer, Long> values = new TreeMap<>();
        int unansweredCount;

        Cache(int node) {
            this.node = node;
        }

        @Override
        public void drop(List<byte[]> keys) {
            keys.forEach(key -> values.remove(Integer.valueOf(new String(key, StandardCharsets.US_ASCII))));
        }

        @Override
        public void dropAll() {
            values.clear();
        }

        @Override
        public int unansweredCount() {
            return unansweredCount;
        }

        @Override
        public int heldCount() {
            return 0; // other clients write
        }

        /// Reads through the node of the client, if the value is not in the cache. The leader answers at some time, and
        /// the answer arrives later.
        void read(int key) {
            if (values.containsKey(key)) {
                hitCount++;
                return;
            }
            Node its = nodes.get(node);
            its.tracking.read(tracker, bytes(key));
            unansweredCount++;
            long arrives = Math.max(now + random.nextLong(60_000_000), lastArrival);
            lastArrival = arrives;
            long executed = now + random.nextLong(Math.max(1, arrives - now));
            long[] seen = {0};
            after(executed - now, () -> seen[0] = newest[key]);
            after(arrives - now, () -> {
                if (its.isDown) return; // the connection is gone, and the cache with it
                // Some libraries store a value later than they read the next message.
                if (random.nextInt(4) == 0) after(random.nextLong(STORING_NANOS_MAX), () -> values.put(key, seen[0]));
                else values.put(key, seen[0]);
                unansweredCount--;
                tracker.replied();
            });
        }

        private long lastArrival;
    }

    private final PriorityQueue<Task> tasks = new PriorityQueue<>();
    private final List<Node> nodes = new ArrayList<>();
    private final List<Cache> caches = new ArrayList<>();
    private final long[] newest = new long[KEYS];
    /// When each value was written.
    private final List<List<Long>> written = new ArrayList<>();
    private final int[] leaders = new int[KEYS];
    private final boolean[][] isCut = new boolean[NODES][NODES];
    private SplittableRandom random = new SplittableRandom(0);
    private long now;
    private long taskCount;
    private double loss;
    private Rules rules = Rules.ALL;
    private @Nullable String violation;
    private long hitCount;

    private void after(long delayNanos, Runnable work) {
        tasks.add(new Task(now + delayNanos, ++taskCount, work));
    }

    private void runUntil(long end) {
        for (Task next; (next = tasks.peek()) != null && next.dueNanos() <= end; ) {
            tasks.remove();
            now = next.dueNanos();
            next.work().run();
        }
        now = end;
    }

    private static List<ShardId> others(NodeId id) {
        List<ShardId> others = new ArrayList<>();
        for (long node = 1; node <= NODES; node++) if (node != id.value()) others.add(ShardId.first(new NodeId(node)));
        return others;
    }

    private void send(NodeId from, NodeId to, byte[] message) {
        int target = (int) to.value() - 1;
        if (isCut[(int) from.value() - 1][target] || random.nextDouble() < loss) return;
        int copies = random.nextInt(20) == 0 ? 2 : 1;
        for (int i = 0; i < copies; i++) {
            long delay = random.nextInt(10) == 0 ? random.nextLong(200_000_000) : random.nextLong(2_000_000);
            after(delay, () -> {
                Node receiver = nodes.get(target);
                if (!receiver.isDown)
                    receiver.passengers.getFirst().receive(ShardId.first(from), new ByteSource(message));
            });
        }
    }

    private static byte[] bytes(int key) {
        return Integer.toString(key).getBytes(StandardCharsets.US_ASCII);
    }

    private void write(int key) {
        newest[key]++;
        written.get(key).add(now);
        WriteSet.Change change = new WriteSet.Change.Put(
                Key.of(bytes(key)).head(), Head.string(bytes(key)).row());
        nodes.get(leaders[key]).tracking.wrote(new WriteSet(now, 0, 0, List.of(change)), null);
    }

    /// Ends a node's process, and with it the connections of its clients. Others lead its keys at once.
    private void restart(int node) {
        Node former = nodes.get(node);
        former.isDown = true;
        for (int key = 0; key < KEYS; key++) if (leaders[key] == node) lead(key, (node + 1) % NODES);
        nodes.set(node, new Node(former.id, former.start + 1));
        lead(0, leaders[0]);
        caches.removeIf(cache -> cache.node == node);
        track(node);
    }

    /// Gives a key to a leader, which all nodes learn.
    private void lead(int key, int leader) {
        leaders[key] = leader;
        List<ShardId> all = Arrays.stream(leaders)
                .mapToObj(node -> ShardId.first(nodes.get(node).id))
                .toList();
        nodes.forEach(node -> node.tracking.ledBy(all));
    }

    private void track(int node) {
        var cache = new Cache(node);
        nodes.get(node).tracking.begin(cache.tracker, new Tracker.Mode(List.of(), Tracker.Choice.ALL, false, 0));
        caches.add(cache);
    }

    private void trouble() {
        if (now >= STORM_NANOS) return;
        after(random.nextLong(400_000_000), this::trouble);
        switch (random.nextInt(8)) {
            case 0 -> restart(random.nextInt(NODES));
            case 1 -> loss = random.nextInt(3) == 0 ? 0.3 : 0;
            case 2, 3 -> {
                int one = random.nextInt(NODES);
                int other = (one + 1) % NODES;
                isCut[one][other] = true;
                after(random.nextLong(12_000_000_000L), () -> isCut[one][other] = false);
            }
            default -> lead(random.nextInt(KEYS), random.nextInt(NODES));
        }
    }

    private void work() {
        if (now >= STORM_NANOS) return;
        after(random.nextLong(10_000_000), this::work);
        if (random.nextInt(3) == 0) write(random.nextInt(KEYS));
        else if (!caches.isEmpty()) caches.get(random.nextInt(caches.size())).read(random.nextInt(KEYS));
    }

    /// Looks for values that are old for too long.
    private void look() {
        after(LOOK_NANOS, this::look);
        for (Cache cache : caches) {
            cache.values.forEach((key, value) -> {
                boolean isOld = value < newest[key] && now - written.get(key).get((int) (long) value) > OLD_NANOS_MAX;
                if (isOld && violation == null) violation = "key %d at node %d".formatted(key, cache.node);
            });
        }
    }

    private void start(int seed, Rules its) {
        rules = its;
        violation = null;
        tasks.clear();
        nodes.clear();
        caches.clear();
        written.clear();
        Arrays.fill(newest, 0);
        for (int key = 0; key < KEYS; key++) written.add(new ArrayList<>());
        now = 0;
        loss = 0;
        random = new SplittableRandom(seed);
        for (int node = 0; node < NODES; node++) nodes.add(new Node(new NodeId(node + 1L), 1));
        for (int node = 0; node < NODES; node++) track(node);
        for (int key = 0; key < KEYS; key++) lead(key, random.nextInt(NODES));
    }

    private void run(int seed, Rules its) {
        start(seed, its);
        work();
        trouble();
        look();
        runUntil(STORM_NANOS);
        loss = 0;
        runUntil(STORM_NANOS + CALM_NANOS);
    }

    @Test
    void aLostMessageEmptiesTheCache() {
        assertThat(isCachedAfterALostChange(Rules.ALL)).isFalse();
        assertThat(isCachedAfterALostChange(Rules.without(Rule.LOST_CHANGE_DROPS_ALL)))
                .isTrue();
    }

    private boolean isCachedAfterALostChange(Rules its) {
        start(1, its);
        lead(0, 1);
        runUntil(CALM_NANOS);
        Cache cache = caches.getFirst();
        cache.read(0);
        runUntil(now + CALM_NANOS);
        assertThat(cache.values).containsKey(0);
        loss = 1;
        write(0);
        runUntil(now);
        loss = 0;
        runUntil(now + OLD_NANOS_MAX);
        return cache.values.containsKey(0);
    }

    @Test
    void noCacheKeepsAnOldValue() {
        for (int seed = 1; seed <= SEEDS; seed++) {
            run(seed, Rules.ALL);
            assertThat(violation).as("seed %d", seed).isNull();
        }
        assertThat(hitCount).as("reads from caches").isGreaterThan(100L * SEEDS);
    }

    static List<Rule> rules() {
        return Rule.of(Rule.Part.TRACKING);
    }

    @ParameterizedTest
    @MethodSource("rules")
    void aDroppedRuleIsNoticed(Rule rule) {
        for (int seed = 1; seed <= SEEDS && violation == null; seed++) run(seed, Rules.without(rule));
        assertThat(violation).as(rule.mutation()).isNotNull();
    }
}
