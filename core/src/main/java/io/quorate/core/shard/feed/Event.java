package io.quorate.core.shard.feed;

import io.quorate.core.collection.Contents;
import io.quorate.core.partition.KeyScope;
import io.quorate.core.store.FeedRows.Place;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.List;

/// One change in a feed, as it is stored.
///
///     | kind u8 | slot u16 | key sized | database u8 | rest |
///     rest of a key:    | type u8 | deadline varint | parts | removed | end |
///     end:              | as the type chooses, in a patch | deadlines of fields, if there are any |
///     rest of a flush:  | scope |
///
/// The three lists are `| count varint | sized ... |`, and have the parts that [Contents] describes.
///
/// @param value not to be changed
record Event(Place place, byte[] value) {
    /// The codes are stored.
    enum Kind {
        PUT(1),
        PATCH(2),
        CHANGED(3),
        DEL(4),
        EXPIRED(5),
        EVICTED(6),
        FLUSH(7);

        private static final List<Kind> ALL = List.of(values());

        final int code;

        Kind(int code) {
            this.code = code;
        }

        static Kind of(int code) {
            return ALL.get(code - 1);
        }
    }

    /// In place of the database of a flush.
    static final int ALL_DATABASES = 0xff;

    private static final int KEY_AT = 1 + Short.BYTES;

    /// Memory of an event beside its value, and the size of its row's key.
    private static final int OWN_BYTES = 96;

    private static final int USUAL_BYTES = 24;

    /// @param head the key's new one, or the former one if the key is deleted
    /// @param bytes those of the three lists, roughly
    static byte[] of(Kind kind, Key key, Head head, Contents contents, List<byte[]> deadlines, int bytes) {
        int partCount = contents.assigned().size() + contents.removed().size();
        ByteSink sink = begin(kind, key.slot(), key.bytes(), key.database(), bytes + 2 * partCount);
        sink.putByte(head.type());
        boolean exists = kind == Kind.PUT || kind == Kind.PATCH || kind == Kind.CHANGED;
        sink.putVarint(exists && head.expires() ? head.deadlineMillis() : 0);
        put(contents.assigned(), sink);
        put(contents.removed(), sink);
        sink.putBytes(contents.end());
        // Last, so that a node of an earlier release reads the event without them.
        if (!deadlines.isEmpty()) put(deadlines, sink);
        return sink.toByteArray();
    }

    static byte[] flush(int database, KeyScope scope) {
        ByteSink sink = begin(Kind.FLUSH, 0, new byte[0], database, 0);
        scope.encode(sink);
        return sink.toByteArray();
    }

    private static ByteSink begin(Kind kind, int slot, byte[] key, int database, int moreBytes) {
        var sink = new ByteSink(USUAL_BYTES + key.length + moreBytes);
        sink.putByte(kind.code);
        sink.putShort(slot);
        sink.putSized(key);
        sink.putByte(database);
        return sink;
    }

    private static void put(List<byte[]> parts, ByteSink sink) {
        sink.putVarint(parts.size());
        for (byte[] part : parts) sink.putSized(part);
    }

    static Kind kindOf(byte[] value) {
        return Kind.of(value[0]);
    }

    static int slotOf(byte[] value) {
        return (value[1] & 0xff) << 8 | value[2] & 0xff;
    }

    /// A stored event from the length of its key on. Positions are those of the value.
    static ByteSource atKey(byte[] value) {
        return new ByteSource(value, KEY_AT, value.length - KEY_AT);
    }

    /// True for a flush whose scope has gathered prefixes, which are parts of any user's keys.
    boolean namesPrefixes() {
        if (kindOf(value) != Kind.FLUSH) return false;
        ByteSource source = atKey(value);
        source.getSized();
        source.getByte(); // the database
        KeyScope scope = KeyScope.decode(source);
        return !scope.only().isEmpty() || !scope.except().isEmpty();
    }

    /// The memory that the event takes, roughly.
    int weight() {
        return OWN_BYTES + value.length;
    }
}
