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

/// Names match in any case, unless `spark.sql.caseSensitive` is set.
@ExtendWith(Rig.Shared.class)
class CaseTest {
    private final Rig rig;

    CaseTest(Rig rig) {
        this.rig = rig;
    }

    @ParameterizedTest
    @Tag("essential")
    @ValueSource(strings = {"hash", "json"})
    void aGivenSchemaFindsEachSpelling(String kind) {
        String table = "cased-" + kind;
        rig.create(table);
        if (kind.equals("hash")) {
            rig.run("HSET", table + ":1", "id", "1", "name", "ann", "home", "{\"city\":\"Ulm\"}");
            rig.run("HSET", table + ":2", "Name", "bob");
            rig.run("HSET", table + ":3", "NAME", "cy", "name", "other");
        } else {
            rig.run("SET", table + ":1", "{\"id\":1,\"name\":\"ann\",\"home\":{\"city\":\"Ulm\"}}");
            rig.run("SET", table + ":2", "{\"Name\":\"bob\"}");
            rig.run("SET", table + ":3", "{\"NAME\":\"cy\",\"name\":\"other\"}");
        }
        Dataset<Row> rows = rig.reader(table)
                .schema("_KEY int, ID int, NAME string, HOME struct<CITY:string>")
                .load();

        assertThat(lines(rows)).containsExactly("1,1,ann,[Ulm]", "2,null,bob,null", "3,null,cy,null");
        assertThat(lines(rows.where("name = 'bob'").select("_key"))).containsExactly("2");
        assertThat(rows.where("name = 'ann'").count()).isEqualTo(1);
        assertThat(rows.where("name = 'other'").count()).isZero();
        assertThat(lines(rig.reader(table)
                        .option("key-column", "id")
                        .schema("ID int")
                        .load()
                        .where("id = 2")))
                .containsExactly("2");
        assertThatThrownBy(rig.reader(table).schema("nAmE string").load()::collectAsList)
                .hasStackTraceContaining(
                        "key '" + table + ":3': the name 'nAmE' is ambiguous between 'NAME' and 'name'");
        rig.spark.conf().set("spark.sql.caseSensitive", true);
        try {
            assertThat(lines(rows.select("NAME"))).containsExactly("cy", "null", "null");
        } finally {
            rig.spark.conf().unset("spark.sql.caseSensitive");
        }
    }

    @Test
    void aWriteKeepsTheSpellingOfTheFields() {
        rig.create("spelled");
        rig.run("HSET", "spelled:1", "id", "1", "name", "ann");

        rig.writer("select 1 ID, 'bob' NAME", "spelled").mode("append").save();
        assertThat(rig.hash("spelled:1")).isEqualTo(Map.of("id", "1", "name", "bob"));

        Dataset<Row> read = rig.reader("spelled").schema("ID int, NAME string").load();
        rig.writer(read.selectExpr("ID", "upper(NAME) NAME"))
                .option("table", "spelled")
                .save();
        assertThat(rig.hash("spelled:1")).isEqualTo(Map.of("id", "1", "name", "BOB"));

        rig.writer("select 1 id, 'cy' Name", "spelled").save();
        assertThat(rig.hash("spelled:1")).isEqualTo(Map.of("id", "1", "Name", "cy"));
    }
}
