package io.quorate.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Function;

/// Reads a [KeyRange] in pages. Each key that is there throughout comes once, also across splits and failovers.
public final class RangeReader implements Iterator<RangeReader.Entry> {
    /// Pages double up to the second size, so that a reader that stops early has fetched little.
    private static final int FIRST_KEYS = 32;

    private static final int KEYS_MAX = 1_000;
    private static final long PAGE_BYTES = 1 << 20;

    /// @param value nil if values were not asked for, or the key is no string
    public record Entry(byte[] key, Reply value) {
        public String keyText() {
            return new String(key, UTF_8);
        }
    }

    private final Function<Request, Reply> read;
    private final ArrayDeque<Entry> page = new ArrayDeque<>();
    private KeyRange rest;
    private int count = FIRST_KEYS;
    private boolean isOver;

    RangeReader(KeyRange range, Function<Request, Reply> read) {
        this.read = read;
        rest = range;
    }

    /// @throws QuorateException if the table is no range table, or no node answers in time
    @Override
    public boolean hasNext() {
        if (page.isEmpty() && !isOver && !rest.isEmpty()) fetch();
        return !page.isEmpty();
    }

    @Override
    public Entry next() {
        if (!hasNext()) throw new NoSuchElementException();
        return page.remove();
    }

    private void fetch() {
        Reply reply = nextPage();
        List<Reply> items = reply.list();
        int width = rest.hasValues() ? 2 : 1;
        for (int i = 0; i < items.size(); i += width)
            page.add(new Entry(items.get(i).bytes(), width == 2 ? items.get(i + 1) : Reply.NIL));
        isOver = page.size() < count;
        if (!isOver) rest = rest.behind(page.getLast().key());
        count = reply.byteCount() > PAGE_BYTES ? Math.max(1, count / 2) : Math.min(2 * count, KEYS_MAX);
    }

    private Reply nextPage() {
        while (true) {
            try {
                return read.apply(rest.page(count));
            } catch (QuorateException refused) {
                if (count == 1 || !String.valueOf(refused.getMessage()).contains("bytes of memory")) throw refused;
                count = Math.max(1, count / 8);
            }
        }
    }
}
