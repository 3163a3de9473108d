package io.quorate.core.store;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.List;

/// The rows of change feeds. `FLUSHALL` leaves them and snapshots have them; moves and the backups of a cluster do not.
///
///     mark   | 3 u8 | 8 u8 | feed u32 |
///     event  | 3 u8 | 8 u8 | feed u32 | stamp u64 | origin u64 | index u32 |
public final class FeedRows {
    private static final int KIND = 8;
    private static final int MARK_BYTES = 2 + Integer.BYTES;
    private static final int EVENT_BYTES = MARK_BYTES + 2 * Long.BYTES + Integer.BYTES;

    /// The first possible row, and the end of the rows.
    public static final RowKey FROM = mark(0);

    public static final RowKey TO = new RowKey(new byte[] {RowKey.STATE_SPACE, KIND + 1});

    /// A place in the order of a feed, which is the same in all partitions. As a bound, it lies in front of its
    /// event.
    ///
    /// @param stamp the hybrid time of the transaction
    /// @param origin tells transactions with the same stamp apart; not negative
    /// @param index counts the events of the transaction
    public record Place(long stamp, long origin, int index) implements Comparable<Place> {
        public static final Place START = before(0);
        public static final Place END = before(Long.MAX_VALUE);

        /// The place in front of all events with a stamp.
        public static Place before(long stamp) {
            return new Place(stamp, 0, 0);
        }

        /// The place behind all events with a stamp.
        public static Place behind(long stamp) {
            return before(stamp + 1);
        }

        @Override
        public int compareTo(Place other) {
            if (stamp != other.stamp) return Long.compare(stamp, other.stamp);
            return origin != other.origin ? Long.compare(origin, other.origin) : Integer.compare(index, other.index);
        }

        /// The highest stamp of an event in front of this place.
        public long lastStamp() {
            return origin == 0 && index == 0 ? Math.max(0, stamp - 1) : stamp;
        }

        public boolean isBefore(Place other) {
            return compareTo(other) < 0;
        }

        public Place earlier(Place other) {
            return isBefore(other) ? this : other;
        }

        public Place later(Place other) {
            return isBefore(other) ? other : this;
        }

        public void encode(ByteSink sink) {
            sink.putLong(stamp);
            sink.putLong(origin);
            sink.putInt(index);
        }

        public static Place decode(ByteSource source) {
            return new Place(source.getLong(), source.getLong(), source.getInt());
        }
    }

    private FeedRows() {}

    /// True for a row of either kind.
    public static boolean isOne(RowKey row) {
        return row.prefix() >>> 48 == (RowKey.STATE_SPACE << 8 | KIND);
    }

    public static boolean isEvent(RowKey row) {
        return isOne(row) && row.bytes().length == EVENT_BYTES;
    }

    /// True if a write set has events. Only the counts of databases, and an intent or a decision, may follow them.
    public static boolean haveEvents(WriteSet writeSet) {
        List<WriteSet.Change> changes = writeSet.changes();
        for (int i = changes.size() - 1; i >= 0; i--) {
            if (!(changes.get(i) instanceof WriteSet.Change.OfRow row)
                    || row.key().space() != RowKey.STATE_SPACE) break;
            if (isOne(row.key())) return true;
        }
        return false;
    }

    /// The row that says how far a feed is trimmed. It lies in front of the feed's events.
    public static RowKey mark(int feed) {
        return new RowKey(begin(feed, MARK_BYTES).toByteArray());
    }

    public static RowKey event(int feed, Place place) {
        ByteSink sink = begin(feed, EVENT_BYTES);
        place.encode(sink);
        return new RowKey(sink.toByteArray());
    }

    private static ByteSink begin(int feed, int bytes) {
        var sink = new ByteSink(bytes);
        sink.putByte(RowKey.STATE_SPACE);
        sink.putByte(KIND);
        sink.putInt(feed);
        return sink;
    }

    /// The number of a row's feed.
    public static int feedOf(RowKey row) {
        return (int) (row.prefix() >>> 16);
    }

    /// The place of an event, or the one at which a [Page] of events goes on.
    public static Place placeOf(RowKey row) {
        Place place = Place.decode(new ByteSource(row.bytes(), MARK_BYTES, EVENT_BYTES - MARK_BYTES));
        return isEvent(row) ? place : new Place(place.stamp(), place.origin(), place.index() + 1);
    }
}
