package io.quorate.core.shard.feed;

import io.quorate.core.command.Command;
import io.quorate.core.command.ValueTypes;
import io.quorate.core.identity.ShardId;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.shard.partition.PartitionContext;
import io.quorate.core.shard.partition.PartitionObserver;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.slots.FeedMap;
import io.quorate.core.txn.TxnNetwork;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The change feeds of a shard. They cost nothing until a table has had one.
public final class ChangeFeeds {
    /// Tells whether a connection's user may send a command.
    @FunctionalInterface
    public interface Rights {
        boolean allow(Connection connection, Command command, byte[][] arguments);
    }

    /// This shard's part of a feed.
    ///
    /// @param bytes those of the events in the partitions that it leads
    /// @param delayMillis the greatest age of an event that it has lately given to a reader, or the time for which
    ///     its readers have been waiting for a partition
    public record Figures(long bytes, long delayMillis) {
        /// The figures of two shards together.
        public Figures plus(Figures other) {
            return new Figures(bytes + other.bytes, Math.max(delayMillis, other.delayMillis));
        }
    }

    private final ShardContext shard;
    private final ValueTypes types;
    private final long readBytesMax;
    private final FeedNetwork network;
    private final LedFeeds led;
    private final Pages pages;
    private final Budgets budgets;
    private final Readers readers;
    private @Nullable Recorder recorder;

    /// @param readsAll true if a connection's user may read all keys
    public ChangeFeeds(
            ShardContext shard,
            PartitionContext storage,
            ValueTypes types,
            Rights rights,
            Predicate<Connection> readsAll) {
        this.shard = shard;
        this.types = types;
        readBytesMax = storage.memory().readBytesMax();
        network = new FeedNetwork(shard.env(), this::receive);
        led = new LedFeeds(shard, storage, network);
        pages = new Pages(shard, network, readBytesMax);
        budgets = new Budgets(shard, network, led);
        readers = new Readers(shard, network, types, rights, readsAll);
        storage.keyEvents().recordWith(this::recorder);
    }

    /// Connects this shard to the others of a cluster.
    ///
    /// @param leaders knows the leaders of the partitions
    public void join(TxnNetwork leaders, Function<PeerService, PeerChannel> carriage) {
        network.join(leaders, carriage);
    }

    public Command command() {
        return readers.command();
    }

    public PartitionObserver observer() {
        return led;
    }

    private @Nullable Recorder recorder() {
        FeedMap map = shard.partitions().feeds();
        if (map.digest() == 0) return null;
        if (recorder == null || !recorder.map.equals(map)) recorder = new Recorder(map, types, readBytesMax);
        return recorder;
    }

    private void receive(ShardId from, FeedMessage message) {
        if (!shard.lifecycle().isServing()) return;
        switch (message) {
            case FeedMessage.Ask ask -> pages.answer(from, ask, led.ledger(ask.feed(), ask.partition()));
            case FeedMessage.Answer answer -> readers.receive(answer);
            case FeedMessage.News news -> readers.receive(news);
            case FeedMessage.Size size -> budgets.receive(size);
            case FeedMessage.Cut cut -> {
                Ledger ledger = led.ledger(cut.feed(), cut.partition());
                if (ledger != null) ledger.cut(cut.stamp(), cut.doomed());
            }
        }
    }

    /// To be called several times a second.
    public void tick() {
        if (shard.partitions().feeds().isUnused()) return;
        led.tick();
        budgets.tick();
        readers.tick();
    }

    /// Forgets the request of a client that has left.
    public void forget(Connection connection) {
        readers.forget(connection);
    }

    /// Ends the wait of a connection for events, if it waits.
    ///
    /// @param asError whether it gets an error, instead of the reply at the end of its time
    public void unblock(Connection connection, boolean asError) {
        readers.interrupt(connection, asError ? "UNBLOCKED client unblocked via CLIENT UNBLOCK" : null);
    }

    /// Answers all readers, because the shard has stopped.
    public void stopped() {
        readers.stopped();
    }

    /// Empty if the table has no feed.
    public Optional<Figures> figuresOf(String table) {
        return Optional.ofNullable(shard.partitions().feeds().find(table))
                .map(site -> new Figures(
                        led.ledgersOf(site.number()).stream()
                                .mapToLong(ledger -> ledger.sizes().bytes())
                                .sum(),
                        readers.delayMillis(site.number())));
    }
}
