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

/// A shard of a cluster's node.
///
/// @param node the node's protocols and its shard
record ClusterEngine(ClusterNode node) implements Engine {
    @Override
    public Shard shard() {
        return node.shard();
    }

    @Override
    public TableCatalog tables() {
        return node.tables();
    }

    @Override
    public void start(Runnable whenServing) {
        node.start(whenServing);
    }

    @Override
    public void backUp(Backups backups, Path folder, Gaps gaps, Consumer<OrderedStore.Outcome> then) {
        backups.ofCluster(node, folder, gaps, then);
    }

    @Override
    public void upload(UploadRun.Wish wish, ObjectSink sink, Consumer<UploadRun.Outcome> then) {
        node.runtime().backup().uploads().make(wish, then);
    }

    @Override
    public Optional<ClusterNode> clusterNode() {
        return Optional.of(node);
    }
}
