package io.quorate.core.backup;

import io.quorate.core.node.host.RowPieces;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.wire.ByteSink;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/// Sends the rows of one view to an object store, one object at a time.
public final class ViewUpload {
    /// An object is complete with so many bytes: few requests, and little memory.
    private static final int OBJECT_BYTES = 4 << 20;

    /// The first row of a single node: its tables lie behind the store's own mark, and before all keys.
    private static final RowKey BEHIND_MARK = new RowKey(new byte[] {RowKey.META_SPACE, 'b'});

    /// The way of the rows.
    ///
    /// @param target the address of the backup
    /// @param pieceBytesMax size of one read, and so of the work in one turn
    public record Way(ObjectSink sink, String target, int pieceBytesMax) {}

    private final OrderedStore.View view;
    private final int partition;
    private final String folder;
    private final Way way;
    private final Consumer<Inventory.Copy> sent;
    private final Consumer<String> failed;
    private final CRC32C crc = new CRC32C();
    private ByteSink object = new ByteSink(Long.BYTES);
    private int objectCount;
    private long bytes;
    private long stepCount;
    private boolean isOver;

    /// @param folder the beginning of the objects' names
    ViewUpload(
            OrderedStore.View view,
            int partition,
            String folder,
            Way way,
            Consumer<Inventory.Copy> sent,
            Consumer<String> failed) {
        this.view = view;
        this.partition = partition;
        this.folder = folder;
        this.way = way;
        this.sent = sent;
        this.failed = failed;
    }

    /// Sends all rows of a single node. The caller closes the view once either receiver has run.
    ///
    /// @param id that of the backup
    public static void ofSingleNode(
            OrderedStore.View view, long id, Way way, Consumer<Inventory.Copy> sent, Consumer<String> failed) {
        new ViewUpload(view, Partitions.ONLY, Inventory.folderOf(id), way, sent, failed).readFrom(BEHIND_MARK);
    }

    /// Sends the rows of a cluster's partition.
    void begin() {
        readFrom(RowPieces.from(new byte[0]));
    }

    /// Grows with each piece that is read, and each object that is stored.
    long stepCount() {
        return stepCount;
    }

    OrderedStore.View view() {
        return view;
    }

    /// Ends the upload without a word.
    void stop() {
        isOver = true;
    }

    private void readFrom(RowKey from) {
        view.read(from, way.pieceBytesMax(), fetched -> {
            if (isOver) return;
            switch (fetched) {
                case OrderedStore.Fetched.Value<Page>(Page page) -> take(page);
                case OrderedStore.Fetched.Unreadable<Page>(String why) ->
                    failed.accept("its rows cannot be read: " + why);
            }
        });
    }

    private void take(Page page) {
        stepCount++;
        RowPieces.append(page, object);
        if (object.size() == 0 || object.size() < OBJECT_BYTES && page.next().isPresent()) {
            goOn(page.next());
            return;
        }
        byte[] whole = object.toByteArray();
        object = new ByteSink(Long.BYTES);
        crc.update(whole);
        bytes += whole.length;
        Optional<RowKey> next = page.next();
        way.sink().put(way.target(), Inventory.objectIn(folder, objectCount++), whole, failure -> {
            if (isOver) return;
            stepCount++;
            failure.ifPresentOrElse(failed, () -> goOn(next));
        });
    }

    private void goOn(Optional<RowKey> next) {
        if (next.isPresent()) {
            readFrom(next.get());
            return;
        }
        OrderedStore.Applied its = view.applied();
        var mark = new OrderedStore.Applied(its.lsn(), its.keyCount(), its.expiringCount(), its.time());
        sent.accept(new Inventory.Copy(partition, folder, objectCount, bytes, (int) crc.getValue(), mark));
    }
}
