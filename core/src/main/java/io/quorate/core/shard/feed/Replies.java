package io.quorate.core.shard.feed;

import io.quorate.core.codec.Fields;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ValueType;
import io.quorate.core.command.ValueTypes;
import io.quorate.core.partition.KeyScope;
import io.quorate.core.partition.KeySpan;
import io.quorate.core.shard.slots.FeedMap.Site;
import io.quorate.core.time.HybridTime;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The reply of `CHANGES`: the next cursor, the stamp up to which the reader has everything, and the events.
final class Replies {
    private static final Reply STAMP = Reply.bulk("stamp");
    private static final Reply KIND = Reply.bulk("kind");
    private static final Reply DATABASE = Reply.bulk("database");
    private static final Reply KEY = Reply.bulk("key");
    private static final Reply TYPE = Reply.bulk("type");
    private static final Reply DEADLINE = Reply.bulk("deadline");
    private static final Reply VALUE = Reply.bulk("value");
    private static final List<Reply> KINDS = Stream.of(Event.Kind.values())
            .map(kind -> Reply.bulk(kind.name().toLowerCase(Locale.ROOT)))
            .toList();

    private Replies() {}

    static Reply of(Site site, Selection selection, Batch batch, ValueTypes types) {
        List<Reply> events = new ArrayList<>(batch.events().size());
        for (Event event : batch.events()) events.add(of(event, selection, types));
        return Reply.array(List.of(
                Reply.bulk(Cursor.of(site, batch.next()).text()),
                stamp(Math.max(0, batch.next().stamp() - 1)),
                Reply.array(events)));
    }

    /// With era milliseconds, so that stamps also grow when the time is rewound.
    private static Reply stamp(long time) {
        return Reply.bulk(HybridTime.eraMillis(time) + "-" + HybridTime.counter(time));
    }

    private static Reply of(Event event, Selection selection, ValueTypes types) {
        Event.Kind kind = Event.kindOf(event.value());
        ByteSource source = Event.atKey(event.value());
        Reply key = bulk(event.value(), source);
        int database = source.getByte();
        List<Reply> fields = new ArrayList<>(16);
        Collections.addAll(fields, STAMP, stamp(event.place().stamp()), KIND, KINDS.get(kind.code - 1));
        Collections.addAll(fields, DATABASE, database == Event.ALL_DATABASES ? Reply.NULL : Reply.integer(database));
        if (kind == Event.Kind.FLUSH) {
            Collections.addAll(fields, KEY, Reply.NULL, TYPE, Reply.NULL, DEADLINE, Reply.NULL);
            addScope(selection.narrowed(KeyScope.decode(source)).orElseThrow(), selection, fields);
            return new Reply.Pairs(fields);
        }
        ValueType type = types.of(source.getByte());
        long deadline = source.getVarint();
        Collections.addAll(fields, KEY, key, TYPE, Reply.bulk(type.name()));
        Collections.addAll(fields, DEADLINE, deadline == 0 ? Reply.NULL : Reply.integer(deadline));
        if (kind != Event.Kind.PUT && kind != Event.Kind.PATCH) return new Reply.Pairs(fields);
        Collections.addAll(fields, VALUE, type.value(parts(event.value(), source)));
        List<Reply> removed = parts(event.value(), source);
        if (kind == Event.Kind.PATCH) fields.addAll(type.patch(removed, source));
        if (source.remaining() > 0)
            Collections.addAll(fields, Reply.bulk("field-deadlines"), deadlines(event.value(), source));
        return new Reply.Pairs(fields);
    }

    /// The next sized bytes of an event, without a copy.
    private static Reply bulk(byte[] event, ByteSource source) {
        int length = source.getCount(1);
        source.skip(length);
        return new Reply.Bulk(event, source.position() - length, length);
    }

    private static List<Reply> parts(byte[] event, ByteSource source) {
        return Fields.list(source, 1, from -> bulk(event, from));
    }

    private static Reply deadlines(byte[] event, ByteSource source) {
        List<Reply> parts = new ArrayList<>();
        for (int left = source.getCount(1); left > 0; left -= 2) {
            parts.add(bulk(event, source));
            byte[] millis = source.getSized();
            parts.add(millis.length == 0 ? Reply.NULL : Reply.integer(new ByteSource(millis).getLong()));
        }
        return new Reply.Pairs(parts);
    }

    private static void addScope(KeyScope scope, Selection selection, List<Reply> fields) {
        KeySpan span = scope.span();
        Collections.addAll(
                fields,
                Reply.bulk("slots"),
                Reply.array(List.of(Reply.integer(span.firstSlot()), Reply.integer(span.endSlot() - 1))),
                Reply.bulk("from"),
                bound(span.from(), selection),
                Reply.bulk("to"),
                bound(span.to(), selection),
                Reply.bulk("only"),
                Reply.bulks(scope.only().stream().map(KeySpan::bytes).toList()),
                Reply.bulk("except"),
                Reply.bulks(scope.except().stream().map(KeySpan::bytes).toList()));
    }

    /// A bound is a key, which the reader may have no right to. One that does not begin as the selected keys do is cut
    /// behind the first byte that differs: it then divides the selected keys in the same way.
    private static Reply bound(String key, Selection selection) {
        if (key.isEmpty()) return Reply.NULL;
        byte[] bytes = KeySpan.bytes(key);
        byte[] prefix = selection.prefix();
        int differs = Arrays.mismatch(bytes, prefix);
        boolean isForeign = 0 <= differs && differs < Math.min(bytes.length, prefix.length);
        return Reply.bulk(isForeign ? Arrays.copyOf(bytes, differs + 1) : bytes);
    }
}
