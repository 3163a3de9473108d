package io.quorate.examples.dailyreport;

import io.quorate.client.QuorateClient;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkThrowable;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.streaming.StreamingQueryException;
import org.apache.spark.sql.streaming.Trigger;

/// `./quorate example daily-report [ADDRESS [TIME]]`: reports the days before TIME, by default those before today.
/// With `--live CHECKPOINT [ADDRESS]` it keeps a report of all days up to date, until it is ended.
public final class Main {
    private static final String USAGE =
            "usage: daily-report [HOST:PORT [TIME]], with a TIME like 2026-12-20T00:00Z; or --live CHECKPOINT [HOST:PORT]";

    private static final String USUAL_ADDRESS = "127.0.0.1:7001";

    private Main() {}

    public static void main(String[] args) {
        int status = 0;
        try {
            if (args.length > 0 && args[0].equals("--live")) runLive(args);
            else run(args, System.out::println);
        } catch (Exception failure) { // Spark throws checked exceptions that it does not declare
            Throwable cause = failure;
            while (cause instanceof SparkThrowable && cause.getCause() != null) cause = cause.getCause();
            System.err.println("daily-report: " + cause.getMessage());
            status = 1;
        }
        System.exit(status);
    }

    static void run(String[] args, Consumer<String> out) {
        if (args.length > 2 || args.length > 0 && args[0].startsWith("-")) throw new IllegalArgumentException(USAGE);
        String address = args.length > 0 ? args[0] : USUAL_ADDRESS;
        Instant upTo = args.length > 1 ? OffsetDateTime.parse(args[1]).toInstant() : Instant.now();
        try (QuorateClient client = QuorateClient.connect(address)) {
            new DailyReport(session(), client, address).update(upTo, out);
        }
    }

    private static void runLive(String[] args) throws TimeoutException, StreamingQueryException {
        if (args.length < 2 || args.length > 3) throw new IllegalArgumentException(USAGE);
        String address = args.length > 2 ? args[2] : USUAL_ADDRESS;
        try (QuorateClient client = QuorateClient.connect(address)) {
            var query = new LiveReport(session(), address)
                    .start(client, args[1], Trigger.ProcessingTime(1, TimeUnit.SECONDS));
            System.out.println("table " + LiveReport.TABLE + " follows the orders; Ctrl-C ends that");
            query.awaitTermination();
        }
    }

    /// A session on this machine, unless `spark-submit` has named a master.
    static SparkSession session() {
        var conf = new SparkConf().setAppName("daily report").set("spark.sql.session.timeZone", "UTC");
        if (!conf.contains("spark.master")) {
            conf.setMaster("local[*]")
                    .set("spark.driver.bindAddress", "127.0.0.1")
                    .set("spark.driver.host", "127.0.0.1")
                    .set("spark.sql.warehouse.dir", System.getProperty("java.io.tmpdir"))
                    .set("spark.ui.enabled", "false")
                    .set("spark.sql.shuffle.partitions", "4");
        }
        return SparkSession.builder().config(conf).getOrCreate();
    }
}
