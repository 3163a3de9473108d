package io.quorate.core.shard.partition;

import io.quorate.core.rpc.Timers;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Rows;
import io.quorate.core.store.TransactionRows;
import io.quorate.core.store.WriteSet;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A copy's views of its partition at the markers of recent cuts. The store stops at each marker until its view is
/// open, so all copies have equal views. A view is closed when nobody has used it for a while.
public final class CutViews {
    /// Time without a use after which a view is closed.
    private static final long IDLE_NANOS = 600_000_000_000L;
    /// Most views; the least recently used one makes room. Each keeps the store from dropping overwritten rows.
    private static final int VIEWS_MAX = 16;

    private static final OrderedStore.Fetched<Page> CLOSED =
            new OrderedStore.Fetched.Unreadable<>("the view of the cut is closed");

    private record Marker(long offset, long cut) {}

    private static final class Open {
        final OrderedStore.View rows;
        long usedNanos;
        /// The receivers of the reads that are under way.
        final List<Consumer<OrderedStore.Fetched<Page>>> reads = new ArrayList<>();

        Open(OrderedStore.View rows, long usedNanos) {
            this.rows = rows;
            this.usedNanos = usedNanos;
        }
    }

    private final Timers timers;
    private final OrderedStore store;
    private final int partition;
    private final Rules rules;
    private final Runnable goOn;
    /// The markers without a view yet, in the order of the log.
    private final ArrayDeque<Marker> markers = new ArrayDeque<>();

    private final Map<Long, Open> views = new TreeMap<>();
    private boolean isOpening;

    /// @param goOn has the store apply more records
    CutViews(Timers timers, OrderedStore store, int partition, Rules rules, Runnable goOn) {
        this.timers = timers;
        this.store = store;
        this.partition = partition;
        this.rules = rules;
        this.goOn = goOn;
    }

    /// The mark of a cut's view, which stays open for [#IDLE_NANOS] from now; null if this copy has none.
    public OrderedStore.@Nullable Applied use(long cut) {
        Open open = views.get(cut);
        if (open == null) return null;
        open.usedNanos = timers.monotonicNanos();
        return open.rows.applied();
    }

    /// Reads the view of a cut, as [OrderedStore.View#read] does.
    ///
    /// @param then also runs if there is no such view, or if it is closed meanwhile
    public void read(long cut, RowKey from, int bytesMax, Consumer<OrderedStore.Fetched<Page>> then) {
        read(cut, (rows, taken) -> rows.read(from, bytesMax, taken), then);
    }

    /// As above, for a reader that wants only the rows below `to`.
    public void read(long cut, RowKey from, RowKey to, int bytesMax, Consumer<OrderedStore.Fetched<Page>> then) {
        read(cut, (rows, taken) -> rows.read(from, to, bytesMax, taken), then);
    }

    private void read(
            long cut,
            BiConsumer<OrderedStore.View, Consumer<OrderedStore.Fetched<Page>>> reading,
            Consumer<OrderedStore.Fetched<Page>> then) {
        Open open = views.get(cut);
        if (open == null) {
            timers.schedule(0, () -> then.accept(CLOSED));
            return;
        }
        open.reads.add(then);
        reading.accept(open.rows, page -> {
            if (open.reads.remove(then)) then.accept(page);
        });
    }

    /// Takes a cut of a partition without other copies, which needs no marker.
    ///
    /// @param rows those of the partition
    public void markAlone(long cut, Rows rows) {
        markers.add(new Marker(rows.newestLsn(), cut));
        applied(rows.appliedLsn());
    }

    /// True if this copy has the marker of a cut, and is about to open its view.
    public boolean isComing(long cut) {
        return markers.stream().anyMatch(marker -> marker.cut() == cut);
    }

    /// Closes the view of a cut, if there is one.
    public void close(long cut) {
        Open open = views.remove(cut);
        if (open == null) return;
        open.rows.close();
        for (var read : open.reads) timers.schedule(0, () -> read.accept(CLOSED));
        open.reads.clear();
    }

    /// Takes note of a record, which may be a marker.
    void wrote(long offset, WriteSet writeSet) {
        boolean isAlone = writeSet.changes().size() == 1;
        if (isAlone
                && writeSet.changes().getFirst() instanceof WriteSet.Change.Put put
                && put.key().equals(TransactionRows.MARKER)) {
            markers.add(new Marker(offset, new ByteSource(put.value()).getLong()));
        }
    }

    /// The offset up to which the store may apply the settled records.
    long limit(long settled) {
        Marker first = markers.peek();
        return first == null || !rules.hold(Rule.VIEW_ENDS_AT_MARKER) ? settled : Math.min(settled, first.offset());
    }

    /// Learns that the store has applied the records up to an offset.
    void applied(long offset) {
        Marker first = markers.peek();
        if (first == null || first.offset() > offset || isOpening) return;
        isOpening = true;
        store.open(partition, rows -> {
            isOpening = false;
            long reached = rows.applied().lsn();
            if (markers.remove(first)) keep(first.cut(), rows);
            else rows.close(); // the rows were replaced meanwhile
            applied(reached);
            goOn.run();
        });
    }

    private void keep(long cut, OrderedStore.View rows) {
        close(cut);
        if (views.size() == VIEWS_MAX) {
            close(views.entrySet().stream()
                    .min(Comparator.comparingLong(each -> each.getValue().usedNanos))
                    .orElseThrow()
                    .getKey());
        }
        views.put(cut, new Open(rows, timers.monotonicNanos()));
        closeIfIdle(cut);
    }

    private void closeIfIdle(long cut) {
        Open open = views.get(cut);
        if (open == null) return;
        long left = open.usedNanos + IDLE_NANOS - timers.monotonicNanos();
        if (left <= 0) close(cut);
        else timers.schedule(left, () -> closeIfIdle(cut));
    }

    /// Forgets the markers above an offset, whose records are dropped.
    void cutAfter(long offset) {
        markers.removeIf(marker -> marker.offset() > offset);
    }
}
