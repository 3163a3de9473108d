package io.quorate.core.shard.leaderless;

import io.quorate.core.identity.NodeId;
import io.quorate.core.merge.Cell;
import io.quorate.core.quorum.Answer;
import io.quorate.core.quorum.CellRow;
import io.quorate.core.quorum.Found;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.slots.SlotRange;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.function.Consumer;

/// The rows of a partition without a leader, for a backup.
///
/// Every page is read from so many replicas that no acknowledged write is missing. While too few answer, or a page is
/// too large, the read is repeated with fewer rows.
final class LeaderlessView implements OrderedStore.View {
    private static final int ROWS_MAX = 500;
    private static final int FIRST_ROWS = 50;
    private static final long RETRY_NANOS = 500_000_000;

    private final ShardEnv env;
    private final LeaderlessPartition copy;
    private final OrderedStore.Applied mark;
    private final RowKey start;
    private final RowKey end;
    private int rowsMax = FIRST_ROWS;
    private boolean isClosed;

    LeaderlessView(ShardEnv env, LeaderlessPartition copy, SlotRange slots) {
        this.env = env;
        this.copy = copy;
        mark = new OrderedStore.Applied(
                copy.partition().rows().newestLsn(), 0, 0, copy.partition().latestTime());
        start = CellRow.startOf(slots.first());
        end = CellRow.startOf(slots.first() + slots.count());
    }

    @Override
    public OrderedStore.Applied applied() {
        return mark;
    }

    @Override
    public void read(RowKey from, int bytesMax, Consumer<OrderedStore.Fetched<Page>> then) {
        if (isClosed) return;
        if (!copy.isReady()) {
            env.schedule(RETRY_NANOS, () -> read(from, bytesMax, then));
            return;
        }
        Table table = copy.table().orElseThrow();
        int holders = copy.replica().fewestHolders(LeaderlessPartition.writers(table));
        int wanted = table.placement().n() - holders + 1;
        RowKey first = from.compareTo(start) < 0 ? start : from;
        copy.replica().read(first, end, rowsMax, wanted, new Answer<Found>() {
            @Override
            public void done(Found found, SortedSet<NodeId> replicas) {
                if (isClosed) return;
                Page page = page(found);
                adapt(page, bytesMax);
                then.accept(new OrderedStore.Fetched.Value<>(page));
            }

            @Override
            public void uncertain(String why) {
                refused(why);
            }

            @Override
            public void refused(String why) {
                rowsMax = Math.max(1, rowsMax / 2);
                env.schedule(RETRY_NANOS, () -> read(from, bytesMax, then));
            }
        });
    }

    private static Page page(Found found) {
        List<Page.Row> rows = new ArrayList<>();
        for (Map.Entry<RowKey, Cell> row : found.rows().entrySet()) {
            byte[] value = row.getValue().encoded();
            rows.add(new Page.Row(row.getKey(), value, value.length));
        }
        return new Page(rows, found.end());
    }

    private void adapt(Page page, int bytesMax) {
        long bytes = 0;
        for (Page.Row row : page.rows()) bytes += row.key().bytes().length + (long) row.length();
        if (bytes > bytesMax) rowsMax = Math.max(1, rowsMax / 2);
        else if (bytes < bytesMax / 4) rowsMax = Math.min(ROWS_MAX, 2 * rowsMax);
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
