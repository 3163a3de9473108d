package io.quorate.core.backup;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.SnapshotId;
import io.quorate.core.node.host.RowPieces;
import io.quorate.core.shard.partition.CutViews;
import io.quorate.core.store.OrderedStore;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Provides this node's views of a cut to the node that makes a backup of it. All copies have the same view.
///
/// @param views of this node's copy of each partition; null if there is no copy
record CutService(
        ProcessId self,
        IntFunction<@Nullable CutViews> views,
        int pieceBytesMax,
        BiConsumer<NodeId, BackupMessage> messenger) {
    void receive(NodeId from, BackupMessage message) {
        BackupMessage.Subject subject = message.subject();
        CutViews its = views.apply(subject.partition());
        OrderedStore.Applied mark = its == null ? null : its.use(subject.cut());
        if (its == null || mark == null) return; // another copy may have the view
        if (message instanceof BackupMessage.Fetch fetch) {
            its.read(subject.cut(), RowPieces.from(fetch.after()), pieceBytesMax, read -> {
                if (its.use(subject.cut()) != null) messenger.accept(from, OpenViews.answer(fetch, read));
            });
        } else if (message instanceof BackupMessage.Close) {
            its.close(subject.cut());
        } else {
            messenger.accept(from, new BackupMessage.Opened(subject, new SnapshotId(self, 1), mark.time()));
        }
    }
}
