package io.quorate.core.lateness;

import io.quorate.core.time.HybridTime;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Rows counted by the UTC day of their event, with how late they have arrived. Memory grows with the days only.
public final class Tally {
    static final long DAY_MILLIS = 86_400_000;
    private static final int ENCODED_BYTES = 256;

    /// The rows whose events lie in one day.
    public static final class Day {
        private final long epochDay;
        private final Delays delays = new Delays();
        private long rowCount;
        private long lastArrivalMillis;
        /// Sum of the rows' digests, modulo 2^64.
        private long digest;

        private Day(long epochDay) {
            this.epochDay = epochDay;
        }

        /// The date, such as `2026-12-20`.
        public String date() {
            return LocalDate.ofEpochDay(epochDay).toString();
        }

        /// Number of rows, with or without an arrival.
        public long rowCount() {
            return rowCount;
        }

        /// The delays of the rows that have an arrival.
        public Delays delays() {
            return delays;
        }

        /// The latest arrival, milliseconds since 1970; 0 if no row has one.
        public long lastArrivalMillis() {
            return lastArrivalMillis;
        }

        /// A text that changes when a row is added, changed or deleted.
        public String digest() {
            return HexFormat.of().toHexDigits(digest);
        }
    }

    private final SortedMap<Long, Day> days = new TreeMap<>();
    private long withoutEventCount;

    /// Counts a row. A row that has arrived before its event is not late.
    ///
    /// @param eventMillis milliseconds since 1970, or [EventTime#NONE]
    /// @param arrival hybrid time of the row's last write; 0 if it is not known
    /// @param digest of the row's key and content: see [Digest]
    public void count(long eventMillis, long arrival, long digest) {
        if (eventMillis == EventTime.NONE) {
            countWithoutEvent();
            return;
        }
        Day day = day(Math.floorDiv(eventMillis, DAY_MILLIS));
        day.rowCount++;
        day.digest += Digest.of(digest, arrival);
        if (arrival == HybridTime.ZERO) return;
        long arrivalMillis = HybridTime.millis(arrival);
        day.lastArrivalMillis = Math.max(day.lastArrivalMillis, arrivalMillis);
        day.delays.record(Math.max(0, arrivalMillis - eventMillis));
    }

    /// Counts a row that names no event time.
    public void countWithoutEvent() {
        withoutEventCount++;
    }

    private Day day(long epochDay) {
        return days.computeIfAbsent(epochDay, Day::new);
    }

    /// The days that have rows, in order.
    public List<Day> days() {
        return List.copyOf(days.values());
    }

    /// Number of days that have rows.
    public int dayCount() {
        return days.size();
    }

    /// Number of all rows.
    public long rowCount() {
        return withoutEventCount
                + days.values().stream().mapToLong(Day::rowCount).sum();
    }

    /// Number of rows that name no event time. They belong to no day.
    public long withoutEventCount() {
        return withoutEventCount;
    }

    /// The delays of all days.
    public Delays delays() {
        var all = new Delays();
        for (Day day : days.values()) all.add(day.delays);
        return all;
    }

    /// The tally as bytes.
    ///
    /// ```
    /// | without event varint | (day signed varint | rows varint | last arrival varint | digest u64 | delays) ... |
    /// ```
    public byte[] encoded() {
        var sink = new ByteSink(ENCODED_BYTES);
        sink.putVarint(withoutEventCount);
        for (Day day : days.values()) {
            sink.putSignedVarint(day.epochDay);
            sink.putVarint(day.rowCount);
            sink.putVarint(day.lastArrivalMillis);
            sink.putLong(day.digest);
            day.delays.encode(sink);
        }
        return sink.toByteArray();
    }

    /// Adds the rows of another tally.
    ///
    /// @param encoded the result of its [#encoded()]
    public void add(byte[] encoded) {
        var source = new ByteSource(encoded);
        withoutEventCount += source.getVarint();
        while (source.remaining() > 0) {
            Day day = day(source.getSignedVarint());
            day.rowCount += source.getVarint();
            day.lastArrivalMillis = Math.max(day.lastArrivalMillis, source.getVarint());
            day.digest += source.getLong();
            day.delays.add(source);
        }
    }
}
