package io.quorate.server;

import io.quorate.core.backup.Gaps;
import io.quorate.core.store.OrderedStore;
import io.quorate.server.backup.S3Backups;
import io.quorate.server.backup.Schedule;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.S3Address;
import io.quorate.storage.SeriesFile;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/// A node as the [Schedule] of backups sees it. In a cluster, the controller makes the backups.
///
/// @param folder the data folder
record ScheduledNode(ShardHost host, Engine engine, Path folder) implements Schedule.Owner {
    @Override
    public Configuration configuration() {
        return host.configuration();
    }

    @Override
    public S3Backups.Work<String> name() {
        Optional<String> cluster = engine.clusterNode()
                .map(node -> Long.toHexString(node.node().metadata().clusterId()));
        return cluster.isPresent() ? cluster::get : () -> SeriesFile.readOrDraw(folder);
    }

    @Override
    public boolean isInCharge() {
        return engine.clusterNode()
                .map(node -> node.node().controller().equals(Optional.of(node.self())))
                .orElse(true);
    }

    @Override
    public void backUp(S3Address place, Consumer<OrderedStore.Outcome> then) {
        host.backUp(place, new Gaps(false), then);
    }
}
