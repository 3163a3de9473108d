package io.quorate.core.shard.readindex;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.PeerCalls;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.rpc.RequestId;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/// Asks leaders for a [ReadIndex], and answers followers.
///
/// One question to a leader is under way at a time. It serves all reads that arrived before it left.
///
/// ```
/// question: | 0 | id | index of the metadata | count | partition | key | partition | key | ...
/// answer:   | 1 | id | count | read index | read index | ...
/// ```
final class ReadIndexes implements PeerService {
    private static final int QUESTION = 0;
    private static final int ANSWER = 1;

    /// Longest wait for an answer. The reads are then forwarded, and so find the next leader.
    private static final long PATIENCE_NANOS = 100_000_000;

    /// Time for which a silent leader is not asked.
    private static final long SILENCE_NANOS = 1_000_000_000;

    /// @param key stands for the read in the leader's sample of its load
    record Wish(int partition, byte[] key, Consumer<ReadIndex> then) {}

    private static final class Leader {
        private List<Wish> next = new ArrayList<>();
        /// True while a question is under way, or about to leave.
        private boolean isAsked;

        private long silentUntilNanos;
        /// The metadata by which the first of [#next] was admitted and routed.
        private long metadataIndex;

        Leader(long nowNanos) {
            silentUntilNanos = nowNanos;
        }
    }

    private final ShardContext shard;
    private final ClusterFacts cluster;
    private final BooleanSupplier isAnyTaking;
    private final PeerChannel channel;
    private final PeerCalls<List<ReadIndex>> calls;
    private final Map<NodeId, Leader> leaders = new TreeMap<>();

    ReadIndexes(
            ShardContext shard,
            ClusterFacts cluster,
            BooleanSupplier isAnyTaking,
            Function<PeerService, PeerChannel> carriage) {
        this.shard = shard;
        this.cluster = cluster;
        this.isAnyTaking = isAnyTaking;
        calls = new PeerCalls<>(cluster.process().start(), shard.env(), PATIENCE_NANOS);
        channel = carriage.apply(this);
    }

    @Override
    public MessageKind kind() {
        return MessageKind.READ_INDEXES;
    }

    @Override
    public void receive(ShardId from, ByteSource message) {
        int kind = message.getByte();
        RequestId id = RequestId.decode(message);
        switch (kind) {
            case QUESTION -> answer(from, id, message);
            case ANSWER -> calls.answered(from, id, indexesOf(message));
            default -> throw new MalformedException("a message about read indexes of the kind " + kind);
        }
    }

    // ---- The follower ----

    /// True if a leader is likely to answer at once.
    boolean mayAsk(NodeId node, long nowNanos) {
        Leader leader = leaders.get(node);
        return (leader == null || nowNanos - leader.silentUntilNanos >= 0)
                && cluster.isNear().test(node);
    }

    /// Asks a leader with the next question. The wish gets [ReadIndex#NONE] if no answer comes.
    void ask(NodeId node, Wish wish) {
        Leader leader =
                leaders.computeIfAbsent(node, _ -> new Leader(shard.env().monotonicNanos()));
        if (leader.next.isEmpty())
            leader.metadataIndex = cluster.metadataIndex().getAsLong();
        leader.next.add(wish);
        if (leader.isAsked) return;
        leader.isAsked = true;
        shard.env().schedule(0, () -> askNext(node, leader));
    }

    private void askNext(NodeId node, Leader leader) {
        leader.isAsked = !leader.next.isEmpty();
        if (!leader.isAsked) return;
        List<Wish> wishes = takeNext(leader);
        long metadataIndex = leader.metadataIndex;
        List<ReadIndex> given = new ArrayList<>(wishes.size());
        calls.call(
                        List.of(cluster.shard().on(node)),
                        (to, id) -> channel.send(to, sink -> putQuestion(id, metadataIndex, wishes, sink)))
                .onAnswer((_, indexes) -> given.addAll(indexes))
                .onEnd(_ -> {
                    if (given.size() != wishes.size()) {
                        given.clear();
                        leader.silentUntilNanos = shard.env().monotonicNanos() + SILENCE_NANOS;
                        wishes.addAll(takeNext(leader));
                    }
                    shard.env().schedule(0, () -> askNext(node, leader));
                    for (int i = 0; i < wishes.size(); i++)
                        wishes.get(i).then().accept(given.isEmpty() ? ReadIndex.NONE : given.get(i));
                });
    }

    private static List<Wish> takeNext(Leader leader) {
        List<Wish> wishes = leader.next;
        leader.next = new ArrayList<>();
        return wishes;
    }

    private static void putQuestion(RequestId id, long metadataIndex, List<Wish> wishes, ByteSink sink) {
        sink.putByte(QUESTION);
        id.encode(sink);
        sink.putVarint(metadataIndex);
        sink.putVarint(wishes.size());
        for (Wish wish : wishes) {
            sink.putInt(wish.partition());
            sink.putSized(wish.key());
        }
    }

    private static List<ReadIndex> indexesOf(ByteSource answer) {
        int count = answer.getCount(1);
        List<ReadIndex> indexes = new ArrayList<>(count);
        for (int i = 0; i < count; i++) indexes.add(ReadIndex.decode(answer));
        return indexes;
    }

    // ---- The leader ----

    private void answer(ShardId follower, RequestId id, ByteSource question) {
        Partitions partitions = shard.partitions();
        partitions.takeTimes();
        // With other metadata, the follower may look in the wrong partition, or admit a user who has lost the right.
        boolean knowsTheSame = question.getVarint() == cluster.metadataIndex().getAsLong()
                || !shard.rules().hold(Rule.READ_INDEX_NAMES_METADATA);
        boolean mayGive = knowsTheSame
                && shard.lifecycle().isServing()
                && !(isAnyTaking.getAsBoolean() && shard.rules().hold(Rule.READ_INDEX_AWAITS_WAITERS));
        int count = question.getCount(Integer.BYTES + 1);
        List<ReadIndex> indexes = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            Partition partition = partitions.copyOf(question.getInt());
            byte[] key = question.getSized();
            ReadIndex index = mayGive ? ReadIndex.of(partition, follower.node(), shard.rules()) : ReadIndex.NONE;
            if (index.epoch() != 0 && partition.traffic().count())
                partition.traffic().sample(key);
            indexes.add(index);
        }
        channel.send(follower, sink -> {
            sink.putByte(ANSWER);
            id.encode(sink);
            sink.putVarint(count);
            for (ReadIndex index : indexes) index.encode(sink);
        });
    }
}
