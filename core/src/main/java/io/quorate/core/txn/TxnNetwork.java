package io.quorate.core.txn;

import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.rpc.Timers;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Carries the messages of transactions between the nodes of a cluster, and within this one.
public final class TxnNetwork implements PeerService {
    /// The leader of a partition in an epoch.
    public record Leader(ShardId shard, long epoch) {}

    /// This node's knowledge of leaders.
    @FunctionalInterface
    public interface Directory {
        /// The newest known leader of a partition; null if there is none, or its process seems to have ended.
        @Nullable
        Leader leaderOf(int partition);
    }

    private record Joined(ProcessId self, ShardId shard, Directory directory, PeerChannel channel) {}

    private final Timers timers;
    /// Messages to this shard itself, which are delivered at the end of the turn.
    private final ArrayDeque<TxnMessage> own = new ArrayDeque<>();

    private BiConsumer<ShardId, TxnMessage> receiver = (_, _) -> {};
    /// Null on a single node.
    private @Nullable Joined joined;

    public TxnNetwork(Timers timers) {
        this.timers = timers;
    }

    /// Sets the receiver of all messages.
    public void deliverTo(BiConsumer<ShardId, TxnMessage> its) {
        receiver = its;
    }

    /// Connects this node to the others.
    public void join(ProcessId self, ShardId shard, Directory directory, Function<PeerService, PeerChannel> carriage) {
        joined = new Joined(self, shard, directory, carriage.apply(this));
    }

    public ProcessId self() {
        return Objects.requireNonNull(joined).self();
    }

    public ShardId shard() {
        return Objects.requireNonNull(joined).shard();
    }

    /// See [Directory#leaderOf].
    public @Nullable Leader leaderOf(int partition) {
        return Objects.requireNonNull(joined).directory().leaderOf(partition);
    }

    /// Sends a message, which never arrives inside the call.
    public void send(ShardId to, TxnMessage message) {
        if (!to.equals(shard())) {
            Objects.requireNonNull(joined).channel().send(to, sink -> TxnCodec.encode(message, sink));
            return;
        }
        if (own.isEmpty()) timers.schedule(0, this::deliverOwn);
        own.add(message);
    }

    /// Sends a message to the leader of its partition, if one is known.
    public void send(TxnMessage.ToLeader message) {
        Leader leader = leaderOf(message.header().partition());
        if (leader != null) send(leader.shard(), message);
    }

    private void deliverOwn() {
        List<TxnMessage> due = List.copyOf(own);
        own.clear();
        for (TxnMessage message : due) receiver.accept(shard(), message);
    }

    @Override
    public MessageKind kind() {
        return MessageKind.TRANSACTIONS;
    }

    @Override
    public void receive(ShardId from, ByteSource message) {
        TxnMessage decoded = TxnCodec.decode(message);
        receiver.accept(from, decoded);
    }
}
