package io.quorate.core.node.host;

import io.quorate.core.log.Coverage;
import io.quorate.core.log.ReplicaLog;
import io.quorate.core.log.RollingHead;
import io.quorate.core.log.RollingMark;
import io.quorate.core.log.Snapshot;
import io.quorate.core.log.SnapshotChunk;
import io.quorate.core.log.SnapshotId;
import io.quorate.core.log.Snapshots;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.Head;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Snapshots of a partition's rows. Received rows are kept in the store beside the partition's own, under a number that
/// no partition has, with a mark of how far the snapshot has come. A complete snapshot replaces the partition's rows
/// atomically.
///
/// This release sends only rolling snapshots, which name the number of their keys. The last release may also send a
/// snapshot of one moment, to a node that was not connected when it chose. Its keys are counted as they arrive.
public final class RowSnapshots implements Snapshots {
    /// The partition that the rows belong to.
    public interface Owner {
        /// Stops applying entries until [#became].
        ///
        /// @param then runs once no write of the partition is on its way to the store
        void suspend(Runnable then);

        /// The store has durably replaced the partition's state.
        ///
        /// @param applied the mark of the new state
        void became(OrderedStore.Applied applied);

        /// The store has answered, so the partition has a turn to end.
        void progressed();

        /// The store has failed.
        void failed(String why);

        void schedule(long delayNanos, Runnable task);
    }

    /// Delay before a write refused for lack of space, or a failed read, is tried again.
    static final long RETRY_NANOS = 500_000_000;
    /// Added to a partition's number, gives the number for rows that are being received.
    private static final int BESIDE = Integer.MIN_VALUE;

    private static final RowKey FIRST = RowKey.startOf(RowKey.HEAD_SPACE);
    private static final RowKey END = RowKey.startOf(RowKey.END_OF_DATA_SPACES);

    /// The true numbers of keys. This row ends a snapshot of one moment that may have strays, which look like keys.
    private static final RowKey COUNTS = new RowKey(new byte[] {RowKey.META_SPACE, 'k', 'e', 'y', 's'});

    /// A change that the store is asked for.
    ///
    /// @param isOfReceipt whether it is obsolete once the receipt is given up
    private record Change(boolean isOfReceipt, Consumer<Consumer<OrderedStore.Outcome>> change, Runnable then) {}

    /// A snapshot that is being received.
    private record Receipt(Snapshot snapshot, byte[] after, long keyCount, long expiringCount) {
        static Receipt of(OrderedStore.Applied mark) {
            var source = new ByteSource(mark.outline());
            var snapshot = new Snapshot(SnapshotId.decode(source), Coverage.decode(source));
            return new Receipt(snapshot, source.getSized(), mark.keyCount(), mark.expiringCount());
        }

        /// The mark of the part received so far.
        OrderedStore.Applied mark() {
            var sink = new ByteSink(64);
            snapshot.id().encode(sink);
            snapshot.coverage().encode(sink);
            sink.putSized(after);
            return marked(sink.toByteArray());
        }

        /// The mark of the complete snapshot, once it has replaced the rows.
        OrderedStore.Applied whole() {
            return marked(outline(snapshot.coverage()));
        }

        private OrderedStore.Applied marked(byte[] outline) {
            Coverage coverage = snapshot.coverage();
            return new OrderedStore.Applied(
                    coverage.last().offset(), keyCount, expiringCount, coverage.time(), outline);
        }
    }

    private final int partition;
    private final OrderedStore store;
    private final SnapshotTurns turns;
    private final Owner owner;
    /// Changes to ask the store for, one after the other.
    private final ArrayDeque<Change> waiting = new ArrayDeque<>();
    /// True while the store has not answered the last change.
    private boolean isBusy;

    private @Nullable Receipt receipt;
    /// Counts receipts, to recognize answers of the store that belong to an earlier one.
    private long receiptCount;

    /// See [RollingHead#isUrgent].
    private boolean isUrgent;

    /// @param turns the node's turns for sending snapshots
    public RowSnapshots(int partition, OrderedStore store, SnapshotTurns turns, Owner owner) {
        this.partition = partition;
        this.store = store;
        this.turns = turns;
        this.owner = owner;
    }

    /// Encodes a coverage, as it is stored with the rows.
    public static byte[] outline(Coverage coverage) {
        var sink = new ByteSink(32);
        coverage.encode(sink);
        return sink.toByteArray();
    }

    /// The part of the log that rows with this mark contain.
    public static Coverage coverage(OrderedStore.Applied applied) {
        return applied.outline().length == 0 ? Coverage.NOTHING : Coverage.decode(new ByteSource(applied.outline()));
    }

    // ---- Sending ----

    @Override
    public boolean rolls() {
        return true;
    }

    @Override
    public Chunks roll(ReplicaLog log, Rules rules) {
        return new RollingRows(partition, store, log, turns, owner, rules);
    }

    // ---- Receiving ----

    @Override
    public Optional<Unfinished> unfinished() {
        OrderedStore.Applied mark = store.applied(beside());
        if (mark.outline().length == 0) return Optional.empty();
        Receipt former = Receipt.of(mark);
        receipt = former;
        return Optional.of(new Unfinished(former.snapshot(), former.after()));
    }

    private int beside() {
        return BESIDE + partition;
    }

    @Override
    public void begin(Snapshot snapshot) {
        discard();
        receipt = new Receipt(snapshot, new byte[0], 0, 0);
    }

    @Override
    public void receive(SnapshotChunk chunk, Runnable then) {
        Receipt before = receiving();
        if (before.snapshot().id().isRolling()) receiveRolling(before, chunk, then);
        else receiveRows(before, chunk, then);
    }

    private void receiveRolling(Receipt before, SnapshotChunk chunk, Runnable then) {
        var source = new ByteSource(chunk.bytes());
        RollingHead head = RollingHead.decode(source);
        List<WriteSet> writes = new ArrayList<>();
        while (source.remaining() > 0) writes.add(WriteSet.decode(source));
        isUrgent = head.isUrgent();
        RollingMark mark = head.mark();
        keep(
                writes,
                new Receipt(head.revise(before.snapshot()), chunk.next(), mark.keyCount(), mark.expiringCount()),
                then);
    }

    private void receiveRows(Receipt before, SnapshotChunk chunk, Runnable then) {
        List<WriteSet.Change> rows = new ArrayList<>();
        long keyCount = before.keyCount();
        long expiringCount = before.expiringCount();
        if (chunk.after().length == 0 && keyCount > 0) {
            // A former process received all rows but did not install them; they are received again.
            rows.add(new WriteSet.Change.DeleteRange(FIRST, END));
            keyCount = 0;
            expiringCount = 0;
        }
        for (WriteSet.Change.Put row : RowPieces.rows(chunk)) {
            if (row.key().equals(COUNTS)) {
                var counts = new ByteSource(row.value());
                keyCount = counts.getLong();
                expiringCount = counts.getLong();
                continue;
            }
            rows.add(row);
            if (row.key().kind() != RowKey.HEAD_SPACE) continue;
            keyCount++;
            if (Head.decode(row.value()).expires()) expiringCount++;
        }
        var after = new Receipt(before.snapshot(), chunk.next(), keyCount, expiringCount);
        keep(List.of(new WriteSet(0, 0, 0, rows)), after, then);
    }

    private void keep(List<WriteSet> writes, Receipt after, Runnable then) {
        var batch = new OrderedStore.Batch(writes, after.mark());
        var batches = new TreeMap<>(Collections.singletonMap(beside(), batch));
        long receipts = receiptCount;
        ask(new Change(true, done -> store.apply(batches, done), () -> {
            if (receipts != receiptCount) return;
            receipt = after;
            then.run();
        }));
    }

    private Receipt receiving() {
        if (receipt == null) throw new IllegalStateException("nothing is being received");
        return receipt;
    }

    @Override
    public void install(Runnable then) {
        OrderedStore.Applied mark = receiving().whole();
        // A replica that has had rows may be needed for a majority, or be about to lead.
        long periodNanos = isUrgent || store.applied(partition).lsn() > 0 ? 0 : SharedFlushes.NEW_COPY_NANOS;
        change(done -> store.replace(partition, beside(), mark, done), mark, periodNanos, then);
    }

    @Override
    public void discard() {
        receiptCount++;
        receipt = null;
        waiting.removeIf(Change::isOfReceipt);
        ask(new Change(true, done -> store.clear(beside(), done), () -> {}));
    }

    @Override
    public void drop(Runnable then) {
        change(
                done -> store.clear(partition, done),
                OrderedStore.Applied.NOTHING,
                SharedFlushes.DROPPED_COPY_NANOS,
                then);
    }

    /// Replaces the partition's state. The change is durable before the owner learns of it.
    private void change(
            Consumer<Consumer<OrderedStore.Outcome>> change,
            OrderedStore.Applied mark,
            long periodNanos,
            Runnable then) {
        owner.suspend(() -> {
            ask(new Change(false, change, () -> {}));
            ask(new Change(false, done -> turns.flushes().flush(store, periodNanos, owner::schedule, done), () -> {
                receipt = null;
                owner.became(mark);
                then.run();
            }));
        });
    }

    private void ask(Change change) {
        waiting.add(change);
        goOn();
    }

    private void goOn() {
        if (isBusy || waiting.isEmpty()) return;
        isBusy = true;
        carryOut(waiting.remove());
    }

    private void carryOut(Change change) {
        change.change().accept(outcome -> {
            switch (outcome) {
                case OrderedStore.Outcome.Done _ -> {
                    isBusy = false;
                    change.then().run();
                    goOn();
                    owner.progressed();
                }
                case OrderedStore.Outcome.NoSpace _ -> owner.schedule(RETRY_NANOS, () -> carryOut(change));
                case OrderedStore.Outcome.Failed failed -> owner.failed(failed.message());
            }
        });
    }
}
