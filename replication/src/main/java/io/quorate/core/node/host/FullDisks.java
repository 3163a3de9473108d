package io.quorate.core.node.host;

import io.quorate.core.commitlog.DiskState;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.log.Supply;
import io.quorate.core.node.transport.NodeEnv;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.table.Ack;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The full disks of the cluster, and their consequences for the partitions of this shard.
///
/// ```
/// message:  | state u8 | for each replica of a spent shard: partition, keys (varints) |
/// ```
///
/// A shard whose disk is full tells all shards so, again and again. That needs neither a disk nor the metadata log. A
/// wrong state only delays or refuses writes: no quorum changes.
public final class FullDisks implements PeerService {
    private static final long TELL_NANOS = 500_000_000;

    /// Time after which a shard that has said no more counts as having room.
    private static final long FORGET_NANOS = 5_000_000_000L;

    /// A partition has shrunk at this fraction of its keys. Snapshots of all such partitions fit into a spent reserve.
    private static final int SHRUNK_PARTS = 16;

    /// Time until the store, from which snapshots are read, has a deletion.
    private static final long STORED_NANOS = 1_000_000_000;

    private static final List<DiskState> STATES = List.of(DiskState.values());

    private record Told(DiskState state, long nanos) {}

    private final Replicas replicas;
    private final NodeEnv env;
    private final Predicate<NodeId> isReachable;
    private final PeerChannel channel;
    private final Map<ShardId, Told> told = new TreeMap<>();

    /// The worst state among the shards of each node that is full.
    private final Map<NodeId, DiskState> full = new TreeMap<>();

    /// For each partition with a spent replica, the keys of that replica. Until it tells them, those of this one.
    private final Map<Integer, Long> keysWhenSpent = new TreeMap<>();

    private final Map<Integer, Long> shrunkSinceNanos = new TreeMap<>();
    private Supplier<Metadata> metadata = () -> Metadata.EMPTY;
    private Supplier<DiskState> own = () -> DiskState.ROOMY;
    private IntToLongFunction keyCounts = _ -> 0;
    private Told said = new Told(DiskState.ROOMY, 0);

    FullDisks(Replicas replicas, NodeEnv env, Predicate<NodeId> isReachable) {
        this.replicas = replicas;
        this.env = env;
        this.isReachable = isReachable;
        channel = replicas.carry(this);
    }

    /// Sets the sources of the metadata, of this shard's state, and of the number of keys in each of its replicas.
    public void follow(Supplier<Metadata> newest, Supplier<DiskState> state, IntToLongFunction keys) {
        metadata = newest;
        own = state;
        keyCounts = keys;
    }

    // ---- The states ----

    void tick() {
        DiskState state = own.get();
        if (!state.isFull() && told.isEmpty()) return;
        long now = env.monotonicNanos();
        if (state != said.state() || state.isFull() && now - said.nanos() >= TELL_NANOS) tell(new Told(state, now));
        told.values().removeIf(its -> !its.state().isFull() || now - its.nanos() > FORGET_NANOS);
        full.clear();
        told.forEach((shard, its) -> full.merge(shard.node(), its.state(), (a, b) -> a.compareTo(b) > 0 ? a : b));
        replicas.forEachReplica((_, partition) -> watchSize(partition, now));
    }

    private void tell(Told news) {
        said = news;
        told.put(replicas.shard(), news);
        for (ShardId to : metadata.get().shards().of(metadata.get().members().present())) {
            if (to.equals(replicas.shard())) continue;
            channel.send(to, sink -> {
                sink.putByte(STATES.indexOf(news.state()));
                if (news.state().isSpent() && to.number() == replicas.shard().number()) putKeyCounts(sink);
            });
        }
    }

    private void putKeyCounts(ByteSink sink) {
        replicas.forEachReplica((_, partition) -> {
            if (partition <= PartitionId.SYSTEM.code()) return;
            sink.putVarint(partition);
            sink.putVarint(keyCounts.applyAsLong(partition));
        });
    }

    private void watchSize(int partition, long now) {
        if (replicasOf(partition).stream().noneMatch(this::isSpent)) keysWhenSpent.remove(partition);
        else keysWhenSpent.putIfAbsent(partition, keyCounts.applyAsLong(partition));
        Long before = keysWhenSpent.get(partition);
        if (before == null || keyCounts.applyAsLong(partition) > before / SHRUNK_PARTS)
            shrunkSinceNanos.remove(partition);
        else shrunkSinceNanos.putIfAbsent(partition, now);
    }

    @Override
    public MessageKind kind() {
        return MessageKind.DISKS;
    }

    @Override
    public void receive(ShardId from, ByteSource message) {
        told.put(from, new Told(STATES.get(Math.min(message.getByte(), STATES.size() - 1)), env.monotonicNanos()));
        while (message.remaining() > 0) {
            int partition = (int) message.getVarint();
            long keys = message.getVarint();
            if (replicas.replica(partition) != null) keysWhenSpent.merge(partition, keys, Math::max);
        }
    }

    public DiskState of(NodeId node) {
        return full.getOrDefault(node, DiskState.ROOMY);
    }

    public boolean isSpent(NodeId node) {
        return of(node).isSpent();
    }

    // ---- The consequences ----

    /// False if full disks leave a partition too few replicas for a write that adds data.
    public boolean haveRoom(int partition, Ack ack) {
        if (full.isEmpty()) return true;
        List<NodeId> nodes = replicasOf(partition);
        return haveRoom(nodes, ack == Ack.ALL ? nodes.size() : majorityOf(nodes));
    }

    /// As above, where so many replicas must take the write.
    public boolean haveRoom(int partition, int count) {
        return full.isEmpty() || haveRoom(replicasOf(partition), count);
    }

    /// A full replica that still follows stands in for one that is away.
    private boolean haveRoom(List<NodeId> nodes, int count) {
        long fullCount = nodes.stream().filter(full::containsKey).count();
        if (fullCount == 0) return true;
        int needed = Math.clamp(count, 1, nodes.size());
        return nodes.size() - fullCount >= needed && livingCount(nodes, DiskState.FULL) >= needed;
    }

    /// True if this node takes no more data, and enough other replicas of a partition do.
    public boolean isLeftBehind(int partition) {
        if (!isSpent(replicas.shard().node())) return false;
        List<NodeId> nodes = replicasOf(partition);
        return !nodes.isEmpty()
                && livingCount(nodes, DiskState.FULL)
                        >= (PartitionId.of(partition).isLeaderless() ? 1 : majorityOf(nodes));
    }

    /// A spent replica gets entries while the partition takes only deletions, and a snapshot once that frees space.
    Supply supplyOf(int partition, NodeId node) {
        if (!isSpent(node) || partition == PartitionId.SYSTEM.code()) return Supply.ALL;
        List<NodeId> nodes = replicasOf(partition);
        if (!nodes.contains(node)) return Supply.NOTHING;
        if (of(node) == DiskState.EXHAUSTED)
            return livingCount(nodes, DiskState.FULL) < majorityOf(nodes) ? Supply.ENTRIES : Supply.NOTHING;
        long now = env.monotonicNanos();
        if (now - shrunkSinceNanos.getOrDefault(partition, now) >= STORED_NANOS) return Supply.ALL;
        return haveRoom(nodes, majorityOf(nodes)) ? Supply.NOTHING : Supply.ENTRIES;
    }

    private long livingCount(List<NodeId> nodes, DiskState worst) {
        return nodes.stream()
                .filter(node -> of(node).compareTo(worst) <= 0 && isReachable.test(node))
                .count();
    }

    private static int majorityOf(List<NodeId> nodes) {
        return nodes.size() / 2 + 1;
    }

    /// Empty for `system`, and for a number that names no partition.
    private List<NodeId> replicasOf(int partition) {
        if (partition <= PartitionId.SYSTEM.code()) return List.of();
        PartitionId id = PartitionId.of(partition);
        if (id.isLeaderless()) return metadata.get().leaderless().replicasOf(id);
        var state = metadata.get().placements().find(id);
        return state.map(its -> its.current().nodes()).orElse(List.of());
    }
}
