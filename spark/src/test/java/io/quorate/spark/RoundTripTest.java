package io.quorate.spark;

import static io.quorate.spark.Rig.lines;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Rows that the connector writes, as it reads them and as other clients see them.
@ExtendWith(Rig.Shared.class)
class RoundTripTest {
    private static final String ALL_TYPES = """
            select 1L id, 'grüß "dich"' s, '' empty, true b, -128Y y, 300S sh, 7 i, -9223372036854775808L l, 0.1F f,
                   double('NaN') nan, 1e-300 d, 12345678901234567890.1234500 money, date'0001-01-01' day,
                   timestamp'1969-12-31 23:59:59.999999Z' t, timestamp_ntz'2026-12-20 10:00:00' ntz, x'00ff80' bin,
                   interval '1 02:03:04.5' day to second span, interval '-1-2' year to month months,
                   array(1, null) a, map(1, x'ff', 2, null) m,
                   named_struct('x', array(named_struct('t', date'2026-12-20')), 'y', cast(null as int)) st""";

    private final Rig rig;

    RoundTripTest(Rig rig) {
        this.rig = rig;
    }

    @Test
    @Tag("essential")
    void theTestsRunOnTheSparkThatTheBuildNames() {
        assertThat(rig.spark.version()).isEqualTo(System.getProperty("quorate.spark.version"));
    }

    @ParameterizedTest
    @Tag("essential")
    @ValueSource(strings = {"hash", "json"})
    void allTypesAndARowOfNullsReturnUnchanged(String kind) {
        Dataset<Row> rows = rig.spark.sql(ALL_TYPES).unionByName(rig.spark.sql("select 2L id"), true);
        rig.create("types-" + kind);

        rig.writer(rows).option("table", "types-" + kind).option("row", kind).save();

        Dataset<Row> read = rig.reader("types-" + kind)
                .option("key-column", "id")
                .schema(rows.schema())
                .load();
        String text = "to_json(struct(*), map('timestampFormat', 'yyyy-MM-dd HH:mm:ss.SSSSSS'))";
        assertThat(lines(read.selectExpr(text))).isEqualTo(lines(rows.selectExpr(text)));
    }

    @Test
    void otherClientsSeePlainHashesAndJson() {
        rig.create("plain");
        String sql = "select 7 id, 12.50 total, timestamp'2026-12-20 10:00:00Z' at, array('a') tags, null note";

        rig.writer(sql, "plain").save();
        assertThat(rig.hash("plain:7"))
                .isEqualTo(Map.of("id", "7", "total", "12.50", "at", "2026-12-20T10:00:00Z", "tags", "[\"a\"]"));

        rig.writer(sql, "plain").option("row", "json").save();
        assertThat(rig.client.read("GET", "plain:7").text())
                .isEqualTo("{\"id\":7,\"total\":12.50,\"at\":\"2026-12-20T10:00:00Z\",\"tags\":[\"a\"]}");
    }

    @Test
    void aRowWithNothingButItsKeyExists() {
        rig.create("bare");

        rig.writer("select 'k' _key, cast(null as int) n", "bare")
                .option("key-column", "_key")
                .save();

        assertThat(lines(rig.reader("bare").load())).containsExactly("k");
    }

    @Test
    void entriesGetTheirIdsFromTheirTimesAndAreAddedOnce() {
        rig.create("events");
        String sql = "select 'u' || id % 2 id, timestamp_millis(1000 + id div 24) at, id n from range(30)";

        for (int run = 0; run < 2; run++) {
            rig.writer(sql, "events")
                    .option("row", "stream")
                    .option("event-time", "at")
                    .mode("append")
                    .save();
        }

        assertThat(rig.client.read("XLEN", "events:u0").number()).isEqualTo(15);
        Dataset<Row> read = rig.reader("events").load();
        assertThat(read.columns()).containsExactly("_key", "_id", "_time", "id", "at", "n");
        assertThat(lines(read.where("n = 24").select("_key", "_id", "_time")))
                .containsExactly("u0,1001-0,1970-01-01T00:00:01.001Z");
        assertThatThrownBy(() -> rig.writer("select 'u0' id, timestamp_millis(5) _time", "events")
                        .option("row", "stream")
                        .mode("append")
                        .save())
                .hasStackTraceContaining("key 'events:u0', entry 5-0: the stream has later entries");
    }

    @Test
    void aCopyOfAStreamKeepsItsIds() {
        rig.create("log");
        for (String id : new String[] {"5-9", "5-10", "40-3"}) rig.run("XADD", "log:a", id, "f", id);
        rig.run("XADD", "log:b", "99-0", "f", "old");

        rig.reader()
                .option("keys", "log:a")
                .load()
                .write()
                .format("quorate")
                .options(Map.of("address", rig.address(), "keys", "log:b", "row", "stream"))
                .mode("overwrite")
                .save();

        assertThat(lines(rig.reader().option("keys", "log:b").load().select("_key", "_id", "f")))
                .containsExactly("log:b,40-3,40-3", "log:b,5-10,5-10", "log:b,5-9,5-9");
    }
}
