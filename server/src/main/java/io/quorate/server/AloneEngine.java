package io.quorate.server;

import io.quorate.core.backup.Gaps;
import io.quorate.core.backup.ObjectSink;
import io.quorate.core.backup.UploadRun;
import io.quorate.core.backup.ViewUpload;
import io.quorate.core.command.Command;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.log.LogLimits;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.standalone.StandaloneTables;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.table.Division;
import io.quorate.core.table.TableCatalog;
import io.quorate.server.cluster.ClusterNode;
import io.quorate.storage.OriginFile;
import io.quorate.storage.SeriesFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// A single node, with a commit log of its own.
final class AloneEngine implements Engine {
    private final Storage storage;
    private final StandaloneTables tables;
    private final Shard shard;

    /// @param division that of the table `default` in a cluster that this node may form later
    AloneEngine(Storage storage, Division division, ShardTerms terms) {
        this.storage = storage;
        tables = new StandaloneTables(division);
        List<Command> commands = new ArrayList<>(terms.commands());
        commands.addAll(terms.services().commands());
        shard = new Shard(
                terms.env(),
                commands,
                storage.first().store(),
                storage.first()::log,
                terms.config(),
                Rules.ALL,
                terms.observer(),
                tables,
                OriginFile.read(storage.folder()),
                SeriesFile.identity(storage.folder()));
        shard.keepWayBack(storage.keepsWayBack());
        terms.services().serve(shard);
    }

    @Override
    public Shard shard() {
        return shard;
    }

    @Override
    public TableCatalog tables() {
        return tables;
    }

    @Override
    public void start(Runnable whenServing) {
        shard.start(storage.first().recovered().records(), whenServing);
    }

    @Override
    public void backUp(Backups backups, Path folder, Gaps gaps, Consumer<OrderedStore.Outcome> then) {
        backups.ofNode(shard, storage.first().store(), folder, then);
    }

    @Override
    public void upload(UploadRun.Wish wish, ObjectSink sink, Consumer<UploadRun.Outcome> then) {
        shard.checkpoint(outcome -> {
            switch (outcome) {
                case OrderedStore.Outcome.Failed(String why) -> then.accept(new UploadRun.Outcome.Failed(why));
                case OrderedStore.Outcome.NoSpace(String why) ->
                    then.accept(new UploadRun.Outcome.Failed("the disk is full: " + why));
                case OrderedStore.Outcome.Done _ ->
                    storage.first().store().open(Shard.ONLY_PARTITION, view -> {
                        Consumer<UploadRun.Outcome> end = then.andThen(_ -> view.close());
                        ViewUpload.ofSingleNode(
                                view,
                                wish.id(),
                                new ViewUpload.Way(sink, wish.target(), LogLimits.DEFAULT.chunkBytesMax()),
                                copy -> end.accept(new UploadRun.Outcome.Sent(Metadata.EMPTY, List.of(copy))),
                                why -> end.accept(new UploadRun.Outcome.Failed(why)));
                    });
            }
        });
    }

    @Override
    public Optional<ClusterNode> clusterNode() {
        return Optional.empty();
    }
}
