package io.quorate.core.node.host;

import io.quorate.core.log.Coverage;
import io.quorate.core.log.Entry;
import io.quorate.core.log.Position;
import io.quorate.core.log.ReplicaLog;
import io.quorate.core.log.RollingHead;
import io.quorate.core.log.RollingMark;
import io.quorate.core.log.SnapshotChunk;
import io.quorate.core.log.Snapshots;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.WriteSet;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reads the chunks of a rolling snapshot for one receiver. Each has the next writes to the rows of earlier chunks, and
/// a page of the store's present rows. So neither old rows nor old entries are kept for long.
///
/// Writes do not count against the [Bandwidth], because any follower gets them. A write to a later row is left out, and
/// the page grows by its size instead. So the rest shrinks at the allowed rate, however fast clients add to it.
final class RollingRows implements Snapshots.Chunks {
    /// A chunk covers at most so many times its usual size in entries.
    private static final int ENTRY_CHUNKS = 4;

    /// A log with the entries of so many chunks in memory takes much of its shard's writes.
    private static final int BUSY_CHUNKS = 8;

    private static final long LOOK_NANOS = 20_000_000;
    private static final byte[] NONE = new byte[0];

    private final int partition;
    private final OrderedStore store;
    private final ReplicaLog log;
    private final SnapshotTurns turns;
    private final Bandwidth bandwidth;
    private final RowSnapshots.Owner owner;
    private final Rules rules;

    /// Null unless this snapshot has a turn.
    private SnapshotTurns.@Nullable Transfer transfer;

    /// When the last chunk was begun, if that was after a whole rest; else null.
    private @Nullable Long stepNanos;

    private boolean isClosed;

    RollingRows(
            int partition,
            OrderedStore store,
            ReplicaLog log,
            SnapshotTurns turns,
            RowSnapshots.Owner owner,
            Rules rules) {
        this.partition = partition;
        this.store = store;
        this.log = log;
        this.turns = turns;
        this.owner = owner;
        this.rules = rules;
        bandwidth = turns.bandwidth();
    }

    @Override
    public void read(byte[] after, int bytesMax, Consumer<SnapshotChunk> then) {
        if (isClosed) return;
        if (stepNanos != null) bandwidth.worked(stepNanos);
        stepNanos = null;
        var read = new Read(after, bytesMax, then);
        // A snapshot that keeps beginning again must not keep others waiting.
        if (after.length > 0 && read.from().isEmpty()) endTurn();
        if (transfer != null) {
            read.pace();
            return;
        }
        turns.ask(() -> {
            transfer = turns.begin(partition);
            if (isClosed) endTurn();
            else read.pace();
        });
    }

    @Override
    public void close() {
        isClosed = true;
        endTurn();
    }

    private void endTurn() {
        SnapshotTurns.Transfer ended = transfer;
        transfer = null;
        stepNanos = null;
        if (ended != null) turns.end(ended);
    }

    /// The making of one chunk.
    private final class Read {
        private final byte[] after;
        private final int bytesMax;
        private final Consumer<SnapshotChunk> then;
        private final long restedNanos = turns.nowNanos() + bandwidth.restNanos();
        private final List<WriteSet> writes = new ArrayList<>();

        /// Bytes of the writes to later rows.
        private long sparedBytes;

        private long pageBytes;

        Read(byte[] after, int bytesMax, Consumer<SnapshotChunk> then) {
            this.after = after;
            this.bytesMax = bytesMax;
            this.then = then;
        }

        /// The receiver's place; empty if the snapshot has to begin.
        Optional<RollingMark> from() {
            return after.length == 0
                    ? Optional.empty()
                    : Optional.of(RollingMark.decode(after)).filter(mark -> mark.isContinuedBy(log));
        }

        /// Waits for the rest and the limit, but lets no writes pile up meanwhile.
        void pace() {
            if (isClosed) return;
            long limitNanos = bandwidth.waitNanos();
            long nanos = Math.max(limitNanos, restedNanos - turns.nowNanos());
            if (nanos > 0 && from().filter(this::hasWritesDue).isEmpty()) {
                owner.schedule(Math.min(nanos, LOOK_NANOS), this::pace);
                return;
            }
            if (nanos == 0) stepNanos = turns.nowNanos();
            store.open(partition, view -> opened(view, limitNanos == 0 ? bandwidth.pieceBytes(bytesMax) : 0));
        }

        private boolean hasWritesDue(RollingMark mark) {
            return mark.row().length == 0 || log.bytesBetween(mark.redone(), log.committed(), bytesMax) >= bytesMax;
        }

        private void opened(OrderedStore.View view, int allowedBytes) {
            OrderedStore.Applied state = view.applied();
            Position last = RowSnapshots.coverage(state).last();
            boolean isFirst = from().isEmpty();
            var fresh = new RollingMark(
                    last.offset(),
                    last,
                    state.keyCount(),
                    state.expiringCount(),
                    state.time(),
                    RowPieces.from(NONE).bytes(),
                    0);
            RollingMark from = from().orElse(fresh);
            boolean hasRows = from.row().length > 0;
            RollingMark goal = hasRows ? fresh : from;
            // The store may be behind that of an earlier sender, or be in the middle of its own replacement.
            boolean isUsable = goal.isContinuedBy(log)
                    && from.newest().offset() <= goal.newest().offset();
            boolean hasNews = from.redone() < goal.newest().offset() || stepNanos != null;
            if (isClosed || !isUsable || !hasNews) {
                view.close();
                owner.schedule(LOOK_NANOS, this::pace);
                return;
            }
            long redone = redo(from, goal.newest().offset());
            Coverage coverage = log.coverage(goal.newest().offset(), goal.time());
            Consumer<byte[]> end = row -> send(
                    isFirst,
                    new RollingMark(
                            redone,
                            goal.newest(),
                            goal.keyCount(),
                            goal.expiringCount(),
                            goal.time(),
                            row,
                            from.pageBytes() + pageBytes),
                    coverage);
            if (hasRows && allowedBytes + sparedBytes > 0) {
                readPage(view, new RowKey(from.row()), allowedBytes, end);
            } else {
                view.close();
                end.accept(from.row());
            }
        }

        /// Gathers the next writes to the rows that the receiver has, and returns the offset of the last.
        private long redo(RollingMark from, long offsetMax) {
            RowKey end = from.row().length > 0 ? new RowKey(from.row()) : RowKey.startOf(RowKey.END_OF_DATA_SPACES);
            long offset = from.redone();
            for (long bytes = 0; offset < offsetMax && bytes < (long) ENTRY_CHUNKS * bytesMax; ) {
                Entry entry = log.entry(++offset);
                bytes += entry.payload().length;
                if (entry.kind() != Entry.Kind.EFFECTS) continue;
                WriteSet all = WriteSet.decode(new ByteSource(entry.payload()));
                List<WriteSet.Change> changes = new ArrayList<>(all.changes());
                changes.removeIf(change ->
                        change instanceof WriteSet.Change.OfRow row && row.key().compareTo(end) >= 0);
                var passed = new WriteSet(0, 0, 0, changes);
                sparedBytes += all.bytes() - passed.bytes();
                if (!changes.isEmpty() && rules.hold(Rule.CHUNKS_CARRY_WRITES)) writes.add(passed);
            }
            return offset;
        }

        /// @param end receives the key of the next row
        private void readPage(OrderedStore.View view, RowKey from, int allowedBytes, Consumer<byte[]> end) {
            view.read(from, (int) Math.min(allowedBytes + sparedBytes, (ENTRY_CHUNKS + 1L) * bytesMax), fetched -> {
                view.close();
                if (transfer == null) return; // closed meanwhile
                if (!(fetched instanceof OrderedStore.Fetched.Value<Page>(Page page))) {
                    endTurn(); // the rows may stay unreadable, and others wait for the turn
                    owner.schedule(RowSnapshots.RETRY_NANOS, () -> read(after, bytesMax, then));
                    return;
                }
                var rows = new WriteSet(
                        0,
                        0,
                        0,
                        page.rows().stream()
                                .<WriteSet.Change>map(row -> new WriteSet.Change.Put(row.key(), row.value()))
                                .toList());
                writes.add(rows);
                pageBytes = rows.bytes();
                turns.sent(transfer, pageBytes, sparedBytes);
                end.accept(page.next().map(RowKey::bytes).orElse(NONE));
            });
        }

        private void send(boolean isFirst, RollingMark mark, Coverage coverage) {
            if (transfer != null) transfer.reached(mark.pageBytes());
            boolean isLast = mark.isComplete();
            long busyBytes = (long) BUSY_CHUNKS * bytesMax;
            boolean isUrgent = isLast && log.bytesBetween(log.base().offset(), log.committed(), busyBytes) >= busyBytes;
            var sink = new ByteSink(1_024);
            new RollingHead(isFirst, isUrgent, mark, isLast ? Optional.of(coverage) : Optional.empty()).encode(sink);
            for (WriteSet each : writes) each.encode(sink);
            if (isLast) endTurn();
            then.accept(new SnapshotChunk(after, isLast ? NONE : mark.encode(), sink.toByteArray()));
            owner.progressed();
        }
    }
}
