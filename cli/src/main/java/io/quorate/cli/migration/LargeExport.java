package io.quorate.cli.migration;

import io.quorate.cli.rdb.RdbWriter;
import io.quorate.core.collection.StreamEntry;
import io.quorate.core.collection.StreamId;
import io.quorate.core.rdb.Dump;
import io.quorate.core.rdb.DumpWriter;
import io.quorate.core.rdb.Elements;
import io.quorate.core.rdb.Form;
import io.quorate.core.rdb.PackedStrings;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes a collection to an RDB file, page by page, in a plain form.
final class LargeExport {
    private final Paging collection;
    private final RdbWriter writer;
    private final String key;
    private final ByteSink sink = new ByteSink(1 << 16);
    private long count;
    private long firstMillis = Long.MAX_VALUE;

    LargeExport(Paging collection, RdbWriter writer) {
        this.collection = collection;
        this.writer = writer;
        key = collection.key();
    }

    void write(int database, long deadlineMillis) throws IOException {
        Form form = switch (Form.Kind.named(collection.type())) {
            case LIST -> Form.LIST;
            case SET -> Form.SET;
            case SORTED_SET -> Form.SORTED_SET;
            case HASH -> hasDeadlines() ? writer.timedHash() : Form.HASH;
            case STREAM -> Form.STREAM_7;
            case STRING, MODULE -> throw new IllegalStateException("a " + collection.type() + " has no pages");
        };
        if (form == Form.HASH_WITH_TIMES) putLittle(firstMillis);
        writer.beginCollection(database, key, deadlineMillis, form, sink.toByteArray());
        sink.truncate(0);
        collection.forEach(page -> {
            if (form == Form.STREAM_7) putEntries(page);
            else putElements(form, page);
            flush();
        });
        writer.endCollection(count);
        if (form == Form.STREAM_7) putRestOfStream();
    }

    private boolean hasDeadlines() throws IOException {
        collection.forEach(page -> {
            for (long millis : collection.deadlines(page)) if (millis >= 0) firstMillis = Math.min(firstMillis, millis);
        });
        return firstMillis != Long.MAX_VALUE;
    }

    private void putElements(Form form, List<?> page) throws IOException {
        List<Long> deadlines = form == writer.timedHash() ? collection.deadlines(page) : List.of();
        for (int i = 0; i < page.size(); i++) {
            count++;
            if (form == Form.HASH_WITH_TIMES)
                putNumbers(deadlines.get(i / 2) < 0 ? 0 : Math.max(0, deadlines.get(i / 2) - firstMillis) + 1);
            putString(page.get(i));
            if (form.kind() == Form.Kind.HASH) putString(page.get(++i));
            if (form == Form.HASH_OF_VALKEY) putLittle(Math.max(Expiry.NEVER, deadlines.get(i / 2)));
            if (form == Form.SORTED_SET)
                putLittle(Double.doubleToLongBits(Elements.score(Export.bytes(page.get(++i)))));
        }
    }

    private void putEntries(List<?> page) {
        List<StreamEntry> entries =
                page.stream().map(each -> Paging.entryOf((List<?>) each)).toList();
        ByteSink payload = DumpWriter.stream(entries).end();
        var nodes = new ByteSource(payload.array(), 1, payload.size() - 1 - Dump.FOOTER_BYTES);
        count += PackedStrings.length(nodes);
        sink.putBytes(nodes.getBytes(nodes.remaining()));
    }

    /// The marks and groups, as `core.rdb.StreamParts` reads them. Times are computed from how long ago they were.
    private void putRestOfStream() throws IOException {
        long nowMillis = System.currentTimeMillis();
        List<?> about = collection.list("XINFO", "STREAM", key);
        putNumbers((Long) Export.field(about, "length"));
        for (String name : List.of("last-generated-id", "recorded-first-entry-id", "max-deleted-entry-id"))
            putIdAsNumbers(Export.field(about, name));
        List<?> groups = collection.list("XINFO", "GROUPS", key);
        putNumbers((Long) Export.field(about, "entries-added"), groups.size());
        for (Object each : groups) {
            List<?> group = (List<?>) each;
            String name = (String) Export.field(group, "name");
            putString(name);
            putIdAsNumbers(Export.field(group, "last-delivered-id"));
            putNumbers((Long) Export.field(group, "entries-read"), (Long) Export.field(group, "pending"));
            putPending(name, null, nowMillis);
            List<?> consumers = collection.list("XINFO", "CONSUMERS", key, name);
            putNumbers(consumers.size());
            for (Object consumer : consumers) {
                String own = (String) Export.field((List<?>) consumer, "name");
                putString(own);
                putLittle(nowMillis - (Long) Export.field((List<?>) consumer, "idle"));
                putNumbers((Long) Export.field((List<?>) consumer, "pending"));
                putPending(name, own, nowMillis);
            }
        }
        flush();
    }

    /// @param consumer null for all entries of the group, which also have their deliveries
    private void putPending(String group, @Nullable String consumer, long nowMillis) throws IOException {
        collection.forEachPending(group, consumer, page -> {
            for (Object each : page) {
                List<?> pending = (List<?>) each;
                StreamId id = Paging.idOf(pending.getFirst());
                sink.putLong(id.millis());
                sink.putLong(id.sequence());
                if (consumer != null) continue;
                putLittle(nowMillis - (Long) pending.get(2));
                putNumbers((Long) pending.get(3));
            }
            flush();
        });
    }

    private void putIdAsNumbers(Object text) {
        putNumbers(Paging.idOf(text).millis(), Paging.idOf(text).sequence());
    }

    private void putNumbers(long... numbers) {
        for (long number : numbers) PackedStrings.putLength(sink, number);
    }

    private void putString(Object text) {
        byte[] bytes = Export.bytes(text);
        PackedStrings.putString(sink, bytes, 0, bytes.length);
    }

    /// Adds 64 bits, the lowest byte first.
    private void putLittle(long bits) {
        sink.putLong(Long.reverseBytes(bits));
    }

    private void flush() throws IOException {
        writer.append(sink.array(), 0, sink.size());
        sink.truncate(0);
    }
}
