package io.quorate.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.spark.api.java.function.VoidFunction2;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.streaming.DataStreamReader;
import org.apache.spark.sql.streaming.DataStreamWriter;
import org.apache.spark.sql.streaming.Trigger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// `readStream` and `writeStream`.
@ExtendWith(Rig.Shared.class)
class StreamingTest {
    private final Rig rig;

    @TempDir
    Path checkpoint;

    StreamingTest(Rig rig) {
        this.rig = rig;
    }

    private DataStreamReader feed(String table) {
        return rig.spark
                .readStream()
                .format("quorate")
                .option("address", rig.address())
                .option("table", table);
    }

    private void finish(DataStreamWriter<Row> writer) throws Exception {
        writer.option("checkpointLocation", checkpoint.toString())
                .trigger(Trigger.AvailableNow())
                .start()
                .awaitTermination();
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
