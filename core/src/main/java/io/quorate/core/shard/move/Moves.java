package io.quorate.core.shard.move;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Move;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.node.host.Bandwidth;
import io.quorate.core.partition.GatherMode;
import io.quorate.core.partition.PrefixSet;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.PeerCalls;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.rpc.RequestId;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.multi.Watches;
import io.quorate.core.shard.partition.Partition;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.shard.partition.PartitionObserver;
import io.quorate.core.shard.partition.Transit;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.store.SpanRow;
import io.quorate.core.table.LoadReport;
import io.quorate.core.wire.ByteSource;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The moves of the partitions that this node leads, and their messages. All methods are called on the shard's thread.
public final class Moves implements PartitionObserver, PeerService {
    /// Most spans that a node sends at a time.
    static final int SENDING_MAX = 2;

    private static final long TICK_NANOS = 50_000_000;
    private static final long RESEND_NANOS = 250_000_000;

    /// Least time between two sendings of a piece, for each of its bytes.
    private static final long BYTE_NANOS = 50;

    /// Time for which a piece is sent again.
    private static final long PATIENCE_NANOS = 5_000_000_000L;

    /// The services of the node.
    ///
    /// @param proposer proposes a change to the leader of `system`
    /// @param isAlive false also for a node whose replicas fall behind, because its disk is full
    /// @param hasRoom false if so many more bytes would fill the disk of a node
    public record Surroundings(
            PartitionContext storage,
            SlotMap map,
            Watches watches,
            Transit.Observer transits,
            Supplier<Metadata> metadata,
            Consumer<Change> proposer,
            Predicate<NodeId> isAlive,
            BiPredicate<NodeId, Long> hasRoom,
            Bandwidth bandwidth) {}

    final Restarts restarts = new Restarts();

    private final ShardId self;
    private final Surroundings node;
    private final ShardEnv env;
    private final PeerChannel channel;
    private final PeerCalls<MoveMessage.Taken> calls;

    /// By partition.
    private final SortedMap<Integer, Mover> led = new TreeMap<>();

    private int sendingCount;
    private long rate;
    private boolean isLookDue;

    /// The version of the map at the last look.
    private long version;

    public Moves(ProcessId process, int shard, Surroundings node, Function<PeerService, PeerChannel> carry) {
        self = new ShardId(process.node(), shard);
        this.node = node;
        env = node.storage().env();
        channel = carry.apply(this);
        calls = new PeerCalls<>(process.start(), env, PATIENCE_NANOS, RESEND_NANOS);
        node.storage().observers().add(this);
        env.scheduleTick(TICK_NANOS, this::tick);
    }

    @Override
    public void leads(Partition partition) {
        deposed(partition);
        led.put(partition.number(), new Mover(new Lead(partition, node), this));
    }

    @Override
    public void deposed(Partition partition) {
        Mover former = led.remove(partition.number());
        if (former != null) former.deposed();
    }

    /// Learns of newer metadata, for which a frozen partition may wait.
    public void changed() {
        if (isLookDue) return;
        isLookDue = true;
        env.schedule(0, () -> {
            isLookDue = false;
            if (version != node.map().version()) look();
        });
    }

    private void tick() {
        env.scheduleTick(TICK_NANOS, this::tick);
        look();
    }

    private void look() {
        if (!node.storage().lifecycle().isServing()) return;
        version = node.map().version();
        List<Mover> all = List.copyOf(led.values());
        rate = 0;
        sendingCount = 0;
        for (Mover mover : all) {
            rate += mover.lead.gauge.rate();
            if (mover.isSending()) sendingCount++;
        }
        node.bandwidth().leads(rate);
        for (Mover mover : all) {
            if (mover.isSending()) sendingCount--;
            mover.tick();
            if (mover.isSending()) sendingCount++;
        }
    }

    NodeId self() {
        return self.node();
    }

    /// True if another span may be sent.
    boolean hasPlace() {
        return sendingCount < SENDING_MAX;
    }

    /// Requests a second in all partitions that this node leads.
    long rate() {
        return rate;
    }

    /// The figures of the partitions that this node leads.
    public List<LoadReport.Led> loads() {
        return led.values().stream()
                .map(mover -> mover.lead.gauge.led(mover.lead.epoch))
                .toList();
    }

    /// See [io.quorate.core.table.Distribution#weigh].
    public void weigh(ObjLongConsumer<String> sizes) {
        led.values().forEach(mover -> mover.lead.gauge.weigh(sizes));
    }

    /// The estimated size of the keys with a prefix, in the partitions of a placement that this node leads.
    public long bytesOf(int placement, String prefix) {
        PrefixSet keys = PrefixSet.NONE.with(List.of(prefix), GatherMode.AUTO);
        return led.values().stream()
                .filter(mover -> mover.lead.id.placement() == placement)
                .mapToLong(mover -> mover.lead.gauge.bytesOf(keys::hasKey))
                .sum();
    }

    /// The spans that this node sends.
    public List<LoadReport.Transfer> transfers() {
        return led.values().stream().flatMap(mover -> mover.transfer().stream()).toList();
    }

    /// The partitions whose moves were given up at least so often in a row.
    public List<Integer> restarting(int count) {
        return restarts.atLeast(
                count,
                partition -> Optional.ofNullable(led.get(partition))
                        .filter(Mover::isSending)
                        .isPresent(),
                env.monotonicNanos());
    }

    // ---- Messages ----

    /// Asks the leader of a partition for a split. The wish has to be repeated until the map shows it.
    public void wishSplit(NodeId leader, int partition, byte[] key) {
        send(node.metadata().get().shardOf(PartitionId.of(partition), leader), new MoveMessage.Split(partition, key));
    }

    void ask(ShardId to, Function<RequestId, MoveMessage.Piece> piece, Consumer<MoveMessage.@Nullable Taken> then) {
        long[] dueNanos = {env.monotonicNanos()};
        calls.call(List.of(to), (_, request) -> {
                    if (env.monotonicNanos() - dueNanos[0] < 0) return;
                    MoveMessage.Piece its = piece.apply(request);
                    dueNanos[0] = env.monotonicNanos()
                            + BYTE_NANOS
                                    * its.rows().stream()
                                            .mapToLong(MoveMessage.Row::bytes)
                                            .sum();
                    send(to, its);
                })
                .onAnswer((_, taken) -> then.accept(taken))
                .onEnd(silent -> {
                    if (!silent.isEmpty()) then.accept(null);
                });
    }

    void send(ShardId to, MoveMessage message) {
        if (to.equals(self)) env.schedule(0, () -> take(to, message));
        else channel.send(to, message::encode);
    }

    @Override
    public MessageKind kind() {
        return MessageKind.MOVES;
    }

    @Override
    public void receive(ShardId from, ByteSource message) {
        take(from, MoveMessage.decode(message));
    }

    private void take(ShardId from, MoveMessage message) {
        if (!node.storage().lifecycle().isServing()) return;
        switch (message) {
            case MoveMessage.Piece piece -> {
                Mover target = led.get(piece.move().target().partition().code());
                BiConsumer<MoveMessage.Status, SpanRow.Counts> answer = (status, counts) -> send(
                        from,
                        new MoveMessage.Taken(
                                piece.request(), status, counts, target == null ? List.of() : target.holders()));
                if (target != null) target.receive(piece, answer);
                else answer.accept(MoveMessage.Status.BUSY, SpanRow.Counts.NONE);
            }
            case MoveMessage.Taken taken -> calls.answered(from, taken.request(), taken);
            case MoveMessage.Cancel(Move move) ->
                Optional.ofNullable(led.get(move.target().partition().code())).ifPresent(target -> target.cancel(move));
            case MoveMessage.Split split ->
                Optional.ofNullable(led.get(split.partition())).ifPresent(source -> source.planner.wish(split.key()));
        }
    }
}
