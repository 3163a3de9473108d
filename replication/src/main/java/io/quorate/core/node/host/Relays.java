package io.quorate.core.node.host;

import io.quorate.core.codec.Fields;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Sends a write to another region once, however many copies its partition has there. One of their nodes passes it on.
///
/// ```
/// message:  | origin | count | (node | head sized)... | tail |
/// ```
///
/// Each node gets its head, then the tail. The messages of one write differ only in a number near their beginning.
final class Relays implements PeerService {
    /// Enough for kind, length, partition, and the number of a leaderless question.
    private static final int HEAD_BYTES = 24;

    /// The messages of one write follow each other closely: a leader sends each follower at most so many at a time.
    private static final int LOOK_BACK = 16;

    private record Way(String region, int partition) {}

    /// Messages with the same tail, by their receivers.
    private record Batch(byte[] first, SortedMap<NodeId, byte[]> heads) {}

    private final NodeId self;
    private final Replicas replicas;
    private final Predicate<NodeId> isReachable;
    private final PeerChannel channel;
    private final Map<Way, List<Batch>> waiting = new LinkedHashMap<>();

    Relays(NodeId self, Replicas replicas, Predicate<NodeId> isReachable) {
        this.self = self;
        this.replicas = replicas;
        this.isReachable = isReachable;
        channel = replicas.carry(this);
    }

    /// Keeps a message for a node of another region until the end of the turn.
    void send(NodeId to, int partition, Consumer<ByteSink> encoder) {
        var sink = new ByteSink(4 * HEAD_BYTES);
        encoder.accept(sink);
        byte[] message = sink.toByteArray();
        List<Batch> batches =
                waiting.computeIfAbsent(new Way(replicas.distances().regionOf(to), partition), _ -> new ArrayList<>());
        Batch batch = batches.subList(Math.max(0, batches.size() - LOOK_BACK), batches.size()).stream()
                .filter(each -> !each.heads().containsKey(to) && haveSameTail(each.first(), message))
                .findFirst()
                .orElse(null);
        if (batch == null) {
            batch = new Batch(message, new TreeMap<>());
            batches.add(batch);
        }
        batch.heads().put(to, Arrays.copyOf(message, headBytes(message)));
        replicas.endTurnSoon();
    }

    private static int headBytes(byte[] message) {
        return Math.min(HEAD_BYTES, message.length);
    }

    private static boolean haveSameTail(byte[] one, byte[] other) {
        return Arrays.equals(one, headBytes(one), one.length, other, headBytes(other), other.length);
    }

    /// Puts the messages of this turn into their frames.
    void flush() {
        if (waiting.isEmpty()) return;
        waiting.forEach((way, batches) -> batches.forEach(batch -> flush(way.partition(), batch)));
        waiting.clear();
    }

    private void flush(int partition, Batch batch) {
        int tailAt = headBytes(batch.first());
        int tailBytes = batch.first().length - tailAt;
        List<NodeId> reached =
                batch.heads().keySet().stream().filter(isReachable).toList();
        if (reached.size() > 1) {
            // The same node for all entries of a partition, so that they stay in order.
            channel.send(replicas.shard().on(reached.get(partition % reached.size())), sink -> {
                putHeads(self, batch.heads(), sink);
                sink.putBytes(batch.first(), tailAt, tailBytes);
            });
            return;
        }
        batch.heads().forEach((to, head) -> {
            ByteSink frame = replicas.outbox().to(replicas.shard().on(to));
            frame.putBytes(head);
            frame.putBytes(batch.first(), tailAt, tailBytes);
        });
    }

    private static void putHeads(NodeId origin, Map<NodeId, byte[]> heads, ByteSink sink) {
        origin.encode(sink);
        Fields.put(sink, heads, NodeId::encode, (head, to) -> to.putSized(head));
    }

    @Override
    public MessageKind kind() {
        return MessageKind.RELAYS;
    }

    @Override
    public void receive(ShardId from, ByteSource message) {
        NodeId origin = NodeId.decode(message);
        Map<NodeId, byte[]> heads = Fields.map(message, NodeId.BYTES, NodeId::decode, ByteSource::getSized);
        byte[] tail = message.getBytes(message.remaining());
        heads.forEach((to, head) -> {
            if (to.equals(self)) {
                take(origin, head, tail);
            } else if (from.node().equals(origin)) {
                channel.send(replicas.shard().on(to), sink -> {
                    putHeads(origin, Collections.singletonMap(to, head), sink);
                    sink.putBytes(tail);
                });
            }
        });
    }

    private void take(NodeId origin, byte[] head, byte[] tail) {
        var whole = new ByteSink(head.length + tail.length + 1);
        whole.putBytes(head);
        whole.putBytes(tail);
        var source = new ByteSource(whole.toByteArray());
        if (source.peekByte() >= MessageKind.FIRST_CODE) throw new MalformedException("a relayed message of a service");
        replicas.receiveNext(replicas.shard().on(origin), source);
    }
}
