package io.quorate.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.QuorateClient;
import io.quorate.server.QuorateCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Values that may be numbers or text keep their form, or are refused with the option that decides.
class GuessedNumbersTest {
    private static QuorateCluster cluster;
    private static QuorateClient client;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        cluster = QuorateCluster.start(1, data);
        client = QuorateClient.connect("127.0.0.1:" + cluster.port(0));
    }

    @AfterAll
    static void stop() {
        client.close();
        cluster.close();
    }

    @Test
    void twoVersionsInATableDoNotBecomeOneNumber() {
        String table = table("twins", "1.1", "1.10");
        String distinct = "SELECT count(DISTINCT v) FROM " + table;

        assertThat(run("sql", distinct).err()).contains("has 1.1 and 1.10", "text-columns=v", "number-columns=v");
        assertThat(run("sql", "SELECT count(*) FROM twins WHERE v = 1.1").refusal())
                .contains("has 1.1 and 1.10");
        assertThat(run("sql", distinct, "--option", "text-columns=v").lines()).endsWith("2");
        assertThat(run("sql", distinct, "--option", "number-columns=V").lines()).endsWith("1");
        assertThat(run("sql", distinct, "--option", "number-columns=v", "--option", "text-columns=v")
                        .refusal())
                .contains("no column of numbers");
        assertThat(run("sql", "SELECT max(k) FROM twins").lines()).endsWith("1");
        run("sql", "SELECT * FROM twins", "--into", "twins", "--key-column", "_key", "--overwrite")
                .lines();
        assertThat(client.read("HGET", "twins:0", "v").text()).isEqualTo("1.1");
    }

    @Test
    void twoVersionsInTwoFilesDoNotBecomeOneNumber() throws IOException {
        file("1.csv", "k,v\n0,2026.1\n");
        file("2.csv", "k,v\n1,2026.10\n");

        assertThat(run("sql", "SELECT * FROM '" + folder + "'").refusal()).contains("2026.1 and 2026.10", "--text v");
    }

    @Test
    void aVersionOfATableKeepsItsForm() {
        assertKeepsForms(table("versions", "1.9", "1.10", "20"), "text-columns=v");

        String parquet = folder + "/v.parquet";
        assertThat(run("export", "versions", "--output", parquet).err()).contains("has 1.9 and 1.10");
        run("export", "versions", "--output", parquet, "--option", "text-columns=v")
                .lines();
        assertThat(run("sql", "SELECT v FROM '" + parquet + "' ORDER BY k").lines())
                .endsWith("1.9", "1.10", "20");
    }

    @Test
    void aVersionOfAFileKeepsItsForm() throws IOException {
        assertKeepsForms(file("in.csv", "k,v\n0,1.9\n1,1.10\n2,20\n"), "--text v");
    }

    private void assertKeepsForms(String input, String option) {
        String query = "SELECT k + 5 AS k, v AS w FROM " + input + " WHERE v > 0 ORDER BY k";
        Path csv = folder.resolve("out.csv");
        run("sql", query, "--output", csv.toString()).lines();
        run("sql", query, "--into", "copy", "--key-column", "k", "--overwrite").lines();

        assertThat(csv).hasContent("k,w\n5,1.9\n6,1.10\n7,20\n");
        assertThat(client.read("HGET", "copy:5", "w").text()).isEqualTo("1.9");
        assertThat(run("sql", query).lines()).endsWith("5 1.9", "6 1.10", "7 20");
        assertThat(run("sql", query, "--output", folder + "/out.json").err()).contains("has 1.9 and 1.10", option);
        assertThat(folder.resolve("out.json")).doesNotExist();
        assertThat(run("sql", "SELECT v FROM " + input + " UNION ALL SELECT 1.20")
                        .err())
                .contains("has 1.9 and 1.10");
    }

    @Test
    void amountsStayNumbersInEveryExport() {
        String table = table("amounts", "9.5", "100.00");
        for (String ending : new String[] {"csv", "json", "parquet"}) {
            String out = folder + "/out." + ending;
            run("sql", "SELECT * FROM " + table, "--output", out).lines();

            assertThat(run("sql", "SELECT max(v) FROM '" + out + "'").lines()).endsWith("100.00");
        }
    }

    @Test
    void anAmountKeepsItsFormInJson() throws IOException {
        String table = table("prices", "9.5", "100.00", "-7");
        client.write("HSET", "prices:3", "k", 3).orThrow();
        Path json = folder.resolve("out.json");
        for (String input : new String[] {table, file("in.csv", "k,v\n0,9.5\n1,100.00\n2,-7\n3,\n")}) {
            String query = "SELECT '1.0' AS t, v AS `v.:`, struct(k) AS s FROM " + input + " ORDER BY k";
            run("sql", query, "--output", json.toString(), "--overwrite").lines();

            assertThat(json).hasContent("""
                    {"t":"1.0","v.:":9.5,"s":{"k":0}}
                    {"t":"1.0","v.:":100.00,"s":{"k":1}}
                    {"t":"1.0","v.:":-7,"s":{"k":2}}
                    {"t":"1.0","v.:":null,"s":{"k":3}}
                    """);
        }
    }

    @Test
    void jsonGetsNoZerosThatTheInputLacks() throws IOException {
        Path json = folder.resolve("out.json");
        run("sql", "SELECT v FROM " + file("in.csv", "k,v\n0,1.9\n1,1.12\n"), "--output", json.toString())
                .lines();

        assertThat(json).hasContent("{\"v\":1.9}\n{\"v\":1.12}\n");
    }

    @Test
    void oneColumnOfQuotedNumbersIsOrderedOnlyAsAnOptionSays() throws IOException {
        String input = file("in.csv", "\"n\"\n\"9\"\n\"100\"\n");
        String max = "SELECT max(n) FROM " + input;

        assertThat(run("sql", max).err()).contains("may be text or numbers", "--text n", "--decimal point");
        assertThat(run("sql", max).status()).isNotZero();
        assertThat(run("sql", max, "--decimal", "point").lines()).endsWith("100");
        assertThat(run("sql", max, "--text", "n").lines()).endsWith("9");
        assertThat(run("sql", "SELECT * FROM " + input).lines()).containsExactly("n", "9", "100");
        assertThat(run("sql", "SELECT count(n) FROM " + input + " WHERE n = '9'")
                        .lines())
                .endsWith("1");
    }

    @Test
    void aListDoesNotBecomeOneNumber() throws IOException {
        String query = "SELECT rooms FROM " + file("in.csv", "k,rooms\n0,\"101,102\"\n1,\"201,202,203\"\n2,104\n")
                + " WHERE k = 0";
        assertThat(run("sql", query).refusal()).contains("'101,102', which may be a list", "--text rooms");
        assertThat(run("sql", query, "--text", "rooms").lines()).endsWith("101,102");
        assertThat(run("sql", query, "--decimal", "point").lines()).endsWith("101102");
    }

    @Test
    void aNegativeNumberDoesNotHideAList() throws IOException {
        String input = file("in.csv", "k,rooms\n0,\"101,102\"\n1,\"201,202,203\"\n2,-1\n");
        assertThat(run("sql", "SELECT rooms FROM " + input).refusal()).contains("may be a list");
    }

    @Test
    void codesDoNotMergeButStillHaveASum() throws IOException {
        String table = table("codes", "250", "250.0", "250.00", "0.05");
        for (String input : new String[] {table, file("in.csv", "k,v\n0,250\n1,250.0\n2,250.00\n3,0.05\n")}) {
            assertThat(run("sql", "SELECT count(DISTINCT v) FROM " + input).refusal())
                    .contains("250 and 250.0 and 250.00", "text");
            assertThat(run("sql", "SELECT v FROM " + input).status()).isOne();
            assertThat(run("sql", "SELECT sum(v) FROM " + input).lines()).endsWith("750.05");
        }
    }

    @Test
    void anEmptyFieldDoesNotOrderNumbersAsText() {
        String max = "SELECT max(v) FROM " + table("gaps", "9.5", "", "100.00");
        assertThat(run("sql", max).refusal()).contains("empty fields", "number-columns=v", "text-columns=v");
        assertThat(run("sql", max, "--option", "number-columns=v").lines()).endsWith("100.00");
        assertThat(run("sql", max, "--option", "text-columns=v").lines()).endsWith("9.5");
    }

    @Test
    void anOverwriteKeepsJsonRows() {
        client.tables().create("docs").orThrow();
        client.write("SET", "docs:1", "{\"price\":9.5}").orThrow();
        run("sql", "SELECT * FROM docs", "--into", "docs", "--key-column", "_key", "--overwrite")
                .lines();
        assertThat(client.read("GET", "docs:1").text()).isEqualTo("{\"price\":9.5}");
        run("sql", "SELECT * FROM docs", "--into", "docs", "--key-column", "_key", "--overwrite", "--row", "hash")
                .lines();
        assertThat(client.read("HGET", "docs:1", "price").text()).isEqualTo("9.5");
    }

    @Test
    void timesKeepTheirMicroseconds() {
        String time = "2026-01-02T03:04:05.123456";
        Path json = folder.resolve("out.json");
        run("sql", "SELECT TIMESTAMP_NTZ '" + time + "' AS t", "--output", json.toString())
                .lines();
        assertThat(json).content().contains(time);
        assertThat(run("sql", "SELECT array(TIMESTAMP_NTZ '" + time + "') AS t").out())
                .contains(time);
    }

    @Test
    void aSkippedFileIsNamed() throws IOException {
        file("_a.csv", "k,v\n0,1\n");
        file("b.csv", "k,v\n1,2\n");
        assertThat(run("sql", "SELECT sum(v) FROM '" + folder + "'").err()).contains("_a.csv: skipped", folder + "/*'");
        assertThat(run("sql", "SELECT sum(v) FROM '" + folder + "/*'").lines()).endsWith("3");
    }

    private static String table(String name, String... values) {
        client.tables().create(name).orThrow();
        for (int i = 0; i < values.length; i++) {
            client.write("HSET", name + ":" + i, "k", i, "v", values[i]).orThrow();
        }
        return name;
    }

    private String file(String name, String text) throws IOException {
        return "'" + Files.writeString(folder.resolve(name), text) + "'";
    }

    private static Batch run(String... arguments) {
        return Batch.run(Stream.concat(Stream.of(arguments), Stream.of("--address", "127.0.0.1:" + cluster.port(0)))
                .toArray(String[]::new));
    }
}
