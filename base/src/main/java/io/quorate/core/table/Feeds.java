package io.quorate.core.table;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// The change feeds of all tables, as a cluster's metadata or a single node keep them.
///
/// A feed that ends never comes back: its table gets another one, with a new number.
///
/// @param lastNumber the number of feeds that there ever were
public record Feeds(int lastNumber, SortedMap<String, Feed> byTable) {
    public static final Feeds NONE = new Feeds(0, Collections.emptySortedMap());

    /// One feed.
    ///
    /// @param number names its rows, from 1
    /// @param salt a random number in its cursors, which tells them from those of another node or cluster
    /// @param floorMillis events before this time may have gone with their placement; era milliseconds
    /// @param former the placements that the table has left, each with a time above all its events
    public record Feed(int number, long salt, long floorMillis, SortedMap<Integer, Long> former) {
        public Feed {
            former = Collections.unmodifiableSortedMap(new TreeMap<>(former));
        }
    }

    public Feeds {
        byTable = Collections.unmodifiableSortedMap(new TreeMap<>(byTable));
    }

    /// Starts or ends the feed of a table, as its options ask.
    public Feeds following(Table table, long salt) {
        if (table.changes().isOff()) return without(table.name());
        return byTable.containsKey(table.name()) ? this : started(table.name(), salt);
    }

    /// Replaces the feed of a table, if it has one, because keys have gone without events.
    public Feeds renewed(String table) {
        Feed feed = byTable.get(table);
        return feed == null ? this : started(table, feed.salt());
    }

    private Feeds started(String table, long salt) {
        var feed = new Feed(lastNumber + 1, salt, 0, Collections.emptySortedMap());
        return new Feeds(feed.number(), byTable).with(table, feed);
    }

    public Feeds without(String table) {
        if (!byTable.containsKey(table)) return this;
        SortedMap<String, Feed> fewer = new TreeMap<>(byTable);
        fewer.remove(table);
        return new Feeds(lastNumber, fewer);
    }

    /// Notes that a table has left a partition of a placement, where its events stay.
    ///
    /// @param lastMillis the partition's time, era milliseconds
    public Feeds left(String table, int placement, long lastMillis) {
        Feed feed = byTable.get(table);
        if (feed == null) return this;
        SortedMap<Integer, Long> more = new TreeMap<>(feed.former());
        more.merge(placement, lastMillis + 1, Math::max);
        return with(table, new Feed(feed.number(), feed.salt(), feed.floorMillis(), more));
    }

    /// Gives up the events that a table has in a former placement. Cursors in front of them are lost.
    public Feeds released(String table, int placement) {
        Feed feed = byTable.get(table);
        if (feed == null || !feed.former().containsKey(placement)) return this;
        SortedMap<Integer, Long> fewer = new TreeMap<>(feed.former());
        long floor = Math.max(feed.floorMillis(), Objects.requireNonNull(fewer.remove(placement)));
        return with(table, new Feed(feed.number(), feed.salt(), floor, fewer));
    }

    /// Gives up the events of all former placements but some.
    public Feeds within(Set<Integer> placements) {
        Feeds left = this;
        for (Map.Entry<String, Feed> each : byTable.entrySet()) {
            for (int former : each.getValue().former().keySet())
                if (!placements.contains(former)) left = left.released(each.getKey(), former);
        }
        return left;
    }

    /// True if a table that has left a placement still has events there.
    public boolean keep(int placement) {
        return byTable.values().stream().anyMatch(feed -> feed.former().containsKey(placement));
    }

    private Feeds with(String table, Feed feed) {
        SortedMap<String, Feed> changed = new TreeMap<>(byTable);
        changed.put(table, feed);
        return new Feeds(lastNumber, changed);
    }

    public void encode(ByteSink sink) {
        sink.putVarint(lastNumber);
        sink.putVarint(byTable.size());
        byTable.forEach((table, feed) -> {
            sink.putText(table);
            sink.putInt(feed.number());
            sink.putLong(feed.salt());
            sink.putVarint(feed.floorMillis());
            sink.putVarint(feed.former().size());
            feed.former().forEach((placement, millis) -> {
                sink.putInt(placement);
                sink.putVarint(millis);
            });
        });
    }

    /// @throws MalformedException if the bytes are no feeds
    public static Feeds decode(ByteSource source) {
        int lastNumber = (int) source.getVarint();
        SortedMap<String, Feed> byTable = new TreeMap<>();
        for (int left = source.getCount(Long.BYTES); left > 0; left--)
            byTable.put(
                    source.getText(), new Feed(source.getInt(), source.getLong(), source.getVarint(), former(source)));
        return new Feeds(lastNumber, byTable);
    }

    private static SortedMap<Integer, Long> former(ByteSource source) {
        SortedMap<Integer, Long> former = new TreeMap<>();
        for (int left = source.getCount(Integer.BYTES); left > 0; left--)
            former.put(source.getInt(), source.getVarint());
        return former;
    }
}
