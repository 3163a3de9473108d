package io.quorate.client;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/// How much later than their events the rows of a table arrived.
///
/// @param withoutEventTime number of rows whose event time is missing or unreadable
/// @param withoutArrival number of rows whose time of arrival is not known
/// @param days by the UTC day of the event time
public record Lateness(
        long rows,
        Duration p50,
        Duration p99,
        Duration max,
        long withoutEventTime,
        long withoutArrival,
        List<Day> days) {
    /// The rows of one day.
    ///
    /// @param digest changes whenever a row of the day is added, changed or deleted
    public record Day(
            LocalDate day, long rows, Duration p50, Duration p99, Duration max, Instant lastArrival, String digest) {}

    static Lateness of(Reply reply) {
        return new Lateness(
                reply.get("rows").number(),
                millis(reply, "p50-ms"),
                millis(reply, "p99-ms"),
                millis(reply, "max-ms"),
                reply.get("without-event-time").number(),
                reply.get("without-arrival").number(),
                reply.get("days").list().stream().map(Lateness::day).toList());
    }

    private static Day day(Reply reply) {
        return new Day(
                LocalDate.parse(reply.get("day").text()),
                reply.get("rows").number(),
                millis(reply, "p50-ms"),
                millis(reply, "p99-ms"),
                millis(reply, "max-ms"),
                Instant.EPOCH.plus(millis(reply, "last-arrival-ms")),
                reply.get("digest").text());
    }

    private static Duration millis(Reply reply, String name) {
        Reply value = reply.get(name);
        return value.isNil() ? Duration.ZERO : Duration.ofMillis(value.number());
    }
}
