package io.quorate.core.shard.bulk;

import io.quorate.core.bulk.Token;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.partition.CutViews;
import io.quorate.core.shard.request.RowSource;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.Page;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Rows;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The rows that one request has read from the view of a cut.
final class ViewRows implements RowSource {
    /// Size of one read for a range of rows.
    private static final int READ_BYTES = 128 << 10;

    private final CutViews views;
    private final Token.Cut cut;
    private final Rows rows;
    private final Rules rules;
    private final Fetched fetched;

    /// @param rows [Rows#remote]
    ViewRows(CutViews views, Token.Cut cut, Rows rows, Rules rules) {
        this.views = views;
        this.cut = cut;
        this.rows = rows;
        this.rules = rules;
        fetched = new Fetched(0, rows.memory().readBytesMax());
    }

    @Override
    public Transaction begin() {
        return Transaction.reading(rows, fetched, cut.time(), Long.MAX_VALUE, rules);
    }

    @Override
    public Fetched fetched() {
        return fetched;
    }

    @Override
    public long version() {
        return 0;
    }

    @Override
    public void fetch(NotResidentException missing, Consumer<@Nullable String> then) {
        next(
                new ArrayDeque<>(new LinkedHashSet<>(missing.rows())),
                new ArrayDeque<>(new LinkedHashSet<>(missing.scans())),
                then);
    }

    /// Reads one row or range after the other.
    private void next(ArrayDeque<RowKey> keys, ArrayDeque<Scan> scans, Consumer<@Nullable String> then) {
        if (fetched.isTooLarge() || keys.isEmpty() && scans.isEmpty()) {
            then.accept(null);
            return;
        }
        RowKey key = keys.poll();
        Scan scan =
                key == null ? scans.remove() : new Scan(key, Scan.prefixOf(key).to(), 1, Scan.ALL);
        new Range(scan, then, page -> {
                    if (key == null) fetched.add(scan, page);
                    else
                        fetched.add(
                                key,
                                page.rows().isEmpty()
                                        ? OrderedStore.ABSENT
                                        : page.rows().getFirst().value());
                    next(keys, scans, then);
                })
                .readFrom(scan.from());
    }

    /// The page of one scan, while it is read.
    private final class Range {
        private final Scan scan;
        private final Consumer<@Nullable String> failed;
        private final Consumer<Page> then;
        private final List<Page.Row> kept = new ArrayList<>();
        private int count;
        private long bytes;

        Range(Scan scan, Consumer<@Nullable String> failed, Consumer<Page> then) {
            this.scan = scan;
            this.failed = failed;
            this.then = then;
        }

        void readFrom(RowKey from) {
            views.read(cut.id(), from, scan.to(), scan.rowCountMax() == 1 ? 1 : READ_BYTES, read -> {
                switch (read) {
                    case OrderedStore.Fetched.Value<Page>(Page page) -> take(page);
                    case OrderedStore.Fetched.Unreadable<Page>(String why) ->
                        failed.accept("TRYAGAIN this replica cannot read the snapshot: " + why);
                }
            });
        }

        private void take(Page page) {
            for (Page.Row row : page.rows()) {
                if (isOverAt(Optional.of(row.key()))) return;
                count++;
                bytes += scan.keep(row.key().bytes(), row.value(), kept);
            }
            if (!isOverAt(page.next())) readFrom(page.next().orElseThrow());
        }

        /// Ends the page if the next row is beyond its bounds.
        private boolean isOverAt(Optional<RowKey> row) {
            Optional<RowKey> next = row.filter(key -> key.compareTo(scan.to()) < 0);
            boolean isOver = next.isEmpty() || count == scan.rowCountMax() || scan.isFull(bytes);
            if (isOver) then.accept(new Page(kept, next));
            return isOver;
        }
    }
}
