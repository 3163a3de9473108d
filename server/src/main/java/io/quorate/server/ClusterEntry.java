package io.quorate.server;

import io.quorate.core.backup.Restoration;
import io.quorate.core.control.bootstrap.Founding;
import io.quorate.core.control.bootstrap.Seed;
import io.quorate.core.control.bootstrap.Standing;
import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.shard.standalone.Adoption;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.table.Table;
import io.quorate.server.log.NodeLog;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Brings a node into its cluster, whether its data folder is empty, holds a part of the cluster's data, or holds the
/// data of a single node, which becomes the cluster's ([Adoption]). A founder of a restored cluster fetches its share
/// ([SeedFetch]).
///
/// On the shard's thread.
final class ClusterEntry {
    /// Closes and reopens the data: the store reads its applied position only when it is opened.
    @FunctionalInterface
    interface Reopening {
        void reopen(int shardCount, Consumer<Storage> then);
    }

    private final ClusterPorts ports;
    private Storage storage;
    private final Reopening reopening;
    private final BiConsumer<Standing, Storage> entered;
    private final Consumer<String> refused;

    /// @param entered called when the node belongs to a cluster, with the node's data
    /// @param refused receives the reason why the node cannot join
    ClusterEntry(
            ClusterPorts ports,
            Storage storage,
            Reopening reopening,
            BiConsumer<Standing, Storage> entered,
            Consumer<String> refused) {
        this.ports = ports;
        this.storage = storage;
        this.reopening = reopening;
        this.entered = entered;
        this.refused = refused;
    }

    void begin() {
        if (ports.isSettled() || !storage.hasData()) {
            gather(Optional.empty());
            return;
        }
        Adoption.settle(
                storage.first().store(),
                storage.first().recovered().records(),
                done(() -> Adoption.tables(storage.first().store(), tables -> {
                    if (tables.isPresent()) gather(tables);
                    else refused.accept("the node's tables cannot be read: restore the data folder from a backup");
                })));
    }

    /// @param tables tables of the single node whose data the folder holds
    private void gather(Optional<List<Table>> tables) {
        ports.gather(
                tables,
                standing -> withShards(standing, () -> {
                    if (tables.isPresent() || Adoption.isDue(storage.first().store())) adopt(standing);
                    else if (lacksSeed(standing)) restore(standing);
                    else entered.accept(standing, storage);
                }),
                refused);
    }

    /// Opens the files of as many shards as the cluster has.
    private void withShards(Standing standing, Runnable then) {
        int count = ports.shardCount(standing);
        Runnable mark = () -> storage.needsShards(ShardCounts.founded(standing)).ifPresentOrElse(refused, then);
        if (count <= storage.shards().size()) {
            mark.run();
            return;
        }
        reopening.reopen(count, reopened -> {
            storage = reopened;
            mark.run();
        });
    }

    private boolean lacksSeed(Standing standing) {
        return standing.cluster().flatMap(Standing.Belonging::seed).isPresent()
                && Restoration.isDue(storage.first().store());
    }

    private void restore(Standing standing) {
        try {
            SettingsStart.markRestored(storage);
        } catch (IOException failure) {
            refused.accept("the data folder cannot be written: " + failure);
            return;
        }
        long began = System.nanoTime();
        ports.waitFor("restoring a backup");
        ports.answerFounders();
        Seed seed = standing.cluster().flatMap(Standing.Belonging::seed).orElseThrow();
        NodeLog.info("cluster.restores", "from", seed.source());
        new SeedFetch(ports.loop(), storage, seed.metadata(), ports::waitFor)
                .begin(
                        standing,
                        failure -> failure.ifPresentOrElse(
                                refused,
                                () -> reopening.reopen(storage.shards().size(), reopened -> {
                                    NodeLog.info("cluster.restored", "millis", (System.nanoTime() - began) / 1_000_000);
                                    entered.accept(standing, reopened);
                                })));
    }

    private void adopt(Standing standing) {
        Change.Formed founding = standing.cluster()
                .flatMap(Standing.Belonging::founding)
                .orElseThrow(() -> new IllegalStateException(
                        "the folder holds single-node data, but other nodes formed the cluster"));
        long began = System.nanoTime();
        ports.waitFor("the single node's data is being divided into partitions");
        NodeLog.info("cluster.adopts", "what", "the single node's data");
        Metadata first = Founding.metadata(founding);
        Adoption.divide(
                storage.storesOf(first),
                first,
                done(() -> reopening.reopen(storage.shards().size(), reopened -> {
                    NodeLog.info("cluster.adopted", "millis", (System.nanoTime() - began) / 1_000_000);
                    entered.accept(standing, reopened);
                })));
    }

    private Consumer<OrderedStore.Outcome> done(Runnable next) {
        return outcome -> {
            switch (outcome) {
                case OrderedStore.Outcome.Done _ -> next.run();
                case OrderedStore.Outcome.NoSpace(String message) ->
                    refused.accept("the single node's data needs free space of its own size to become the cluster's: "
                            + message + "; free some disk space and start again, nothing is lost");
                case OrderedStore.Outcome.Failed(String message) -> refused.accept(message);
            }
        };
    }
}
