package io.quorate.server;

import io.quorate.core.backup.Gaps;
import io.quorate.core.backup.ObjectSink;
import io.quorate.core.backup.UploadRun;
import io.quorate.core.shard.Shard;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.table.TableCatalog;
import io.quorate.server.cluster.ClusterNode;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/// Runs a node's shard, as a single node or as a node of a cluster. On the shard's thread.
interface Engine {
    @FunctionalInterface
    interface Maker {
        Engine make(ShardTerms terms);
    }

    /// The shard that serves the clients.
    Shard shard();

    /// The tables of the node or its cluster.
    TableCatalog tables();

    /// Replays the commit log, then serves.
    void start(Runnable whenServing);

    /// Backs up everything acknowledged so far: of this node, or of the whole cluster.
    ///
    /// @param then receives the outcome, on the shard's thread
    void backUp(Backups backups, Path folder, Gaps gaps, Consumer<OrderedStore.Outcome> then);

    /// Has the same rows sent to an object store.
    ///
    /// @param sink takes those that a single node sends
    void upload(UploadRun.Wish wish, ObjectSink sink, Consumer<UploadRun.Outcome> then);

    /// The node in its cluster; empty for a single node.
    Optional<ClusterNode> clusterNode();
}
