package io.quorate.core.backup;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.log.SnapshotId;
import io.quorate.core.node.host.RowPieces;
import io.quorate.core.shard.partition.CutViews;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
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

    /// The view of a cut, for a reader on this node; null if this node has none.
    OrderedStore.@Nullable View viewOf(int partition, long cut) {
        CutViews its = views.apply(partition);
        OrderedStore.Applied mark = its == null ? null : its.use(cut);
        return its == null || mark == null ? null : new CutView(its, cut, mark);
    }

    private record CutView(CutViews views, long cut, OrderedStore.Applied applied) implements OrderedStore.View {
        @Override
        public void read(RowKey from, int bytesMax, Consumer<OrderedStore.Fetched<Page>> then) {
            views.read(cut, from, bytesMax, then);
        }

        @Override
        public void close() {
            views.close(cut);
        }
    }
}
