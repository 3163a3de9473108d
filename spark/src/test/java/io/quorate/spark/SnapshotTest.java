package io.quorate.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A query reads one snapshot, where its tables have one.
@ExtendWith(Rig.Shared.class)
class SnapshotTest {
    private static final int ACCOUNTS = 500;
    private static final int READS = 3;
    private static final String TRANSFER =
            "redis.call('HINCRBY', KEYS[1], 'balance', -7) return redis.call('HINCRBY', KEYS[2], 'balance', 7)";

    private final Rig rig;

    SnapshotTest(Rig rig) {
        this.rig = rig;
    }

    @Test
    void aQueryOverTwoTablesSeesNoHalfTransfer() {
        for (String table : List.of("giro", "savings")) {
            rig.run("TABLE", "CREATE", table);
            rig.writer("select id, 100 balance from range(" + ACCOUNTS + ")", table)
                    .save();
            rig.reader(table).load().createOrReplaceTempView(table);
        }
        var isOver = new AtomicBoolean();
        CompletableFuture<Void> transfers =
                CompletableFuture.runAsync(() -> transfer(isOver), task -> new Thread(task).start());
        try {
            for (int i = 0; i < READS; i++) {
                assertThat(
                                Rig.lines(
                                        rig.spark.sql(
                                                "select count(*), sum(balance) from (select balance from giro union all select balance from savings)")))
                        .containsExactly(2 * ACCOUNTS + "," + 200 * ACCOUNTS);
            }
        } finally {
            isOver.set(true);
            transfers.join();
        }
        assertThat(rig.spark.table("giro").where("balance < 100").count()).isPositive();
    }

    @Test
    void theSnapshotIsTakenByTheActionAndNotByAnEarlierPlan() {
        rig.create("planned");
        rig.run("HSET", "planned:1", "n", "1");
        var rows = rig.reader("planned").load();
        var _ = rows.queryExecution().executedPlan();

        rig.run("HSET", "planned:1", "n", "2");

        assertThat(Rig.lines(rows)).containsExactly("1,2");
    }

    @Test
    @Tag("essential")
    void eachActionOnAFrameTakesItsOwnSnapshot() {
        rig.create("again");
        rig.run("HSET", "again:1", "n", "1");
        var rows = rig.reader("again").load().where("n > 0");
        var counted = rows.groupBy("n").count().join(rows, "n");
        assertThat(Rig.lines(rows)).containsExactly("1,1");
        assertThat(Rig.lines(counted)).containsExactly("1,1,1");

        rig.run("HSET", "again:2", "n", "1");
        assertThat(Rig.lines(rows)).containsExactly("1,1", "2,1");
        assertThat(Rig.lines(counted)).as("Spark keeps the counts").containsExactly("1,1,1");
        rig.run("DEL", "again:1");
        assertThat(Rig.lines(rows)).containsExactly("2,1");
    }

    private void transfer(AtomicBoolean isOver) {
        var random = new SplittableRandom(1);
        do {
            var _ = rig.client.write(
                    "EVAL", TRANSFER, 2, "giro:" + random.nextInt(ACCOUNTS), "savings:" + random.nextInt(ACCOUNTS));
        } while (!isOver.get());
    }

    @Test
    void aTableWithoutLeadersHasNoSnapshot() {
        rig.run("TABLE", "CREATE", "loose", "replication=quorum", "conflict=crdt");
        rig.run("HSET", "loose:1", "n", "1");
        assertThat(Rig.lines(rig.reader("loose").load())).containsExactly("1,1");
        assertThatThrownBy(() ->
                        rig.reader("loose").option("snapshot", true).load().collectAsList())
                .hasStackTraceContaining("leaders");
    }
}
