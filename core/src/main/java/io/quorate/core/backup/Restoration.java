package io.quorate.core.backup;

import io.quorate.core.control.bootstrap.Seed;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.host.Recycling;
import io.quorate.core.node.host.RowPieces;
import io.quorate.core.node.metadata.StoredMetadata;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.slots.TableMap;
import io.quorate.core.shard.standalone.Adoption;
import io.quorate.core.store.FeedRows;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.SpanRow;
import io.quorate.core.store.TransactionRows;
import io.quorate.core.store.WriteSet;
import io.quorate.core.wire.MalformedException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.zip.CRC32C;

/// Turns the objects of a backup into the rows of a store: all for a single node, or some for a founder of a cluster.
///
/// For tools and for starting nodes: every call blocks in the ports.
///
/// @param <X> the failure of the ports
public record Restoration<X extends Exception>(Inventory inventory, Source<X> source, Target<X> target) {
    /// The log position of a founder's first state: see [Adoption#asFirstCopy].
    private static final long FIRST_LSN = 1;

    /// The object store.
    @FunctionalInterface
    public interface Source<X extends Exception> {
        /// The bytes of an object before their compression.
        byte[] get(String name) throws X;
    }

    /// The store that is filled. After a crash it has a prefix of the changes.
    public interface Target<X extends Exception> {
        void apply(SortedMap<Integer, OrderedStore.Batch> batches) throws X;

        /// Deletes the rows of a partition.
        void clear(int partition) throws X;

        void flush() throws X;
    }

    private interface Rows<X extends Exception> {
        void take(List<WriteSet.Change.Put> rows) throws X;
    }

    /// Gives an empty store all rows, in the form that a single node has them.
    ///
    /// @return their mark
    /// @throws MalformedException if the objects are damaged
    public OrderedStore.Applied toSingleNode() throws X {
        OrderedStore.Applied mark;
        if (inventory.cluster().isPresent()) {
            mark = join(inventory.cluster().get());
        } else {
            Inventory.Copy only = inventory.copies().getFirst();
            mark = only.mark();
            read(only, rows -> apply(Partitions.ONLY, batch(rows, only.mark())));
            apply(Partitions.ONLY, batch(List.of(), mark));
        }
        target.flush();
        return mark;
    }

    private OrderedStore.Applied join(Metadata metadata) throws X {
        var map = new TableMap(() -> metadata);
        SortedMap<Integer, Inventory.Copy> copies = copies();
        var joined = new JoinedRows();
        joined.generations.witness(inventory.time());
        for (Section section : Section.of(map.partitions())) {
            for (Section.Part part : section.parts()) {
                int partition = part.area.partition();
                Inventory.Copy copy = copies.get(partition);
                if (copy == null) continue;
                var strays = new Strays(Optional.of(map), partition);

                read(
                        copy,
                        rows -> apply(
                                Partitions.ONLY,
                                joined.batch(List.copyOf(joined.take(partition, rows, strays, section)))));
                joined.generations.nextPartition();
            }
            joined.generations.nextSlots();
        }
        OrderedStore.Batch last = joined.batch(joined.last(metadata.tables().opened()));
        apply(Partitions.ONLY, last);
        return last.mark();
    }

    /// True if a founder has yet to fetch its rows, or some of them.
    public static boolean isDue(OrderedStore store) {
        return Recycling.notedLsn(store) == 0;
    }

    /// Gives a founder its replicas, and then the metadata. All replicas of a partition begin with the same state, as
    /// if their logs had been truncated. To be called at each start while [#isDue].
    ///
    /// @param voters the first of `system`
    /// @param marks those of the store: the partitions that an earlier attempt has completed stay
    /// @param progress receives the numbers of complete and of all partitions
    /// @throws MalformedException if the objects are damaged
    public void toFounder(
            Seed seed,
            NodeId self,
            List<NodeId> voters,
            SortedMap<Integer, OrderedStore.Applied> marks,
            BiConsumer<Integer, Integer> progress)
            throws X {
        SortedMap<Integer, Inventory.Copy> copies = copies();
        List<PartitionId> own = seed.partitionsOf(self);
        long time = inventory.time();
        for (int done = 0; done < own.size(); done++) {
            progress.accept(done, own.size());
            PartitionId id = own.get(done);
            OrderedStore.Applied former = marks.get(id.code());
            if (former != null && former.lsn() >= FIRST_LSN) continue;
            target.clear(id.code());
            Inventory.Copy copy = copies.get(id.code());
            if (copy != null)
                read(
                        copy,
                        rows -> apply(
                                id.code(),
                                batch(
                                        rows.stream()
                                                .filter(row -> isKeptBy(id, row.key()))
                                                .toList(),
                                        OrderedStore.Applied.NOTHING)));
            OrderedStore.Applied counts =
                    copy == null || id.isLeaderless() ? OrderedStore.Applied.NOTHING : copy.mark();
            apply(
                    id.code(),
                    Adoption.asFirstCopy(
                            id, new OrderedStore.Applied(0, counts.keyCount(), counts.expiringCount(), time)));
        }
        SortedMap<Integer, OrderedStore.Batch> last = new TreeMap<>(Recycling.noted(FIRST_LSN));
        last.put(
                PartitionId.SYSTEM.code(),
                new OrderedStore.Batch(List.of(), StoredMetadata.first(seed.metadata(), voters)));
        target.apply(last);
        target.flush();
    }

    /// Transactions are over at a cut, and their rows name the nodes of the former cluster. A move goes on as after a
    /// crash. No cursor of a change feed outlives a restore.
    private static boolean isKeptBy(PartitionId partition, RowKey row) {
        return partition.isLeaderless()
                || !TransactionRows.isOne(row) && !FeedRows.isOne(row)
                || row.equals(SpanRow.KEY);
    }

    private SortedMap<Integer, Inventory.Copy> copies() {
        SortedMap<Integer, Inventory.Copy> copies = new TreeMap<>();
        for (Inventory.Copy copy : inventory.copies()) copies.put(copy.partition(), copy);
        return copies;
    }

    private void read(Inventory.Copy copy, Rows<X> rows) throws X {
        var crc = new CRC32C();
        long bytes = 0;
        for (int number = 0; number < copy.objectCount(); number++) {
            byte[] object = source.get(copy.object(number));
            crc.update(object);
            bytes += object.length;
            rows.take(RowPieces.rows(object));
        }
        if (bytes != copy.bytes() || (int) crc.getValue() != copy.crc())
            throw new MalformedException("the objects in " + copy.folder() + " do not match their checksum");
    }

    private static OrderedStore.Batch batch(List<WriteSet.Change.Put> rows, OrderedStore.Applied mark) {
        return new OrderedStore.Batch(List.of(new WriteSet(0, 0, 0, List.copyOf(rows))), mark);
    }

    private void apply(int partition, OrderedStore.Batch batch) throws X {
        target.apply(new TreeMap<>(Collections.singletonMap(partition, batch)));
    }
}
