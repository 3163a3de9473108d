package io.quorate.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.apache.spark.sql.DataFrameWriter;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A write keeps the kind of a table's rows, and all of their JSON that the job does not change.
@ExtendWith(Rig.Shared.class)
class JsonWriteTest {
    private static final List<String> ROWS = List.of(
            "{'n':1,'v':5,'none':null,'o':{'a':null,'b':true},'e':{},'l':[2,'1',null,{'x':null}],'f':1.50}",
            "{'v':'5','n':2,'o':{'b':'true'},'l':[],'f':2}",
            "{'n':3,'v':{'k':[null]},'o':null,'f':1e3}");

    private final Rig rig;

    JsonWriteTest(Rig rig) {
        this.rig = rig;
    }

    @Test
    void valuesThatAreOnlyPassedOnStayAsTheyAre() {
        Dataset<Row> rows = filled("papers");

        writer(rows, "papers-copy").option("row", "json").save();
        writer(rows.withColumn("n", rows.col("n").multiply(10)), "papers").save();

        for (int i = 0; i < ROWS.size(); i++) {
            String same = ROWS.get(i);
            assertThat(get("papers:" + i)).isEqualTo(same.replace("'n':" + (i + 1), "'n':" + (i + 1) + "0"));
        }
        assertThat(get("papers-copy:0")).isEqualTo(ROWS.get(0));
    }

    @Test
    void changesAreWrittenAndTheirNeighboursStay() {
        Dataset<Row> rows = filled("edited")
                .selectExpr(
                        "_key",
                        "string(n) n",
                        "if(n = 2, 'x', v) v",
                        "named_struct('a', o.a, 'b', o.b, 'c', 1) o",
                        "slice(l, 2, 3) l");

        writer(rows, "edited").save();

        assertThat(get("edited:0"))
                .isEqualTo("{'n':'1','v':5,'o':{'a':null,'b':true,'c':1},'l':['1',null,{'x':null}]}");
        assertThat(get("edited:1")).isEqualTo("{'v':'x','n':'2','o':{'b':'true','c':1},'l':[]}");
    }

    @Test
    void mixedTypesUnderOtherKeysAreRefusedUnlessTheyAreCast() {
        Dataset<Row> rows = filled("moved");

        assertThatThrownBy(writer(rows.selectExpr("'k' || _key _key", "v"), "moved")::save)
                .hasStackTraceContaining("column 'v' has mixed types");
        assertThat(get("moved:0")).isEqualTo(ROWS.get(0));
        writer(rows.selectExpr("'k' || _key _key", "string(v) v"), "moved").save();
        assertThat(get("moved:k0")).isEqualTo("{'v':'5'}");
    }

    @Test
    void anAppendWritesJsonAndKeepsOtherMembers() {
        var _ = filled("added");

        writer(rig.spark.sql("select id _key, 7 n, null f from values (1), (9) t(id)"), "added")
                .mode("append")
                .save();

        assertThat(get("added:1")).isEqualTo("{'v':'5','n':7,'o':{'b':'true'},'l':[]}");
        assertThat(get("added:9")).isEqualTo("{'n':7}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "new", "ttl", "staged"})
    void anAppendKeepsWhatAClientWritesBetweenItsReadAndItsWrite(String way) throws IOException {
        String table = "raced-" + way;
        rig.create(table);
        rig.run("SET", table + (way.equals("new") ? ":0" : ":1"), "{\"n\":1}");
        Dataset<Row> rows = way.equals("staged")
                ? rig.reader(table).load().selectExpr("_key", "7 n")
                : rig.spark.sql("select 1 _key, 7 n");
        var writer = writer(rows, table).mode("append");
        if (way.equals("ttl")) writer = writer.option("ttl", "1h");

        Runnable client = () -> rig.run("SET", table + ":1", "{\"n\":1,\"paid\":true}");
        try (var wire = Tripwire.inFrontOf(rig.cluster.port(0), "\r\nSET\r\n", client)) {
            writer.option("address", wire.address()).save();
        }

        assertThat(get(table + ":1")).isEqualTo("{'n':7,'paid':true}");
    }

    @Test
    void nullsStayUnderNewIdsAndNames() {
        rig.create("renamed");
        rig.run("SET", "renamed:1", "{\"a\":null,\"o\":{\"x\":null},\"l\":[{\"y\":null}]}");
        rig.run("SET", "renamed:2", "{\"a\":1,\"b\":2,\"o\":{\"x\":1,\"z\":2},\"l\":[{\"y\":1}]}");
        Dataset<Row> rows = rig.reader("renamed").load();

        writer(rows.selectExpr("_key", "a c"), "renamed-copy")
                .option("row", "json")
                .save();
        writer(rows.selectExpr("_key + 1 _key", "a", "b", "o", "l"), "renamed").save();

        assertThat(get("renamed-copy:1")).isEqualTo("{'c':null}");
        assertThat(get("renamed:2")).isEqualTo("{'a':null,'o':{'x':null},'l':[{'y':null}]}");
        assertThat(get("renamed:3")).isEqualTo("{'a':1,'b':2,'o':{'x':1,'z':2},'l':[{'y':1}]}");
    }

    @Test
    void keysOfAnotherKindAreReplacedOnlyWithTheOption() {
        rig.create("kinds");
        rig.run("ZADD", "kinds:board", 1, "ann");
        var writer = rig.writer("select 1 id", "kinds");

        assertThatThrownBy(writer::save).hasStackTraceContaining("key 'kinds:board' is a zset");
        rig.run("HSET", "kinds:1", "n", "1");
        assertThatThrownBy(writer::save).hasStackTraceContaining("key 'kinds:board' is a zset");
        assertThat(rig.keys("kinds:*")).hasSize(2);
        writer.option("row", "hash").save();
        assertThat(rig.keys("kinds:*")).containsExactly("kinds:1");
    }

    private Dataset<Row> filled(String table) {
        rig.create(table);
        for (int i = 0; i < ROWS.size(); i++)
            rig.run("SET", table + ":" + i, ROWS.get(i).replace('\'', '"'));
        return rig.reader(table).option("number-columns", "f").load();
    }

    private DataFrameWriter<Row> writer(Dataset<Row> rows, String table) {
        return rig.writer(rows).option("table", table).option("key-column", "_key");
    }

    private String get(String key) {
        return rig.client.read("GET", key).text().replace('"', '\'');
    }
}
