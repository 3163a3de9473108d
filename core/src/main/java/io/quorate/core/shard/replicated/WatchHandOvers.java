package io.quorate.core.shard.replicated;

import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.log.Position;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.multi.CarriedWatch;
import io.quorate.core.shard.multi.Watches;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.shard.partition.PartitionObserver;
import io.quorate.core.wire.ByteSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/// Carries the watches of a partition from a leader that hands over to its successor.
///
/// The message leaves before the controller hears that the leader is ready. If it is lost or late, the transactions of
/// these watches answer nil.
public final class WatchHandOvers implements PartitionObserver, PeerService {
    /// Time for which an offer is kept: several times as long as a hand-over may take.
    private static final long OFFER_NANOS = 10_000_000_000L;

    /// Watches that were intact when the partition's log ended at `end`.
    ///
    /// @param tablesIndex that of the sender's metadata. A change of the tables may give keys away without a record
    private record Offer(Position end, long tablesIndex, List<CarriedWatch> watches) {}

    private final PartitionContext storage;
    private final Watches watches;
    private final Supplier<Metadata> metadata;
    private final PeerChannel channel;

    /// The newest offer for each partition.
    private final Map<Integer, Offer> offers = new TreeMap<>();

    private WatchHandOvers(
            PartitionContext storage,
            Watches watches,
            Supplier<Metadata> metadata,
            Function<PeerService, PeerChannel> carry) {
        this.storage = storage;
        this.watches = watches;
        this.metadata = metadata;
        channel = carry.apply(this);
    }

    /// Attaches the service to a shard and to its node.
    public static void join(
            PartitionContext storage,
            Watches watches,
            Supplier<Metadata> metadata,
            Function<PeerService, PeerChannel> carry) {
        storage.observers().add(new WatchHandOvers(storage, watches, metadata, carry));
    }

    @Override
    public MessageKind kind() {
        return MessageKind.WATCHES;
    }

    @Override
    public void handsOver(int partition, NodeId successor, Position end) {
        List<CarriedWatch> carried = watches.carry(partition, _ -> true);
        if (carried.isEmpty()) return;
        Metadata now = metadata.get();
        channel.send(now.shardOf(PartitionId.of(partition), successor), sink -> {
            sink.putInt(partition);
            end.encode(sink);
            sink.putVarint(now.tables().index());
            CarriedWatch.encode(carried, sink);
        });
    }

    @Override
    public void receive(ShardId from, ByteSource message) {
        int partition = message.getInt();
        var offer = new Offer(Position.decode(message), message.getVarint(), CarriedWatch.decode(message));
        offers.merge(partition, offer, (known, next) -> known.end().compareTo(next.end()) > 0 ? known : next);
        storage.env().schedule(OFFER_NANOS, () -> offers.remove(partition, offer));
    }

    @Override
    public void inherits(int partition, Position end) {
        Offer offer = offers.remove(partition);
        if (offer == null || offer.tablesIndex() != metadata.get().tables().index()) return;
        if (offer.end().equals(end) || !storage.rules().hold(Rule.WATCH_NEEDS_SAME_LOG))
            watches.adoptOwn(partition, offer.watches());
    }
}
