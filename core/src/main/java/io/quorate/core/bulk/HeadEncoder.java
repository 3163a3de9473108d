package io.quorate.core.bulk;

import io.quorate.core.collection.Extent;
import io.quorate.core.command.ValueTypes;
import io.quorate.core.rdb.DumpWriter;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.Page;
import io.quorate.core.store.Scan;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Selects the head rows of a page and encodes them for the reply. That is done on the reader's thread, so the shard
/// only checks deadlines and copies bytes:
///
///     | deadline i64 | first deadline of a field i64 | row as in a reply |
///
/// Each attempt at a request has an encoder of its own, so one thread uses it at a time. Equality is that of the
/// matcher: the pages that a request has fetched serve no other request.
final class HeadEncoder implements Scan.Filter {
    /// Largest head row whose content is part of a page.
    static final int ROW_BYTES_MAX = 64 * 1024;

    private static final int DEADLINES_BYTES = 2 * Long.BYTES;
    private static final int USUAL_BYTES = 256;
    private static final Pairs NO_FIELDS = new Pairs(new byte[0], 0, 0);

    private final KeyMatcher matcher;
    private final PageRequest request;
    private final ValueTypes types;
    private final boolean givesWay;
    private final ByteSink sink = new ByteSink(USUAL_BYTES);
    private final PageWriter writer;

    /// @param givesWay see [Scan.Filter#givesWay()]
    HeadEncoder(KeyMatcher matcher, PageRequest request, ValueTypes types, boolean givesWay) {
        this.matcher = matcher;
        this.request = request;
        this.types = types;
        this.givesWay = givesWay;
        writer = new PageWriter(request, sink);
    }

    /// Adds an encoded row to a reply, unless its key has expired. The client fetches a hash with expired fields.
    ///
    /// @param isPast tells whether a deadline has passed
    void copy(Page.Row row, LongPredicate isPast, HeadPages.Dumper dumper, PageWriter reply) {
        var source = new ByteSource(row.value());
        if (isPast.test(source.getLong())) return;
        if (isPast.test(source.getLong())) {
            reply.alone(row.key().bytes(), Key.HEAD_PREFIX, types.nameOf(Head.HASH), 0);
        } else if (source.getByte() == PageWriter.DUMPED) {
            Key key = Key.ofHead(row.key());
            Head head = Head.decode(source.getBytes(source.remaining()));
            DumpWriter dump = dumper.dump(key, head);
            if (dump != null) reply.dumped(key, head, dump.end().toByteArray());
        } else {
            reply.encoded(row.value(), DEADLINES_BYTES);
        }
    }

    @Override
    public Scan.Keep keep(byte[] key, byte[] value) {
        if (!matcher.matches(key, Key.HEAD_PREFIX)) return Scan.Keep.NOTHING;
        if (value.length > ROW_BYTES_MAX) return Scan.Keep.PREFIX;
        if (request.conditions().isEmpty()) return Scan.Keep.ROW;
        Head head = Head.decode(value);
        boolean isSmallHash = head.type() == Head.HASH && head.generation() == Head.NO_GENERATION;
        return !isSmallHash || request.admits(Pairs.of(head)) ? Scan.Keep.ROW : Scan.Keep.NOTHING;
    }

    @Override
    public byte[] converted(byte[] key, byte[] part, int length) {
        Head head = Head.decode(part);
        boolean isInHead = part.length == length && head.generation() == Head.NO_GENERATION;
        Head shown = isInHead ? types.of(head.type()).inBulk(head) : head;
        int type = shown.type();
        sink.truncate(0);
        sink.putLong(head.deadlineMillis());
        sink.putLong(head.fieldDeadlineMillis());
        if (request.hasDumps() && isInHead) {
            sink.putByte(PageWriter.DUMPED);
            sink.putBytes(part); // the shard dumps it
        } else if (type == Head.STRING && (isInHead || !request.hasValues())) {
            writer.string(key, Key.HEAD_PREFIX, shown);
        } else if (type == Head.HASH && !request.needsFields()) {
            writer.hash(key, Key.HEAD_PREFIX, NO_FIELDS);
        } else if (type == Head.HASH && isInHead) {
            writer.hash(key, Key.HEAD_PREFIX, Pairs.of(shown));
        } else {
            long entryCount = type == Head.STREAM ? Extent.of(head).count() : 0;
            writer.alone(key, Key.HEAD_PREFIX, types.of(type).name(), entryCount);
        }
        return sink.toByteArray();
    }

    @Override
    public long pageBytesMax() {
        return PageWriter.BYTES_MAX;
    }

    @Override
    public boolean isBulk() {
        return true;
    }

    @Override
    public boolean givesWay() {
        return givesWay;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof HeadEncoder its && matcher.equals(its.matcher);
    }

    @Override
    public int hashCode() {
        return matcher.hashCode();
    }
}
