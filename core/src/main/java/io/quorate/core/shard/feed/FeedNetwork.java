package io.quorate.core.shard.feed;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.txn.TxnNetwork;
import io.quorate.core.wire.ByteSource;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Carries [FeedMessage]s between the shards of a cluster, and within one. No message arrives inside a call.
final class FeedNetwork implements PeerService {
    /// Stands for the only shard of a single node.
    private static final ShardId ALONE = new ShardId(new NodeId(0), 0);

    private record Joined(TxnNetwork leaders, PeerChannel channel) {}

    private final ShardEnv env;
    private final BiConsumer<ShardId, FeedMessage> receiver;

    /// Null on a single node.
    private @Nullable Joined joined;

    /// The number of the last question; 0 before the first.
    private long lastId;

    FeedNetwork(ShardEnv env, BiConsumer<ShardId, FeedMessage> receiver) {
        this.env = env;
        this.receiver = receiver;
    }

    void join(TxnNetwork leaders, Function<PeerService, PeerChannel> carriage) {
        joined = new Joined(leaders, carriage.apply(this));
    }

    /// A number that no other question of this shard has, also in its earlier processes.
    long newId() {
        lastId = lastId == 0 ? env.random() >>> 1 | 1 : lastId + 1;
        return lastId;
    }

    /// Null if none is known.
    @Nullable
    ShardId leaderOf(int partition) {
        if (joined == null) return ALONE;
        TxnNetwork.Leader leader = joined.leaders().leaderOf(partition);
        return leader == null ? null : leader.shard();
    }

    void send(ShardId to, FeedMessage message) {
        if (joined == null || to.equals(joined.leaders().shard())) env.schedule(0, () -> receiver.accept(to, message));
        else joined.channel().send(to, sink -> FeedCodec.encode(message, sink));
    }

    @Override
    public MessageKind kind() {
        return MessageKind.FEEDS;
    }

    @Override
    public void receive(ShardId from, ByteSource message) {
        receiver.accept(from, FeedCodec.decode(message));
    }
}
