package io.quorate.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.QuorateClient;
import io.quorate.client.Request;
import io.quorate.server.QuorateCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The jobs that read and write tables.
class JobsOnTheStoreTest {
    private static QuorateCluster cluster;
    private static QuorateClient client;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        cluster = QuorateCluster.start(1, folder);
        client = QuorateClient.connect(address());
    }

    @AfterAll
    static void stop() {
        client.close();
        cluster.close();
    }

    @Test
    void sqlWritesATableAndReadsIt() {
        String squares = "SELECT id, id * id AS square FROM range(%d)";
        assertThat(run("sql", squares.formatted(5), "--into", "squares", "--key-column", "id")
                        .err())
                .startsWith("5 rows written to table squares");
        assertThat(run("sql", squares.formatted(4), "--into", "squares", "--key-column", "id", "--overwrite")
                        .status())
                .isZero();
        client.write("HSET", "cart:1", "square", 9).orThrow();
        assertThat(run(
                                "sql",
                                "SELECT count(*) AS n, max(c.square) AS m FROM squares LEFT JOIN 'cart:?' c USING (square)")
                        .lines())
                .containsExactly("n m", "4 9");
        assertThat(run("sql", "SELECT * FROM sqares").refusal()).contains("there is no table 'sqares'", "squares");
    }

    @Test
    void anOverwriteKeepsRareFieldsAndTheFormsOfNumbersAndWritesTtls() {
        client.tables().create("users").orThrow();
        client.writeAll(IntStream.range(0, 5_000)
                .mapToObj(i -> Request.of("HSET", "users:" + i, "plan", "free", "version", i % 2 == 0 ? "1.9" : "1.10"))
                .toList());
        // The slot of {a} is one of the last that are read.
        client.write("HSET", "users:{a}", "plan", "free", "version", "2", "rare", "x")
                .orThrow();

        String query = "SELECT * EXCEPT (plan), 'pro' AS plan FROM users";
        Batch overwrite = run("sql", query, "--into", "users", "--key-column", "_key", "--overwrite", "--ttl", "1d");

        assertThat(overwrite.err()).startsWith("5,001 rows written");
        assertThat(client.read("HMGET", "users:{a}", "plan", "version", "rare").texts())
                .containsExactly("pro", "2", "x");
        assertThat(client.read("HGET", "users:0", "version").text()).isEqualTo("1.9");
        assertThat(client.read("TTL", "users:0").number()).isBetween(80_000L, 86_400L);
    }

    @Test
    void sqlReadsALeaderboardByItsName() {
        client.write("ZADD", "leaderboard", 9, "ann", 100, "bob", 20.5, "cy").orThrow();

        assertThat(run("sql", "SELECT member, score FROM leaderboard ORDER BY score DESC LIMIT 2")
                        .lines())
                .containsExactly("member score", "bob 100.0", "cy 20.5");
    }

    @Test
    void theNameOfAKeyMayHaveADot() {
        client.write("RPUSH", "queue:ann@example.org", "a", "b").orThrow();
        client.write("SADD", "done:v1.2", "a").orThrow();

        assertThat(
                        sql("SELECT position, element FROM 'queue:ann@example.org' ANTI JOIN 'done:v1.2' ON element = member")
                                .lines())
                .containsExactly("position element", "1 b");
    }

    @Test
    void anOverwriteKeepsTtlsNullsAndTypesAndIsAtomicOrSaysSo() {
        String row = "{\"v\":5,\"none\":null}";
        client.tables().create("papers").orThrow();
        client.write("SET", "papers:1", row, "PXAT", 4_000_000_000_001L).orThrow();
        client.write("SET", "papers:2", "{\"v\":\"a\"}").orThrow();
        String[] into = {"--into", "papers", "--key-column", "_key", "--overwrite"};

        sql("SELECT * FROM papers", into).lines();

        assertThat(client.read("GET", "papers:1").text()).isEqualTo(row);
        assertThat(client.read("PEXPIRETIME", "papers:1").number()).isEqualTo(4_000_000_000_001L);
        String large = "SELECT id AS _key, repeat('x', 30000) AS v FROM range(300)";
        assertThat(sql(large, into).refusal()).contains("atomically", "--non-atomic");
        assertThat(run("sql", large, "--into=papers", "--key-column=_key", "--overwrite", "--non-atomic")
                        .err())
                .startsWith("300 rows written");
    }

    private static Batch sql(String query, String... options) {
        return run(Stream.concat(Stream.of("sql", query), Stream.of(options)).toArray(String[]::new));
    }

    @Test
    void anExportFromAPartialSampleIsRefusedWithTheField(@TempDir Path folder) {
        client.tables().create("sampled", "partition=one").orThrow();
        client.write("HSET", "sampled:{b}", "plan", "free").orThrow();
        client.write("HSET", "sampled:{a}", "plan", "free", "rare", "x").orThrow();
        Path file = folder.resolve("out.csv");

        assertThat(run(
                                "sql",
                                "SELECT * EXCEPT (plan) FROM sampled",
                                "--option",
                                "sample-rows=1",
                                "--output",
                                file.toString())
                        .refusal())
                .contains("key 'sampled:{a}': field 'rare'", "raise sample-rows");
        assertThat(file).doesNotExist();
    }

    @Test
    void numbersOfTablesAreExactAndKeepTheirForm() {
        for (String table : List.of("acct", "coins", "empty"))
            client.tables().create(table).orThrow();
        client.write("HSET", "acct:1", "total", "8.50", "limit", "9").orThrow();
        client.write("HSET", "acct:2", "total", "100.25", "limit", "n/a").orThrow();
        client.write("HINCRBYFLOAT", "acct:1", "total", 1).orThrow();
        client.write("HSET", "coins:1", "price", "0.00000040", "qty", "1.00000000")
                .orThrow();

        assertThat(run("sql", "SELECT max(total) m FROM acct").lines()).endsWith("100.25");
        assertThat(run("sql", "SELECT price * 1 a, price * qty b FROM coins").lines())
                .endsWith("0.00000040 0.0000004000000000");
        assertThat(run("sql", "SELECT count(*) n FROM empty").lines()).endsWith("0");
        assertThat(run("sql", "SELECT total FROM acct ORDER BY `limit`").refusal())
                .contains("column 'limit' has numbers, and 'n/a'", "number-columns=limit");

        String query = "SELECT *, total * 2 AS twice FROM acct WHERE total > 5";
        assertThat(run("sql", query, "--into", "acct", "--key-column", "_key", "--overwrite")
                        .err())
                .contains("2 rows written");
        assertThat(client.read("HMGET", "acct:1", "total", "twice").texts()).containsExactly("9.5", "19.0");
    }

    @Test
    void activeUsersCountsOnlyTheDaysThatChanged() {
        client.tables().create("logins").orThrow();
        logIn(1, "ann", "2026-03-01T10:00:00Z");
        logIn(2, "ann", "2026-03-01T23:59:59Z");
        logIn(3, "ann", "2026-03-02T00:00:00Z");
        logIn(4, "bob", "2026-03-03T08:00:00Z");
        assertThat(activeUsers("user").lines())
                .endsWith("2026-03-01 1 counted", "2026-03-02 1 counted", "2026-03-03 1 counted");

        logIn(5, "bob", "2026-03-01T23:59:00Z");
        client.write("DEL", "logins:4").orThrow();
        assertThat(activeUsers("user").lines())
                .containsExactly("day users this run", "2026-03-01 2 counted", "2026-03-02 1 unchanged");
        assertThat(client.read("HGET", "active_users:2026-03-01", "users").text())
                .isEqualTo("2");
        assertThat(client.read("EXISTS", "active_users:2026-03-03").number()).isZero();
        assertThat(activeUsers("name").refusal()).contains("has rows of another job");
    }

    /// Starts `quorate dev`, so the module `cli` must have been built.
    @Test
    void lateLoginsAreMissedWithoutTheWatermarkAndTheLookBack() {
        System.setProperty("quorate.launcher", System.getProperty("quorate.root") + "/quorate");
        List<String> lines = Batch.run("active-users").lines();
        assertThat(lines)
                .containsSubsequence(
                        "its own copy, no watermark 1,000 users: wrong, 40 missing",
                        "the same, once n3 is back 1,040 users: right",
                        "the stored report 1,000 users: wrong, 25 missing",
                        "look-back, 1 of 3 days 1,025 users: right");
        assertThat(lines).anyMatch(line -> line.startsWith("with the watermark no count: "));
    }

    private static Batch activeUsers(String field) {
        return run("active-users", "logins", "--event-time", "time", "--user-column", field);
    }

    private static void logIn(int id, String user, String time) {
        client.write("HSET", "logins:" + id, "user", user, "time", time).orThrow();
    }

    private static Batch run(String... arguments) {
        return Batch.run(Stream.concat(Stream.of(arguments), Stream.of("--address", address()))
                .toArray(String[]::new));
    }

    private static String address() {
        return "127.0.0.1:" + cluster.port(0);
    }
}
