package io.quorate.core.command.keyspace;

import io.quorate.core.command.Numbers;
import io.quorate.core.command.Refusal;
import io.quorate.core.store.Key;

/// The cursors that `SCAN` sends to clients: places in the order of keys as numbers below 2^53.
///
/// Clients in JavaScript and other languages store cursors as floating point numbers, which are exact up to that bound.
///
/// `| slot u14 | upper bits of the hash u24 | mark u15 |`
///
/// Only every 2^24th place has a cursor: the keys between two such places are returned in one reply. A number without
/// the mark is an exact place. Nodes send such numbers to each other, and earlier versions sent them to clients; by
/// chance one in 2^24 of those has the mark.
final class ScanCursor {
    /// Places from one cursor to the next.
    static final long STEP = 1L << 24;

    private static final int MARK_BITS = 15;
    /// Neither 0 nor 1: places that do not stem from a key end in these numbers.
    private static final long MARK = 0x5CA7;

    private static final long END = 1L << 53;

    private ScanCursor() {}

    /// The last place at or before this one that has a cursor.
    static long floor(long place) {
        return place & -STEP;
    }

    /// The cursor that is sent to a client.
    ///
    /// @param place a place that has a cursor, or [Key#PLACES]; the beginning and the end both become 0
    static long of(long place) {
        return place == 0 || place == Key.PLACES ? 0 : place / STEP << MARK_BITS | MARK;
    }

    /// The place of a client's cursor, at most [Key#PLACES].
    ///
    /// @throws Refusal if the cursor is not an unsigned 64-bit number
    static long placeOf(byte[] cursor) {
        long place = exactPlaceOf(cursor);
        boolean hasMark = place < END && (place & (1 << MARK_BITS) - 1) == MARK;
        return hasMark ? (place >>> MARK_BITS) * STEP : place;
    }

    /// The place in a request of another node, at most [Key#PLACES].
    ///
    /// @throws Refusal if it is not an unsigned 64-bit number
    static long exactPlaceOf(byte[] cursor) {
        if (!Numbers.isUnsigned(cursor)) throw new Refusal("ERR invalid cursor");
        long place = Numbers.unsigned(cursor);
        return place < 0 ? Key.PLACES : Math.min(place, Key.PLACES);
    }
}
