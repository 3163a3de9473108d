package io.quorate.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.QuorateClient;
import io.quorate.client.Reply;
import io.quorate.server.QuorateCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.spark.api.java.function.VoidFunction2;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.streaming.DataStreamReader;
import org.apache.spark.sql.streaming.DataStreamWriter;
import org.apache.spark.sql.streaming.StreamingQuery;
import org.apache.spark.sql.streaming.Trigger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `readStream` and `writeStream`.
@ExtendWith(Rig.Shared.class)
class StreamingTest {
    private final Rig rig;

    @TempDir
    Path checkpoint;

    StreamingTest(Rig rig) {
        this.rig = rig;
    }

    @AfterEach
    void deleteProgress() {
        for (String key : rig.keys("_spark-staging:query:*")) rig.run("DEL", key);
    }

    private DataStreamReader feed(String table) {
        return rig.spark
                .readStream()
                .format("quorate")
                .option("address", rig.address())
                .option("table", table);
    }

    private StreamingQuery finish(DataStreamWriter<Row> writer) throws Exception {
        StreamingQuery query = writer.option("checkpointLocation", checkpoint.toString())
                .trigger(Trigger.AvailableNow())
                .start();
        query.awaitTermination();
        return query;
    }

    /// The lines of each batch that a run makes.
    private List<List<String>> batches(Dataset<Row> stream) throws Exception {
        List<List<String>> batches = new CopyOnWriteArrayList<>();
        finish(stream.writeStream()
                .foreachBatch((VoidFunction2<Dataset<Row>, Long>) (rows, _) -> batches.add(Rig.lines(rows))));
        batches.removeIf(List::isEmpty);
        return batches;
    }

    private DataStreamWriter<Row> into(String table, Dataset<Row> stream) {
        return stream.writeStream()
                .format("quorate")
                .option("address", rig.address())
                .option("table", table)
                .option("key-column", "id");
    }

    /// Leaves the checkpoint as the death of a driver does, after a batch was written.
    private void forgetCommit(int batch) throws IOException {
        Files.delete(checkpoint.resolve("commits/" + batch));
        Files.deleteIfExists(checkpoint.resolve("commits/." + batch + ".crc"));
    }

    @Test
    @Tag("essential")
    void batchesKeepToTheirLimitAndTransactionsWhole() throws Exception {
        rig.run("TABLE", "CREATE", "fed", "changes=1h");
        for (int i = 0; i < 3; i++) rig.run("SET", "fed:" + i, i);
        rig.run("MSET", "fed:a", 1, "fed:b", 1, "fed:c", 1);
        Dataset<Row> stream = feed("fed")
                .option("max-events-per-trigger", 2)
                .load()
                .selectExpr("kind", "key", "coalesce(value, fields['f'])");

        List<List<String>> batches = batches(stream);
        assertThat(batches)
                .containsExactly(
                        List.of("put,fed:0,0", "put,fed:1,1"),
                        List.of("put,fed:2,2"),
                        List.of("put,fed:a,1", "put,fed:b,1", "put,fed:c,1"));
        rig.run("HSET", "fed:h", "f", "v");
        rig.run("DEL", "fed:0");
        forgetCommit(2);
        assertThat(batches(stream)).containsExactly(batches.getLast(), List.of("del,fed:0,null", "put,fed:h,v"));

        rig.run("TABLE", "ALTER", "fed", "changes=off");
        rig.run("TABLE", "ALTER", "fed", "changes=1h");
        assertThatThrownBy(() -> batches(stream)).hasStackTraceContaining("CURSORLOST");
    }

    @Test
    @Tag("essential")
    void aRepeatedBatchChangesNothing() throws Exception {
        rig.run("TABLE", "CREATE", "taps", "partition=one", "changes=1h");
        rig.create("counts");
        for (String key : List.of("a", "b", "a")) rig.run("INCR", "taps:" + key);
        Dataset<Row> counts = feed("taps")
                .load()
                .selectExpr("substring(key, 6) id")
                .groupBy("id")
                .count();

        finish(into("counts", counts).outputMode("update"));
        forgetCommit(0);
        rig.run("INCR", "taps:b");
        finish(into("counts", counts).outputMode("update"));

        assertThat(rig.keys("counts:*")).containsExactly("counts:a", "counts:b");
        assertThat(rig.hash("counts:a")).containsEntry("count", "2");
        assertThat(rig.hash("counts:b")).containsEntry("count", "2");
    }

    /// The entries of a stream, each as its id and the value of its field `v`.
    private List<String> entries(String key) {
        return rig.client.read("XRANGE", key, "-", "+").list().stream()
                .map(Reply::list)
                .map(entry -> entry.get(0).text() + " " + entry.get(1).get("v").text())
                .toList();
    }

    /// Writes the feed of `table` into a stream of `table-log`. A key names its stream, and its value is a
    /// time.
    private DataStreamWriter<Row> log(String table, String timeColumn) {
        Dataset<Row> rows = feed(table)
                .load()
                .selectExpr("right(key, 1) id", "timestamp_millis(bigint(value)) " + timeColumn, "value v");
        return into(table + "-log", rows).option("row", "stream").option("event-time", timeColumn);
    }

    @Test
    @Tag("essential")
    void eachRowBecomesOneEntry() throws Exception {
        rig.run("TABLE", "CREATE", "ticks", "partition=one", "changes=1h");
        rig.run("SET", "ticks:a", 5);
        finish(log("ticks", "at"));
        for (int millis : List.of(5, 3, 5, 9)) rig.run("SET", "ticks:a", millis);
        rig.run("SET", "ticks:b", 5);
        finish(log("ticks", "at"));
        assertThat(entries("ticks-log:a")).containsExactly("5-0 5", "5-1 3", "5-2 5", "5-3 5", "9-0 9");

        rig.run("XTRIM", "ticks-log:a", "MAXLEN", 1);
        forgetCommit(1);
        rig.run("SET", "ticks:a", 9);
        finish(log("ticks", "at"));
        assertThat(entries("ticks-log:a")).containsExactly("9-0 9", "9-1 9");
        assertThat(entries("ticks-log:b")).containsExactly("5-0 5");
    }

    @Test
    void aLateRowIsRefusedOnlyWhileItWouldLoseItsTime() throws Exception {
        rig.run("TABLE", "CREATE", "tardy", "partition=one", "changes=1h");
        rig.create("tardy-log");
        rig.run("XADD", "tardy-log:b", "7-0", "v", 7);
        rig.run("MSET", "tardy:a", 5, "tardy:b", 5);

        assertThatThrownBy(() -> finish(log("tardy", "_time"))).hasStackTraceContaining("let event-time name a column");
        finish(log("tardy", "at"));

        assertThat(entries("tardy-log:a")).containsExactly("5-0 5");
        assertThat(entries("tardy-log:b")).containsExactly("7-0 7", "7-1 5");
    }

    @Test
    void anUncertainCallAddsItsEntriesOnce() throws Exception {
        rig.run("TABLE", "CREATE", "many", "partition=one", "changes=1h");
        rig.run("SET", "many:a", 600);
        Dataset<Row> rows = feed("many")
                .load()
                .selectExpr("explode(sequence(1, 2 * int(value))) v")
                .selectExpr("if(v <= 600, 0, v) id", "timestamp_millis(1) _time", "v");

        try (var wire = new Tripwire(rig.cluster.port(0), "return {}", _ -> {})) {
            finish(into("many-log", rows).option("row", "stream").option("address", wire.address()));
            assertThat(wire.isTripped()).isTrue();
        }

        assertThat(entries("many-log:0")).hasSize(600);
        assertThat(rig.keys("many-log:*"))
                .hasSize(601)
                .allMatch(key -> key.endsWith(":0") || entries(key).size() == 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"update", "complete", "foreach"})
    void aLateWriteOfAnOlderBatchIsRefused(String mode) throws Exception {
        String table = "paused-" + mode;
        rig.run("TABLE", "CREATE", table, "partition=one", "changes=1h");
        Dataset<Row> counts =
                feed(table).load().selectExpr("'a' id").groupBy("id").count();
        String key = table + "-count:a";

        try (var node = new HeldWrite(rig.cluster.port(0), "HSET\r\n$" + key.length() + "\r\n" + key, true)) {
            for (int batch = 0; batch < 2; batch++) {
                rig.run("INCR", table + ":n");
                VoidFunction2<Dataset<Row>, Long> save = (rows, _) -> rig.writer(rows)
                        .options(Map.of("address", node.address(), "table", table + "-count"))
                        .mode("append")
                        .save();
                finish(
                        mode.equals("foreach")
                                ? counts.writeStream().outputMode("update").foreachBatch(save)
                                : into(table + "-count", counts)
                                        .option("address", node.address())
                                        .outputMode(mode));
            }
            assertThat(node.resume()).contains("-FENCED");
        }

        assertThat(rig.hash(key)).containsEntry("count", "2");
    }

    @Test
    void aBatchKeepsWhatAClientWritesIntoAJsonRowMeanwhile() throws Exception {
        rig.run("TABLE", "CREATE", "noted", "partition=one", "changes=1h");
        rig.create("notes");
        rig.run("MSET", "noted:a", 7, "notes:1", "{}");
        Dataset<Row> rows = feed("noted").load().selectExpr("1 id", "int(value) n");

        Runnable client = () -> rig.run("SET", "notes:1", "{\"paid\":true}");
        try (var wire = Tripwire.inFrontOf(rig.cluster.port(0), "\r\nSET\r\n", client)) {
            finish(into("notes", rows).option("address", wire.address()));
        }

        assertThat(rig.client.read("GET", "notes:1").text()).isEqualTo("{\"paid\":true,\"id\":1,\"n\":7}");
    }

    @Test
    void anOlderBatchAndALeaderlessTableAreRefused() throws Exception {
        rig.run("TABLE", "CREATE", "twice", "partition=one", "changes=1h");
        rig.run("SET", "twice:a", 1);
        Dataset<Row> rows = feed("twice").load().selectExpr("key id", "value");
        String progress =
                "_spark-staging:query:" + finish(into("twice-copy", rows)).id();
        assertThat(rig.hash(progress)).containsEntry("", "0");

        rig.run("HSET", progress, "", 5); // as another driver would
        rig.run("SET", "twice:a", 2);
        assertThatThrownBy(() -> finish(into("twice-copy", rows))).hasStackTraceContaining("older than batch 5");
        assertThat(rig.hash("twice-copy:twice:a")).containsEntry("value", "1");

        rig.run("TABLE", "CREATE", "unled", "replication=quorum");
        assertThatThrownBy(() -> finish(into("unled", rows))).hasStackTraceContaining("use a table with leaders");
    }

    @Test
    void theRightsOfTheManualSuffice(@TempDir Path folder) throws Exception {
        rig.run("TABLE", "CREATE", "granted", "partition=one", "changes=1h");
        Dataset<Row> rows = feed("granted").load().selectExpr("value id", "time _time");
        String rights = " on >pw ~out:* +@read +@write +@transaction -@dangerous";
        List<String> users = List.of(
                "user=default on nopass ~* +@all",
                "user=rows" + rights,
                "user=entries" + rights + " +eval ~_spark-staging:*");
        try (var cluster = QuorateCluster.start(1, folder, _ -> users);
                var client = QuorateClient.connect("127.0.0.1:" + cluster.port(0))) {
            var writer = rows.writeStream()
                    .format("quorate")
                    .options(Map.of("address", "127.0.0.1:" + cluster.port(0), "keys", "out:*", "key-column", "id"))
                    .options(Map.of("user", "rows", "password", "pw"));
            rig.run("SET", "granted:k", "hash");
            finish(writer);
            rig.run("SET", "granted:k", "stream");
            assertThatThrownBy(() -> finish(writer.option("row", "stream"))).hasStackTraceContaining("needs rights");
            finish(writer.option("user", "entries"));

            for (String type : List.of("hash", "stream"))
                assertThat(client.read("TYPE", "out:" + type).text()).isEqualTo(type);
        }
    }

    @Test
    void theMirrorOfTheManualHasTheLastValuesAndNoDeletedKey() throws Exception {
        String manual = Files.readString(Path.of(System.getProperty("quorate.root"), "docs/guides/changes.md"));
        String sql = manual.substring(manual.indexOf("### A mirror")).split("\"\"\"", -1)[1];
        rig.run("TABLE", "CREATE", "bought", "partition=one", "changes=1h");
        feed("bought").load().createOrReplaceTempView("changes");
        var mirror = into("mirror", rig.spark.sql(sql.replace("orders:", "bought:")))
                .option("ttl-column", "expires")
                .outputMode("update");

        for (String id : List.of("twice", "gone", "back", "later", "large"))
            rig.run("HSET", "bought:" + id, "product", "ink", "total", 1);
        rig.run("HSET", "bought:twice", "total", 2);
        rig.run("DEL", "bought:gone", "bought:back");
        rig.run("HSET", "bought:back", "total", 3);
        rig.run("HSET", "bought:large", "note", "n".repeat(7_000));
        finish(mirror);
        rig.run("DEL", "bought:later");
        rig.run("HSET", "bought:large", "total", 4);
        finish(mirror);

        assertThat(rig.keys("mirror:*")).containsExactly("mirror:back", "mirror:large", "mirror:twice");
        assertThat(rig.hash("mirror:twice")).isEqualTo(Map.of("id", "twice", "product", "ink", "total", "2"));
        assertThat(rig.hash("mirror:back")).isEqualTo(Map.of("id", "back", "total", "3"));
        assertThat(rig.hash("mirror:large")).isEqualTo(Map.of("id", "large", "product", "ink", "total", "4"));
        assertThatThrownBy(rig.writer("select 1 id from range(2)", "mirror").mode("append")::save)
                .hasStackTraceContaining("'A mirror'");
    }

    @Test
    @Tag("essential")
    void theProgressShowsTheLagAndTheRowsHaveTheTimesOfFields() throws Exception {
        rig.run("TABLE", "CREATE", "lagging", "partition=one", "changes=1h");
        rig.run("HSET", "lagging:h", "f", "v");
        rig.run("HPEXPIREAT", "lagging:h", 9_000_000_000_000L, "FIELDS", 1, "f");
        Dataset<Row> rows = feed("lagging")
                .option("max-events-per-trigger", 1)
                .load()
                .selectExpr("key id", "unix_millis(field_deadlines['f']) f");

        assertThat(finish(into("lag", rows)).recentProgress())
                .filteredOn(progress -> progress.numInputRows() > 0)
                .extracting(progress ->
                        Long.parseLong(progress.sources()[0].metrics().get("millisBehindLatest")) > 0)
                .containsExactly(true, false);
        assertThat(rig.hash("lag:lagging:h")).containsEntry("f", "9000000000000");
    }

    /// The stop comes while the query waits for the reply to a request of its source, or of its sink.
    @ParameterizedTest
    @ValueSource(strings = {"UNTIL", "LOCK"})
    void aStopIsNoFailure(String word) throws Exception {
        String table = "stopped-" + word.toLowerCase(Locale.ROOT);
        rig.run("TABLE", "CREATE", table, "partition=one", "changes=1h");
        rig.run("SET", table + ":a", 1);
        try (var node = new HeldWrite(rig.cluster.port(0), "\r\n" + word + "\r\n", false)) {
            Dataset<Row> rows =
                    feed(table).option("address", node.address()).load().selectExpr("key id");
            StreamingQuery query = into(table + "-copy", rows)
                    .option("address", node.address())
                    .option("checkpointLocation", checkpoint.toString())
                    .start();
            node.awaitHeld();
            query.stop();
            assertThat(query.exception().isEmpty()).as("%s", query.exception()).isTrue();
        }
    }

    @Test
    void aWrongOptionOrATableWithoutAFeedIsNamed() {
        rig.create("unfed");
        assertThatThrownBy(() -> feed("unfed").option("snapshot", true).load())
                .hasMessageContaining("unknown option 'snapshot'");
        assertThatThrownBy(
                        () -> feed("unfed").option("max-events-per-trigger", 0).load())
                .hasMessageContaining("must be from 1");
        assertThatThrownBy(() -> batches(feed("unfed").load())).hasStackTraceContaining("changes=");
    }
}
