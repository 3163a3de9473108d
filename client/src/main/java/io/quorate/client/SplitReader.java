package io.quorate.client;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/// The rows of one split, fetched a page at a time. Not thread-safe.
///
/// [#hasNext] throws [QuorateException] if no copy answers, or if the table was dropped or moved since the plan.
public final class SplitReader implements Iterator<Row>, AutoCloseable {
    private final Failover failover;
    private final Split split;
    private final Projection projection;
    private final Deque<Row> rows = new ArrayDeque<>();
    private String cursor = "0";
    private boolean isAtEnd;
    private long byteCount;

    SplitReader(Failover failover, Split split, ReadOptions options) {
        this.failover = failover;
        this.split = split;
        projection = new Projection(options);
    }

    @Override
    public boolean hasNext() {
        while (rows.isEmpty() && !isAtEnd) fetch();
        return !rows.isEmpty();
    }

    @Override
    public Row next() {
        if (!hasNext()) throw new NoSuchElementException();
        return rows.remove();
    }

    /// Bytes of rows received so far.
    public long byteCount() {
        return byteCount;
    }

    private void fetch() {
        Selection selection = split.selection();
        List<Reply> page = failover.read(Request.of("SCAN", cursor, "COUNT", 1000, "MATCH", selection.pattern()))
                .list();
        cursor = page.get(0).text();
        isAtEnd = cursor.equals("0");
        for (Reply name : page.get(1).list()) {
            byte[] key = name.bytes();
            String table = selection.table();
            if (table != null && !table.equals("default") && !name.text().startsWith(table + ":")) continue;
            byteCount += key.length;
            String type = failover.read(Request.of("TYPE", key)).text();
            switch (type) {
                case "hash" -> {
                    Fields fields = projection.apply(
                            failover.read(Request.of("HGETALL", key)).list());
                    if (fields != null) rows.add(new Row.Hash(key, fields));
                }
                case "string" ->
                    rows.add(new Row.Text(
                            key, failover.read(Request.of("GET", key)).bytes()));
                case "stream" -> {
                    for (Reply entry :
                            failover.read(Request.of("XRANGE", key, "-", "+")).list()) {
                        Fields fields = projection.apply(entry.list().get(1).list());
                        if (fields != null)
                            rows.add(new Row.Entry(key, entry.list().get(0).text(), fields));
                    }
                }
                default -> rows.add(new Row.Other(key, type));
            }
        }
    }

    @Override
    public void close() {
        failover.close();
    }
}
