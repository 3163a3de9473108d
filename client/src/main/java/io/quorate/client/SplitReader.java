package io.quorate.client;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The rows of one split, in no particular order, fetched a page at a time. Not thread-safe.
///
/// [#hasNext] throws [QuorateException] if no copy answers, or if the table was dropped or altered since the plan. Only
/// a reader that has reached its end has ruled that out.
public final class SplitReader implements Iterator<Row>, AutoCloseable {
    private final Failover failover;
    private final Pages pages;
    private final PageDecoder decoder;
    private final LargeValues large;
    private final Consumer<PageDecoder.Alone> onAlone;
    private @Nullable Row next;
    private long pageBytes;

    SplitReader(Failover failover, Split split, ReadOptions options) {
        this.failover = failover;
        var projection = new Projection(options);
        pages = new Pages(failover, split, options, true);
        decoder = new PageDecoder(projection.chosen());
        large = new LargeValues(failover, split, projection);
        onAlone = large::add;
    }

    /// Counts the rows of a split. Streams are read only if there are equalities.
    static RowCounts count(Failover failover, Split split, ReadOptions options) {
        var projection = new Projection(options.withFields(List.of()));
        var pages = new Pages(failover, split, options, false);
        var decoder = new PageDecoder(projection.chosen());
        var large = new LargeValues(failover, split, projection);
        long[] counts = new long[4];
        Consumer<PageDecoder.Alone> onAlone = key -> {
            if (key.type().equals("stream") && options.equalities().isEmpty()) counts[2] += key.entryCount();
            else if (key.type().equals("string")) counts[1]++;
            else large.add(key);
        };
        for (byte[] page = pages.next(); page != null; page = pages.next()) {
            decoder.begin(page);
            for (Row row = decoder.next(onAlone); row != null; row = decoder.next(onAlone)) {
                counts[kindOf(row)]++;
                pages.afterRow();
            }
            for (Row row = large.next(); row != null; row = large.next()) counts[kindOf(row)]++;
        }
        return new RowCounts(counts[0], counts[1], counts[2], counts[3]);
    }

    /// The place of a row's kind in [RowCounts].
    private static int kindOf(Row row) {
        if (row instanceof Row.Hash) return 0;
        if (row instanceof Row.Text) return 1;
        return row instanceof Row.Entry ? 2 : 3;
    }

    @Override
    public boolean hasNext() {
        while (next == null) {
            Row row = decoder.next(onAlone);
            if (row != null) {
                next = row;
                continue;
            }
            next = large.next();
            if (next != null) break;
            byte[] page = pages.next();
            if (page == null) return false;
            pageBytes += page.length;
            decoder.begin(page);
        }
        return true;
    }

    @Override
    public Row next() {
        Row row = hasNext() ? next : null;
        if (row == null) throw new NoSuchElementException();
        next = null;
        pages.afterRow();
        return row;
    }

    /// The times at which the keys of some rows expire, in one round trip, and as fresh as a page.
    ///
    /// @return for each row milliseconds since 1970; -1 if its key has no TTL, -2 if the key is gone
    public long[] deadlines(List<Row> rows) {
        return large
                .read(rows.stream()
                        .map(row -> Request.of("PEXPIRETIME", row.key()))
                        .toList())
                .stream()
                .mapToLong(Reply::number)
                .toArray();
    }

    /// As [#deadlines(List)], for some fields of hashes in a table with leaders.
    ///
    /// @return for each row and each field milliseconds since 1970; -1 if the field has no TTL, -2 if it is absent
    public List<long[]> deadlines(List<Row> rows, List<String> fields) {
        var requests = new ArrayList<Request>();
        for (Row row : rows) {
            var arguments = new ArrayList<Object>(List.of(row.key(), "FIELDS", fields.size()));
            arguments.addAll(fields);
            requests.add(Request.of("HPEXPIRETIME", arguments));
        }
        return large.read(requests).stream()
                .map(reply -> reply.list().stream().mapToLong(Reply::number).toArray())
                .toList();
    }

    /// Bytes of rows received so far.
    public long byteCount() {
        return pageBytes + large.byteCount();
    }

    @Override
    public void close() {
        failover.close();
    }
}
