package io.quorate.core.backup;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.node.host.Replicas;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.wire.ByteSource;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A node's part in the backups of its cluster: it makes backups, and provides its copies to other nodes that make one.
///
/// All methods are called on the shard's thread, and none blocks.
public final class ClusterBackup implements PeerService {
    private final ProcessId self;
    private final ShardId shard;
    private final ShardEnv env;
    private final KnownCluster cluster;
    private final PeerChannel carriage;
    private final OpenViews views;
    private final CutService cuts;
    private final Uploads uploads;
    private @Nullable BackupRun copying;
    private long lastNumber;

    /// @param replicas the node's replicas, whose frames carry the messages
    /// @param store the store of their rows
    /// @param pieceBytesMax approximate size of a piece of rows, bytes: see [io.quorate.core.log.LogLimits]
    public ClusterBackup(
            ProcessId self,
            ShardEnv env,
            Replicas replicas,
            OrderedStore store,
            int pieceBytesMax,
            KnownCluster cluster) {
        this.self = self;
        shard = replicas.shard();
        this.env = env;
        this.cluster = cluster;
        carriage = replicas.carry(this);
        views = new OpenViews(self, env, replicas, store, pieceBytesMax, this::say);
        cuts = new CutService(self, cluster::viewsOf, pieceBytesMax, this::say);
        uploads = new Uploads(self, env, replicas, cluster, this::viewOf, pieceBytesMax, this::say);
    }

    /// The backups to an object store, which use the same views.
    public Uploads uploads() {
        return uploads;
    }

    private OrderedStore.@Nullable View viewOf(NodeId asker, UploadMessage.Task task) {
        if (task.cut() != 0) return cuts.viewOf(task.partition(), task.cut());
        return views.keep(asker, new BackupMessage.Subject(task.backup(), task.number(), task.partition(), 0));
    }

    /// Copies the rows of all partitions. A node makes one backup at a time, on its first shard.
    ///
    /// The backup has all partitions with leaders as they were at one moment between this call and the end. Until
    /// the cluster takes cuts, each partition has a moment of its own.
    ///
    /// @param sink receives the rows, in the form that a single node has them
    /// @param gaps receives the partitions that are left out
    /// @param then receives the outcome, once: whether the sink has all rows
    public void make(RowSink sink, Gaps gaps, Consumer<OrderedStore.Outcome> then) {
        if (copying != null && !copying.isOver()) throw new IllegalStateException("a backup is under way");
        copying = new BackupRun(self, () -> ++lastNumber, env, cluster, sink, gaps, this::say, then);
        copying.begin();
    }

    /// Questions go to the shard with the partition, and answers to the first one, which makes a node's backups.
    private void say(NodeId node, BackupMessage message) {
        boolean isQuestion = message instanceof BackupMessage.Open
                || message instanceof BackupMessage.Fetch
                || message instanceof BackupMessage.Close;
        ShardId to = isQuestion ? cluster.shardOf(message.subject().partition(), node) : ShardId.first(node);
        if (to.equals(shard)) env.schedule(0, () -> take(node, message));
        else carriage.send(to, message::encode);
    }

    @Override
    public MessageKind kind() {
        return MessageKind.BACKUP;
    }

    @Override
    public void receive(ShardId from, ByteSource message) {
        take(from.node(), BackupMessage.decode(message));
    }

    private void take(NodeId from, BackupMessage message) {
        switch (message) {
            case BackupMessage.Open open when open.subject().cut() == 0 -> views.receive(from, open);
            case BackupMessage.Fetch fetch when fetch.subject().cut() == 0 -> views.receive(from, fetch);
            case BackupMessage.Open _, BackupMessage.Fetch _, BackupMessage.Close _ -> cuts.receive(from, message);
            case BackupMessage.Opened opened -> {
                if (copying != null) copying.receive(from, opened);
            }
            case BackupMessage.Piece piece -> {
                if (copying != null) copying.receive(from, piece);
            }
            case BackupMessage.Unreadable unreadable -> {
                if (copying != null) copying.receive(from, unreadable);
            }
        }
    }
}
