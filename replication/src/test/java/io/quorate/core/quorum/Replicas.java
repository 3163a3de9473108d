package io.quorate.core.quorum;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.merge.Cell;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.RowKey;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/// Some replicas of one partition, with a clock that a test moves and links that it cuts.
public final class Replicas {
    /// Time that a frame takes.
    static final long DELAY_NANOS = 100_000;

    /// Time that a frame takes from one node to another, drawn for each frame.
    interface Delays {
        long nanos(NodeId from, NodeId to);
    }

    private record Task(long atNanos, long number, Runnable action) implements Comparable<Task> {
        @Override
        public int compareTo(Task other) {
            return atNanos != other.atNanos ? Long.compare(atNanos, other.atNanos) : Long.compare(number, other.number);
        }
    }

    /// A node with its replica.
    public final class Member implements QuorumEnv {
        final NodeId id;
        final MemoryCopy copy = new MemoryCopy();
        final Stamps stamps;
        public final Edits edits;
        public final QuorumReplica replica;
        /// How far this node's wall clock is ahead.
        public long aheadMillis;

        Optional<String> whyNoTime = Optional.empty();

        /// Number of the last question that this node has sent.
        long lastQuestionId;

        Member(NodeId id, Seats seats, int firstSlot, int slotCount, int writers, QuorumConfig config, Rules rules) {
            this.id = id;
            var self = new ProcessId(id, 1);
            stamps = new Stamps(self, this::wallMillis, config.skewMax().toMillis());
            edits = new Edits(stamps, rules);
            replica =
                    new QuorumReplica(self, seats, firstSlot, slotCount, 1, writers, copy, stamps, this, config, rules);
        }

        /// The cells of the copy.
        public Collection<Cell> cells() {
            return copy.rows.values();
        }

        @Override
        public long monotonicNanos() {
            return nowNanos;
        }

        @Override
        public long wallMillis() {
            return 1_800_000_000_000L + nowNanos / 1_000_000 + aheadMillis;
        }

        @Override
        public void schedule(long delayNanos, Runnable task) {
            after(delayNanos, task);
        }

        @Override
        public boolean isReachable(NodeId node) {
            return !cutOff.contains(node) && !cutOff.contains(id);
        }

        @Override
        public boolean isGone(NodeId node) {
            return gone.contains(node);
        }

        @Override
        public Optional<String> whyNoTime() {
            return whyNoTime;
        }

        @Override
        public void wrote(RowKey row, Cell cell) {
            writtenBytes += row.bytes().length + cell.encoded().length;
        }

        @Override
        public void send(NodeId to, QuorumMessage message) {
            if (message instanceof QuorumMessage.Question question) lastQuestionId = question.id();
            var sink = new ByteSink(100);
            QuorumCodec.encode(message, sink);
            byte[] frame = sink.toByteArray();
            if (!isReachable(to)) return;
            messageCount++;
            byteCount += frame.length;
            after(
                    delays.nanos(id, to),
                    () -> member(to).replica.receive(id, QuorumCodec.decode(new ByteSource(frame))));
        }
    }

    private final List<Member> members = new ArrayList<>();
    private final SortedSet<NodeId> cutOff = new TreeSet<>();
    /// Nodes that leave, and are not waited for.
    final SortedSet<NodeId> gone = new TreeSet<>();
    private final PriorityQueue<Task> tasks = new PriorityQueue<>();
    private long lastTask;
    private long nowNanos;
    Delays delays = (_, _) -> DELAY_NANOS;
    long messageCount;
    long byteCount;
    private long writtenBytes;

    /// @param n number of replicas, on the nodes 1 to n
    /// @param writers number of replicas that a write needs
    public Replicas(int n, int writers, QuorumConfig config) {
        this(n, writers, config, Rules.ALL);
    }

    Replicas(int n, int writers, QuorumConfig config, Rules rules) {
        this(n, writers, config, rules, 0, HashSlot.COUNT);
    }

    /// Replicas that have the same rows from the beginning.
    public Replicas(int n, int writers, QuorumConfig config, SortedMap<RowKey, Cell> rows) {
        this(n, writers, config, Rules.ALL, 0, HashSlot.COUNT, rows);
    }

    /// @param slotCount a power of two
    Replicas(int n, int writers, QuorumConfig config, Rules rules, int firstSlot, int slotCount) {
        this(n, writers, config, rules, firstSlot, slotCount, Collections.emptySortedMap());
    }

    private Replicas(
            int n,
            int writers,
            QuorumConfig config,
            Rules rules,
            int firstSlot,
            int slotCount,
            SortedMap<RowKey, Cell> rows) {
        List<NodeId> ids = new ArrayList<>();
        for (int i = 1; i <= n; i++) ids.add(new NodeId(i));
        var seats = new Seats(1, ids, List.of());
        for (NodeId id : ids) members.add(new Member(id, seats, firstSlot, slotCount, writers, config, rules));
        for (Member member : members) {
            member.copy.rows.putAll(rows);
            member.replica.start();
            tick(member);
        }
    }

    private void tick(Member member) {
        member.replica.tick();
        after(QuorumReplica.TICK_NANOS, () -> tick(member));
    }

    /// Bytes of all messages so far.
    public long byteCount() {
        return byteCount;
    }

    /// Bytes of all rows that the replicas have written so far, each with its key.
    public long writtenBytes() {
        return writtenBytes;
    }

    Member member(NodeId id) {
        return members.get((int) id.value() - 1);
    }

    /// The member with a number from 1.
    public Member member(int number) {
        return members.get(number - 1);
    }

    /// Cuts a node off from all others.
    public void cutOff(int number) {
        cutOff.add(new NodeId(number));
    }

    /// Lets each page that a replica reads take time.
    void slowPages(long nanos) {
        for (Member member : members) member.copy.onPage = () -> nowNanos += nanos;
    }

    public void heal() {
        cutOff.clear();
    }

    void after(long delayNanos, Runnable action) {
        tasks.add(new Task(nowNanos + delayNanos, ++lastTask, action));
    }

    long nowNanos() {
        return nowNanos;
    }

    /// Lets time pass.
    public void pass(long millis) {
        passNanos(millis * 1_000_000);
    }

    public void passNanos(long nanos) {
        long until = nowNanos + nanos;
        while (!tasks.isEmpty() && tasks.peek().atNanos() <= until) {
            Task next = tasks.remove();
            nowNanos = Math.max(nowNanos, next.atNanos());
            next.action().run();
        }
        nowNanos = Math.max(nowNanos, until);
    }
}
