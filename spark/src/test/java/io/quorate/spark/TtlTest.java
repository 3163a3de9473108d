package io.quorate.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.QuorateClient;
import java.util.List;
import java.util.Map;
import org.apache.spark.api.java.function.FilterFunction;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// TTLs that a write sets, keeps and removes.
@ExtendWith(Rig.Shared.class)
class TtlTest {
    private final Rig rig;

    TtlTest(Rig rig) {
        this.rig = rig;
    }

    @ParameterizedTest
    @ValueSource(strings = {"hash", "json", "stream"})
    void theOptionGivesEachKeyATtlWhichWritesWithoutItKeep(String kind) {
        String table = "brief-" + kind;
        rig.create(table);
        String sql =
                "select id % 2 id, timestamp_millis(id + 1) _time from range(" + (kind.equals("stream") ? 4 : 2) + ")";

        rig.writer(sql, table).option("row", kind).option("ttl", "2h").save();
        assertThat(ttl(table + ":1")).isBetween(3_600L, 7_200L);
        rig.writer(sql, table)
                .option("row", kind)
                .option("ttl", "7d")
                .mode("append")
                .save();
        assertThat(ttl(table + ":1")).isBetween(6 * 86_400L, 7 * 86_400L);
        long deadline = rig.client.read("PEXPIRETIME", table + ":1").number();
        for (String mode : List.of("overwrite", "append")) {
            rig.writer(sql, table).option("row", kind).mode(mode).save();
            assertThat(rig.client.read("PEXPIRETIME", table + ":1").number())
                    .as(mode)
                    .isEqualTo(deadline);
        }
        rig.writer(sql, table).option("row", kind).option("ttl", "none").save();
        assertThat(ttl(table + ":1")).isEqualTo(-1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"partition=one", "replication=quorum conflict=crdt"})
    void aColumnCarriesTheDeadlinesThroughAnOverwrite(String options) {
        String table = "kept-" + options.length();
        rig.client.tables().create(table, options.split(" ", -1)).orThrow();
        rig.run("HSET", table + ":1", "n", "1");
        rig.run("HSET", table + ":2", "n", "2");
        rig.run("PEXPIREAT", table + ":1", 4_000_000_000_123L);
        Dataset<Row> rows = rig.reader(table)
                .option("key-column", "id")
                .option("ttl-column", "until")
                .load();

        rig.writer(rows.selectExpr("id", "n + 1 n", "until"))
                .option("table", table)
                .option("ttl-column", "until")
                .option("atomic", false)
                .save();

        assertThat(rig.hash(table + ":1")).isEqualTo(Map.of("id", "1", "n", "2"));
        assertThat(rig.client.read("PEXPIRETIME", table + ":1").number()).isEqualTo(4_000_000_000_123L);
        assertThat(ttl(table + ":2")).isEqualTo(-1);
    }

    @Test
    void anAppendKeepsTheTtlOfAHashUnlessAColumnHasAnother() {
        rig.create("seconds");
        String sql = "select id, nullif(id * 7200, 0) left from range(2)";
        rig.writer(sql, "seconds").option("ttl", "86400").save();

        rig.writer(sql, "seconds").mode("append").save();
        assertThat(ttl("seconds:0")).isBetween(80_000L, 86_400L);
        rig.writer(sql, "seconds").mode("append").option("ttl-column", "left").save();
        assertThat(ttl("seconds:0")).isEqualTo(-1);
        assertThat(ttl("seconds:1")).isBetween(3_600L, 7_200L);
        assertThatThrownBy(rig.writer("select 1 id, 0 left", "seconds").option("ttl-column", "left")::save)
                .hasStackTraceContaining("key 'seconds:1': ttl-column 'left' is 0");
    }

    @Test
    void anOverwriteKeepsTheTtlsOfFieldsAndDoesNotReviveWhatExpiresMeanwhile() {
        rig.create("sessions");
        for (int id = 1; id <= 3; id++) rig.run("HSET", "sessions:" + id, "n", id, "token", "t");
        rig.run("HPEXPIREAT", "sessions:1", 4_000_000_000_001L, "FIELDS", 1, "token");
        rig.run("PEXPIREAT", "sessions:2", 4_000_000_000_002L);
        rig.run("PEXPIREAT", "sessions:3", 4_000_000_000_003L);
        String address = rig.address();
        Dataset<Row> rows = rig.reader("sessions")
                .option("key-column", "id")
                .load()
                .filter((FilterFunction<Row>) _ -> {
                    try (var client = QuorateClient.connect(address)) {
                        client.write("DEL", "sessions:2").orThrow(); // as its expiry would
                        client.write("PERSIST", "sessions:3").orThrow();
                    }
                    return true;
                });

        rig.writer(rows.selectExpr("id", "n + 1 n", "token"))
                .option("table", "sessions")
                .save();

        assertThat(rig.client
                        .read("HPEXPIRETIME", "sessions:1", "FIELDS", 2, "n", "token")
                        .texts())
                .containsExactly("-1", "4000000000001");
        assertThat(rig.client.read("PEXPIRETIME", "sessions:2").number()).isEqualTo(4_000_000_000_002L);
        assertThat(ttl("sessions:3")).isEqualTo(-1);
    }

    @Test
    void anOverwriteThatMayGiveARowWithATtlAnotherIdIsRefused() {
        rig.create("tokens");
        for (int id = 1; id <= 3; id++) rig.run("HSET", "tokens:" + id, "n", id);
        for (int id = 1; id <= 2; id++) rig.run("PEXPIREAT", "tokens:" + id, 4_000_000_000_000L + id);
        var reader = rig.reader("tokens").option("key-column", "id");
        Dataset<Row> rows = reader.load();

        assertThatThrownBy(rig.writer(rows.selectExpr("id + 10 id", "n")).option("table", "tokens")::save)
                .hasStackTraceContaining("may lose that TTL under a new id");
        assertThat(rig.keys("tokens:*")).containsExactly("tokens:1", "tokens:2", "tokens:3");

        rig.writer(rows.where("n > 1")).option("table", "tokens").save();
        rig.writer(reader.option("ttl-column", "until").load().selectExpr("id + 10 id", "n", "until"))
                .option("table", "tokens")
                .option("ttl-column", "until")
                .save();
        assertThat(rig.keys("tokens:*")).containsExactly("tokens:12", "tokens:13");
        assertThat(rig.client.read("PEXPIRETIME", "tokens:12").number()).isEqualTo(4_000_000_000_002L);
    }

    @Test
    void rowsOfJsonKeepTheirTtlsWithoutLeaders() {
        rig.run("TABLE", "CREATE", "loose-docs", "replication=quorum", "conflict=lww");
        rig.run("SET", "loose-docs:1", "{}", "PXAT", 4_000_000_000_001L);

        var append = rig.writer("select 1 id", "loose-docs").mode("append");
        assertThatThrownBy(append::save).hasStackTraceContaining("With the option row=json");
        append.option("row", "json").save();
        rig.writer("select 1 id, 2 n", "loose-docs").option("atomic", false).save();

        assertThat(rig.client.read("GET", "loose-docs:1").text()).isEqualTo("{\"id\":1,\"n\":2}");
        assertThat(rig.client.read("PEXPIRETIME", "loose-docs:1").number()).isEqualTo(4_000_000_000_001L);
    }

    private long ttl(String key) {
        return rig.client.read("TTL", key).number();
    }
}
