package io.quorate.jobs.logins;

import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.count_distinct;
import static org.apache.spark.sql.functions.to_date;

import io.quorate.client.Lateness;
import io.quorate.client.QuorateClient;
import io.quorate.client.ReadOptions;
import io.quorate.client.Request;
import io.quorate.client.Selection;
import io.quorate.client.Split;
import io.quorate.client.SplitReader;
import io.quorate.jobs.query.StoreOptions;
import io.quorate.jobs.run.Figures;
import io.quorate.jobs.run.Refusal;
import io.quorate.jobs.run.Run;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.spark.sql.DataFrameReader;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;

/// Counts the users of each UTC day, and stores a hash for each day. A later run counts only the days that changed.
///
/// A day's count is stored with the digest that `LATENESS` gave for it, in one write. So a run may be killed anywhere.
///
/// @param table the logins
/// @param timeField the field with the time of a login; null for the ids of stream entries
/// @param into the table of the report
record ActiveUsers(
        StoreOptions store,
        String table,
        String userField,
        @Nullable String timeField,
        String into) {
    /// A day of the report.
    ///
    /// @param isCounted whether this run counted it
    record Day(LocalDate day, long users, boolean isCounted) {}

    /// @param lateness of the logins, before they were counted
    record Report(List<Day> days, Lateness lateness) {
        long counted() {
            return days.stream().filter(Day::isCounted).count();
        }
    }

    /// Brings the report up to date for all days that have ended at an instant.
    ///
    /// @param patience longest wait for the watermark to reach that instant
    Report update(Run run, Instant upTo, Duration patience) {
        try (QuorateClient client = store.connect()) {
            client.awaitComplete(table, upTo, patience);
            LocalDate end = LocalDate.ofInstant(upTo, ZoneOffset.UTC);
            // The digests are taken before the count: a login between the two then shows as a change.
            Lateness lateness = client.lateness(table, timeField);
            refuseWithoutTimes(lateness, run);
            SortedMap<LocalDate, String> digests = digests(lateness, end);
            SortedMap<LocalDate, Map<String, String>> stored = stored(client);
            Set<LocalDate> changed = new TreeSet<>(digests.keySet());
            changed.removeIf(day -> stored.containsKey(day)
                    && digests.getOrDefault(day, "").equals(stored.get(day).get("digest")));

            Map<LocalDate, Long> users = new TreeMap<>();
            if (!changed.isEmpty()) {
                users.putAll(count(logins(run), changed));
                write(client, changed, users, digests, digests(client.lateness(table, timeField), end));
            }
            for (LocalDate day : stored.headMap(end).keySet()) {
                if (!digests.containsKey(day))
                    client.repeat(() -> client.write("DEL", key(day))).orThrow();
            }
            List<Day> days = new ArrayList<>();
            for (LocalDate day : digests.keySet()) {
                String old = stored.getOrDefault(day, Map.of()).getOrDefault("users", "0");
                boolean isCounted = changed.contains(day);
                days.add(new Day(day, isCounted ? users.getOrDefault(day, 0L) : Long.parseLong(old), isCounted));
            }
            return new Report(days, lateness);
        }
    }

    /// The number of users on some days.
    ///
    /// @param logins rows with the columns `user` and `time`
    static Map<LocalDate, Long> count(Dataset<Row> logins, Set<LocalDate> days) {
        Map<LocalDate, Long> users = new TreeMap<>();
        logins.select(to_date(col("time")).as("day"), col("user"))
                .where(col("day").isInCollection(days))
                .groupBy("day")
                .agg(count_distinct(col("user")))
                .collectAsList()
                .forEach(row -> users.put(row.getLocalDate(0), row.getLong(1)));
        return users;
    }

    private Dataset<Row> logins(Run run) {
        var schema = new StructType()
                .add(userField, DataTypes.StringType)
                .add(timeField == null ? "_time" : timeField, DataTypes.TimestampType);
        DataFrameReader reader = run.spark().read().format("quorate").options(store.forConnector());
        if (timeField != null) reader = reader.option("event-time", timeField);
        return reader.option("table", table).schema(schema).load().toDF("user", "time");
    }

    private void write(
            QuorateClient client,
            Set<LocalDate> changed,
            Map<LocalDate, Long> users,
            Map<LocalDate, String> before,
            Map<LocalDate, String> after) {
        for (LocalDate day : changed) {
            if (users.getOrDefault(day, 0L) == 0 && after.containsKey(day)) {
                throw new Refusal("no login of " + day + " has the field '" + userField + "': see --user-column");
            }
        }
        client.tables().createIfMissing(into).orThrow();
        for (LocalDate day : changed) {
            // A day that changed during the count gets no digest, so the next run counts it again.
            String digest = before.getOrDefault(day, "");
            String kept = digest.equals(after.get(day)) ? digest : "none";
            long count = users.getOrDefault(day, 0L);
            var request = Request.of(
                    "HSET", key(day), "day", day.toString(), "users", count, "digest", kept, "source", source());
            client.repeat(() -> client.write(request)).orThrow();
        }
    }

    private void refuseWithoutTimes(Lateness lateness, Run run) {
        if (lateness.withoutEventTime() == 0) return;
        String what = Figures.count(lateness.withoutEventTime(), "row") + " of " + table + " without a time"
                + (timeField == null ? "" : " in the field '" + timeField + "'");
        if (lateness.days().isEmpty()) throw new Refusal(what + ": name the field with --event-time");
        run.note("not counted: " + what);
    }

    private static SortedMap<LocalDate, String> digests(Lateness lateness, LocalDate end) {
        SortedMap<LocalDate, String> digests = new TreeMap<>();
        for (Lateness.Day day : lateness.days()) digests.put(day.day(), day.digest());
        return digests.headMap(end);
    }

    /// The fields of each day of the stored report.
    private SortedMap<LocalDate, Map<String, String>> stored(QuorateClient client) {
        SortedMap<LocalDate, Map<String, String>> days = new TreeMap<>();
        if (!client.tables().list().contains(into)) return days;
        for (Split split : client.plan(Selection.table(into), 1).splits()) {
            try (SplitReader rows = client.open(split, ReadOptions.ALL)) {
                rows.forEachRemaining(row -> {
                    Map<String, String> fields = fields(row);
                    if (!source().equals(fields.get("source"))) {
                        throw new Refusal("table " + into + " has rows of another job: name a new table with --into");
                    }
                    days.put(LocalDate.parse(fields.getOrDefault("day", "")), fields);
                });
            }
        }
        return days;
    }

    private static Map<String, String> fields(io.quorate.client.Row row) {
        return row instanceof io.quorate.client.Row.Hash hash ? hash.fields().texts() : Map.of();
    }

    private String key(LocalDate day) {
        return into + ":" + day;
    }

    /// The input of the report. A stored digest says nothing about another input.
    private String source() {
        return userField + " by " + (timeField == null ? "stream id" : timeField) + " in " + table;
    }
}
