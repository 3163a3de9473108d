package io.quorate.examples.dailyreport;

import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.concat_ws;
import static org.apache.spark.sql.functions.count;
import static org.apache.spark.sql.functions.lit;
import static org.apache.spark.sql.functions.sum;
import static org.apache.spark.sql.functions.to_date;

import io.quorate.client.Lateness;
import io.quorate.client.QuorateClient;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;

/// Sums the table `orders` by day and product, into the table `report`.
///
/// The hash [#DIGESTS] has, for each day, the digest of the orders that its rows were made from. A day's digest is
/// withdrawn before its rows change, and stored after. So a run that is killed leaves that day to the next run.
final class DailyReport {
    static final String DIGESTS = "report-digests";
    /// Stands in the place of a digest while a day is written; no real digest equals it.
    private static final String UNFINISHED = "unfinished";

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final SparkSession spark;
    private final QuorateClient client;
    private final String address;

    /// @param spark a session whose time zone is UTC, as that of `LATENESS` is
    DailyReport(SparkSession spark, QuorateClient client, String address) {
        this.spark = spark;
        this.client = client;
        this.address = address;
    }

    /// Brings the report up to date for all days that have ended at an instant.
    ///
    /// @param progress gets a line for each day that was written, and one at the end
    void update(Instant upTo, Consumer<String> progress) {
        // 1. Every order that was written up to that instant must be visible.
        client.awaitComplete("orders", upTo, PATIENCE);
        createReportIfMissing();

        // 2. Orders of any day may have arrived since the last run. The digests say of which.
        LocalDate end = LocalDate.ofInstant(upTo, ZoneOffset.UTC);
        SortedMap<LocalDate, String> present = presentDigests().headMap(end);
        SortedMap<LocalDate, String> reported = reportedDigests().headMap(end);
        SortedSet<LocalDate> changed = new TreeSet<>(present.keySet());
        changed.addAll(reported.keySet()); // all orders of a day may have been deleted
        int days = changed.size();
        changed.removeIf(day -> Objects.equals(present.get(day), reported.get(day)));

        // 3. Each changed day is replaced as a whole.
        if (!changed.isEmpty()) rewrite(changed, present, progress);
        progress.accept(changed.size() + " of " + days + " days written");
    }

    private void createReportIfMissing() {
        if (client.tables().list().contains("report")) return;
        write("DEL", DIGESTS); // those of a report that was dropped
        // In one partition, one transaction replaces a day: readers see its old rows or its new rows.
        client.tables().createIfMissing("report", "partition=one").orThrow();
    }

    private void rewrite(SortedSet<LocalDate> days, SortedMap<LocalDate, String> before, Consumer<String> progress) {
        // The sums are small, and the orders are read only once for them.
        Dataset<Row> sums = sums(days).localCheckpoint();
        SortedMap<LocalDate, String> after = presentDigests();
        for (LocalDate day : days) {
            write("HSET", DIGESTS, day.toString(), UNFINISHED);
            sums.where(col("day").equalTo(day.toString()))
                    .write()
                    .format("quorate")
                    .option("address", address)
                    .option("table", "report")
                    .option("key-column", "id")
                    .option("batch", day.toString())
                    .mode("overwrite")
                    .save();
            // A day that changed while it was read stays unfinished.
            String digest = before.get(day);
            if (digest == null) {
                write("HDEL", DIGESTS, day.toString());
            } else if (digest.equals(after.get(day))) {
                write("HSET", DIGESTS, day.toString(), digest);
            }
            progress.accept(day + " written");
        }
    }

    /// Changes a digest, also during a failover. A change that takes effect twice is harmless.
    private void write(String command, Object... arguments) {
        client.repeat(() -> client.write(command, arguments)).orThrow();
    }

    private Dataset<Row> sums(SortedSet<LocalDate> days) {
        return spark.read()
                .format("quorate")
                .option("address", address)
                .option("table", "orders")
                .option("event-time", "time")
                .schema("time TIMESTAMP, product STRING, total DECIMAL(12, 2)")
                .load()
                .withColumn("day", to_date(col("time")).cast("string"))
                .where(col("day")
                        .isInCollection(days.stream().map(LocalDate::toString).toList()))
                .groupBy("day", "product")
                .agg(count(lit(1)).as("orders"), sum("total").as("total"))
                .withColumn("id", concat_ws(":", col("day"), col("product")));
    }

    private SortedMap<LocalDate, String> presentDigests() {
        Lateness lateness = client.lateness("orders", "time");
        if (lateness.withoutEventTime() > 0) {
            throw new IllegalArgumentException(
                    "orders without a valid field 'time': " + lateness.withoutEventTime() + "; they belong to no day");
        }
        SortedMap<LocalDate, String> digests = new TreeMap<>();
        for (Lateness.Day day : lateness.days()) digests.put(day.day(), day.digest());
        return digests;
    }

    private SortedMap<LocalDate, String> reportedDigests() {
        SortedMap<LocalDate, String> digests = new TreeMap<>();
        client.read("HGETALL", DIGESTS)
                .map()
                .forEach((day, digest) -> digests.put(LocalDate.parse(day), digest.text()));
        return digests;
    }
}
