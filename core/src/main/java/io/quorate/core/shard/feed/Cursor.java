package io.quorate.core.shard.feed;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Refusal;
import io.quorate.core.partition.KeyHash;
import io.quorate.core.shard.slots.FeedMap.Site;
import io.quorate.core.store.FeedRows.Place;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.Digests;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/// A reader's place in a feed. Clients see it as hexadecimal text with a checksum.
///
///     | id u64 | feed u32 | hash of the table's name u16 | place | crc32c u32 |
///
/// @param id see [Site#id]
record Cursor(long id, int feed, int table, Place place) {
    private static final int BYTES = 38;
    private static final int CHECKED_BYTES = BYTES - Integer.BYTES;

    static Cursor of(Site site, Place place) {
        return new Cursor(site.id(), site.number(), hashOf(site.table()), place);
    }

    private static int hashOf(String table) {
        return (int) KeyHash.of(table.getBytes(StandardCharsets.UTF_8)) & 0xffff;
    }

    /// @throws Refusal if the word is no cursor of the table
    static Cursor parse(byte[] word, String table) {
        String text = word.length == 2 * BYTES ? new String(word, StandardCharsets.ISO_8859_1) : "";
        byte[] bytes =
                text.chars().allMatch(HexFormat::isHexDigit) ? HexFormat.of().parseHex(text) : new byte[0];
        if (bytes.length != BYTES || new ByteSource(bytes, CHECKED_BYTES, Integer.BYTES).getInt() != checksum(bytes)) {
            throw new Refusal("ERR invalid cursor '" + Errors.quoted(word)
                    + "': give NOW, OLDEST, or a cursor that CHANGES has returned, whole and unchanged");
        }
        var source = new ByteSource(bytes);
        var cursor = new Cursor(source.getLong(), source.getInt(), source.getShort(), Place.decode(source));
        if (cursor.table != hashOf(table)) throw new Refusal("ERR the cursor is of another table than " + table);
        if (cursor.place.stamp() < 0 || cursor.place.origin() < 0 || cursor.place.index() < 0)
            throw new Refusal("ERR invalid cursor: CHANGES has not returned it");
        return cursor;
    }

    private static int checksum(byte[] bytes) {
        return Digests.crc32c(bytes, 0, CHECKED_BYTES);
    }

    String text() {
        var sink = new ByteSink(BYTES);
        sink.putLong(id);
        sink.putInt(feed);
        sink.putShort(table);
        place.encode(sink);
        sink.putInt(checksum(sink.array()));
        return HexFormat.of().formatHex(sink.toByteArray());
    }

    /// True if a cluster or a single node may have made the cursor.
    boolean isOf(long origin) {
        return (int) (id >>> Integer.SIZE) == Long.hashCode(origin);
    }

    boolean isOf(Site site) {
        return id == site.id() && feed == site.number();
    }
}
