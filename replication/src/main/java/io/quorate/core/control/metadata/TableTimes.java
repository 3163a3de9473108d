package io.quorate.core.control.metadata;

import io.quorate.core.codec.Fields;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Collections;
import java.util.SortedMap;
import java.util.function.Function;

/// The times that tables have taken along to other partitions. A watermark from before a move holds after it, because
/// the new partitions stamp all writes above that time.
///
/// The time is the least one of the old partitions, as a watermark is. So one wrong clock does not spread.
///
/// A rewind gives all tables a time in the next era, which is above every time before it.
///
/// Locks take the highest time along instead, as a floor for their fencing tokens alone.
///
/// @param byName only tables that have begun to move, an entry for all tables after a rewind, and one for all locks
public record TableTimes(SortedMap<String, Time> byName) {
    static final TableTimes NONE = new TableTimes(Collections.emptySortedMap());

    /// The name of the entry for all tables; no table can have it.
    private static final String ALL = "*";
    /// The name of the entry for all locks.
    private static final String LOCKS = "*locks";

    /// The times of one table, in era milliseconds: milliseconds since 1970, with the number of rewinds above them.
    ///
    /// @param floorMillis the time after the last complete move; 0 if there was none
    /// @param version the definition that `leastMillis` belongs to
    /// @param leastMillis the least time of the partitions that have closed the table in this definition
    public record Time(long floorMillis, long version, long leastMillis) {}

    public TableTimes {
        byName = Sorted.copyOf(byName);
    }

    /// The time before which no write to a table may be stamped; 0 if there is none.
    public long floorMillis(String table) {
        Time time = byName.get(table);
        return time == null ? 0 : time.floorMillis();
    }

    /// The time at which the last rewind went on; 0 if there was none.
    public long rewoundMillis() {
        return floorMillis(ALL);
    }

    /// No lock has had a higher token in a partition that its table has left; 0 if no table has left one.
    public long handedOverToken() {
        return floorMillis(LOCKS);
    }

    /// Records that a partition has deleted the locks of a table, whose tokens were at most a number.
    TableTimes handedOver(long token) {
        if (token <= handedOverToken()) return this;
        return new TableTimes(Sorted.with(byName, LOCKS, new Time(token, 0, 0)));
    }

    TableTimes rewound(Change.TimeRewound rewound) {
        RefusedException.unless(!rewound.isMadeIn(this), "the time was rewound meanwhile");
        return new TableTimes(Sorted.with(byName, ALL, new Time(rewound.millis(), 0, 0)));
    }

    /// Records the time of a partition that a table leaves.
    ///
    /// @param isLast whether the move is complete with it
    TableTimes left(Change.TableClosed closed, boolean isLast) {
        Time before = byName.get(closed.name());
        boolean isBegun = before != null && before.version() == closed.version();
        long least = before != null && isBegun ? Math.min(before.leastMillis(), closed.millis()) : closed.millis();
        long floor = Math.max(floorMillis(closed.name()), isLast ? least : 0);
        return new TableTimes(Sorted.with(byName, closed.name(), new Time(floor, closed.version(), least)));
    }

    TableTimes without(String table) {
        return byName.containsKey(table) ? new TableTimes(Sorted.without(byName, table)) : this;
    }

    void encode(ByteSink sink) {
        Fields.put(sink, byName, Fields::putText, (time, to) -> {
            to.putVarint(time.floorMillis());
            to.putVarint(time.version());
            to.putVarint(time.leastMillis());
        });
    }

    static TableTimes decode(ByteSource source) {
        Function<ByteSource, Time> time = from -> new Time(from.getVarint(), from.getVarint(), from.getVarint());
        return new TableTimes(Fields.map(source, 4, ByteSource::getText, time));
    }
}
