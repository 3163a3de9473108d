package io.quorate.spark;

import static io.quorate.spark.Rig.lines;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.Request;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An inferred schema loses no field and changes no number.
@ExtendWith(Rig.Shared.class)
class InferenceTest {
    private final Rig rig;

    InferenceTest(Rig rig) {
        this.rig = rig;
    }

    @ParameterizedTest
    @ValueSource(strings = {"hash", "json", "stream"})
    void aFieldBehindTheFirstThousandRowsSurvivesAnOverwrite(String kind) {
        String table = "rare-" + kind;
        rig.create(table);
        // Keys are read in the order of their slots, and the slot of {b} is before that of {a}.
        rig.client.writeAll(IntStream.range(0, 1_100)
                .mapToObj(i -> switch (kind) {
                    case "hash" -> Request.of("HSET", table + ":{b}" + i, "plan", "free");
                    case "json" -> Request.of("SET", table + ":{b}" + i, "{\"plan\":\"free\"}");
                    default -> Request.of("XADD", table + ":{b}", "1-" + i, "plan", "free");
                })
                .toList());
        switch (kind) {
            case "hash" -> rig.run("HSET", table + ":{a}", "plan", "free", "rare", "x");
            case "json" -> rig.run("SET", table + ":{a}", "{\"plan\":\"free\",\"rare\":\"x\"}");
            default -> rig.run("XADD", table + ":{a}", "1-1", "plan", "free", "rare", "x");
        }

        rig.writer(rig.reader(table).load().selectExpr("* except (plan)", "'pro' plan"))
                .options(Map.of("table", table, "key-column", "_key", "row", kind))
                .save();

        assertThat(lines(rig.reader(table)
                        .schema("_key string, plan string, rare string")
                        .load()
                        .where("rare is not null")))
                .containsExactly("{a},pro,x");
    }

    @Test
    @Tag("essential")
    void aJobInfersTheSchemaOfALargeTable() {
        rig.run("TABLE", "CREATE", "long");
        for (String stream : List.of("long:{b}", "long:{c}")) {
            rig.client.writeAll(IntStream.range(0, 10_500)
                    .mapToObj(i -> Request.of("XADD", stream, "1-" + i, "n", i))
                    .toList());
        }
        rig.run("XADD", "long:{a}", "1-1", "n", "0.25", "rare", "x");

        assertThat(rig.reader("long").load().schema().simpleString())
                .isEqualTo("struct<_key:string,_id:string,_time:timestamp,n:decimal(12,2),rare:string>");
    }

    @Test
    @Tag("essential")
    void aCopyFromAPartialSampleIsRefusedWithTheField() {
        rig.create("sampled");
        rig.run("HSET", "sampled:{b}", "plan", "free", "n", "1");
        rig.run("HSET", "sampled:{a}", "plan", "free", "n", "2", "rare", "x");
        Dataset<Row> rows =
                rig.reader("sampled").option("sample-rows", 1).load().drop("plan");

        String refusal =
                "field 'rare': no row of the sample has it (the schema was inferred: give one, or raise sample-rows)";
        assertThatThrownBy(rig.writer(rows).option("table", "sampled-copy").option("key-column", "_key")::save)
                .hasStackTraceContaining(refusal);
        assertThat(lines(rows.select("n"))).containsExactly("1", "2");
        rig.writer(rows.selectExpr("sum(n) id")).option("table", "sampled-sum").save();
        assertThat(rig.keys("sampled-*")).containsExactly("sampled-sum:3");
    }

    @Test
    void anOverwriteDoesNotDeleteAFieldThatIsNewerThanItsSchema() {
        rig.create("newer");
        rig.run("HSET", "newer:1", "plan", "free", "n", "1");
        Dataset<Row> rows =
                rig.reader("newer").option("key-column", "id").load().drop("plan");
        rig.run("HSET", "newer:1", "rare", "x");

        assertThatThrownBy(rig.writer(rows).option("table", "newer")::save)
                .hasStackTraceContaining("field 'rare'")
                .hasStackTraceContaining("load the table again");
        assertThat(rig.hash("newer:1")).containsKeys("plan", "rare");
    }

    @Test
    void numbersInSeveralFormsAreTextUnlessTheyAreNamedAsNumbers() {
        rig.create("forms");
        rig.run("HSET", "forms:1.10", "total", "9.5", "version", "1.9", "price", "0.00000004", "n", "3");
        rig.run("HSET", "forms:1.1", "total", "100.00", "version", "1.10", "price", "0.00000040", "n", "1");

        Dataset<Row> rows = rig.reader("forms")
                .option("key-column", "id")
                .option("text-columns", "VERSION")
                .option("number-columns", "total")
                .load();

        assertThat(lines(rows.select("id", "version"))).containsExactly("1.1,1.10", "1.10,1.9");
        assertThat(lines(rows.selectExpr("max(total)", "string(sum(price * n))", "string(max(price * 1))")))
                .containsExactly("100.00,0.00000052,0.00000040");

        Dataset<Row> unnamed = rig.reader("forms").load();
        assertThat(unnamed.select("total").collectAsList().toString()).contains("[9.5]", "[100.00]");
        for (Dataset<Row> query : List.of(unnamed.selectExpr("max(total)"), unnamed.dropDuplicates("total"))) {
            assertThatThrownBy(query::collect).hasMessageContaining("number-columns=total");
        }
    }

    @Test
    void aDoubtOutlastsACacheACheckpointAndAnRdd() {
        rig.create("held");
        rig.run("HSET", "held:1", "total", "250", "price", "$9.50", "day", "2026-12-03");
        rig.run("HSET", "held:2", "total", "250.0", "price", "$12.00", "day", "2026-11-25");
        Dataset<Row> rows = rig.reader("held").load();

        assertThatThrownBy(rows.where("price > '$5'").select("_key")::cache).hasMessageContaining("text-columns=price");
        assertThatThrownBy(rows.selectExpr("max(price)")::cache).hasMessageContaining("text-columns=price");
        assertThatThrownBy(rows.where("day > '1.12.2026'").select("_key")::cache)
                .hasMessageContaining("written in different ways");
        Dataset<Row> ofRdd = rows.sparkSession().createDataFrame(rows.rdd(), rows.schema());
        for (Dataset<Row> held : List.of(rows.localCheckpoint(), ofRdd, rows.cache())) {
            assertThat(held.select("total").collectAsList().toString()).contains("[250]", "[250.0]");
            assertThatThrownBy(held.select("total").distinct()::count).hasMessageContaining("number-columns=total");
            assertThatThrownBy(held.selectExpr("max(price)")::collect).hasMessageContaining("text-columns=price");
        }
        rows.unpersist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"overwrite", "append", "copy"})
    void aNumberThatIsOnlyPassedOnKeepsItsText(String write) {
        String table = "kept-" + write;
        rig.create(table);
        rig.run("HSET", table + ":1", "version", "1.9", "n", "5", "total", "9.25");
        rig.run("HSET", table + ":2", "version", "1.10", "n", "1e-07", "total", "100");
        Dataset<Row> rows = rig.reader(table)
                .option("key-column", "id")
                .load()
                .where("total > 1")
                .selectExpr("id", "version", "n renamed", "total", "total + 1 more");

        String target = write.equals("copy") ? table + "-new" : table;
        rig.writer(rows)
                .option("table", target)
                .mode(write.equals("overwrite") ? write : "append")
                .save();

        assertThat(rig.hash(target + ":1"))
                .containsAllEntriesOf(Map.of("version", "1.9", "renamed", "5", "total", "9.25", "more", "10.25"));
        assertThat(rig.hash(target + ":2"))
                .containsAllEntriesOf(Map.of("version", "1.10", "renamed", "1e-07", "total", "100", "more", "101.00"));
    }

    @Test
    void datesAreReadInTheirSpellingAndNotRespelledInTheirTable() {
        rig.create("days");
        rig.run("HSET", "days:1", "day", "03.12.2026");
        rig.run("HSET", "days:2", "day", "25.11.2026");
        Dataset<Row> rows = rig.reader("days").option("key-column", "id").load();

        assertThat(lines(rows.selectExpr("string(max(day))"))).containsExactly("2026-12-03");
        assertThatThrownBy(rig.writer(rows).option("table", "days")::save).hasStackTraceContaining("text-columns=day");
        assertThat(rig.hash("days:1")).containsEntry("day", "03.12.2026");
        assertThatThrownBy(rig.reader("days").schema("day date").load()::collect)
                .hasStackTraceContaining("date-order");
        assertThat(lines(rig.reader("days")
                        .option("date-order", "dmy")
                        .schema("day date")
                        .load()
                        .selectExpr("string(day)")))
                .containsExactly("2026-11-25", "2026-12-03");
    }

    @Test
    void aNumberInAnotherFormThanTheSampleIsRefused() {
        rig.create("later");
        rig.run("HSET", "later:1", "n", "250");
        rig.run("HSET", "later:2", "n", "0.5");
        Dataset<Row> rows = rig.reader("later").load();
        rig.run("HSET", "later:3", "n", "250.0");

        assertThatThrownBy(rows::collect).hasStackTraceContaining("'250.0' is written in another way");
    }

    @Test
    void noRowsCountAsZero() {
        rig.create("void");

        assertThat(rig.reader("void").load().count()).isZero();
        assertThat(rig.reader()
                        .option("keys", "void:a*")
                        .option("event-time", "at")
                        .load()
                        .columns())
                .containsExactly("_key", "at");
    }
}
