package io.quorate.server;

import io.quorate.core.backup.Gaps;
import io.quorate.core.backup.ObjectSink;
import io.quorate.core.backup.UploadRun;
import io.quorate.core.overload.AdmissionQueue;
import io.quorate.core.rpc.Timers;
import io.quorate.core.rule.Rules;
import io.quorate.core.runtime.WholeCluster;
import io.quorate.core.shard.Shard;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.table.TableCatalog;
import io.quorate.server.cluster.ClusterNode;
import io.quorate.server.command.Membership;
import io.quorate.server.command.Topology;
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
    public Optional<AdmissionQueue> newQueue(Timers timers) {
        return Optional.of(new AdmissionQueue(
                timers,
                AdmissionQueue.Limits.DEFAULT,
                () -> node.node().distances().farthestNanos(),
                Rules.ALL));
    }

    @Override
    public Optional<Topology> topology() {
        return Optional.of(new Topology(node.self(), node.node().metadata(), node.node()::suspects, node.links()));
    }

    @Override
    public Optional<Membership> membership() {
        return Optional.of(node);
    }

    @Override
    public TableCatalog tables() {
        return node.tables();
    }

    @Override
    public Optional<WholeCluster> wholeCluster() {
        return Optional.of(node.runtime().wholeCluster());
    }

    @Override
    public void start(Runnable whenServing) {
        node.start(whenServing);
    }

    @Override
    public void leave(Runnable then) {
        node.leave(then);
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
