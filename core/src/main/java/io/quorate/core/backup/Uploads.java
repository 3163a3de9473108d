package io.quorate.core.backup;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.node.host.Replicas;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.wire.ByteSource;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A node's part in the backups of its cluster to an object store: it leads them, and sends its copies.
///
/// All methods are called on the shard's thread, and none blocks.
public final class Uploads implements PeerService {
    private final ProcessId self;
    private final ShardId shard;
    private final ShardEnv env;
    private final KnownCluster cluster;
    private final PeerChannel channel;
    private final BiConsumer<NodeId, BackupMessage> aboutViews;
    private final UploadTasks tasks;
    private ObjectSink sink;
    private @Nullable UploadRun run;

    /// @param aboutViews sends a message to the service that keeps a node's views
    Uploads(
            ProcessId self,
            ShardEnv env,
            Replicas replicas,
            KnownCluster cluster,
            UploadTasks.Views views,
            int pieceBytesMax,
            BiConsumer<NodeId, BackupMessage> aboutViews) {
        this.self = self;
        shard = replicas.shard();
        this.env = env;
        this.cluster = cluster;
        this.aboutViews = aboutViews;
        channel = replicas.carry(this);
        sink = (_, _, _, then) -> env.schedule(0, () -> then.accept(Optional.of("it has no object store")));
        tasks = new UploadTasks(
                env,
                views,
                (target, name, bytes, then) -> sink.put(target, name, bytes, then),
                pieceBytesMax,
                this::say);
    }

    /// Sets the object store to which this node sends its rows.
    public void sendTo(ObjectSink store) {
        sink = store;
    }

    /// Has the nodes send the rows of all partitions, as they were at one moment: see [ClusterBackup#make]. A node
    /// leads one backup at a time.
    ///
    /// @param then receives the outcome, once
    public void make(UploadRun.Wish wish, Consumer<UploadRun.Outcome> then) {
        if (run != null && !run.isOver()) throw new IllegalStateException("a backup is under way");
        run = new UploadRun(env, cluster, wish, new Messenger(), then);
        run.begin();
    }

    private final class Messenger implements UploadRun.Messenger {
        @Override
        public void send(NodeId to, UploadMessage message) {
            say(to, message);
        }

        @Override
        public void keepView(NodeId at, int partition, long cut, boolean isNeeded) {
            var subject = new BackupMessage.Subject(self.start(), 0, partition, cut);
            aboutViews.accept(at, isNeeded ? new BackupMessage.Open(subject) : new BackupMessage.Close(subject));
        }
    }

    private void say(NodeId node, UploadMessage message) {
        ShardId to = message instanceof UploadMessage.Send send
                ? cluster.shardOf(send.task().partition(), node)
                : ShardId.first(node);
        if (to.equals(shard)) env.schedule(0, () -> take(node, message));
        else channel.send(to, message::encode);
    }

    @Override
    public MessageKind kind() {
        return MessageKind.UPLOADS;
    }

    @Override
    public void receive(ShardId from, ByteSource message) {
        UploadMessage.decode(message).ifPresent(known -> take(from.node(), known));
    }

    private void take(NodeId from, UploadMessage message) {
        if (message instanceof UploadMessage.Send send) tasks.receive(from, send);
        else if (run != null) run.receive(from, message);
    }
}
