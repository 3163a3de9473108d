package io.quorate.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.QuorateClient;
import io.quorate.server.QuorateCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Numbers keep their form and dates their day, or a query is refused with the option that decides.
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
    void numbersThatAreWrittenInDifferentWaysDoNotMerge() throws IOException {
        for (String input : List.of(table("twins", "250", "250.0"), file("in.csv", "k,v\n0,250\n1,250.0\n"))) {
            boolean isTable = input.equals("twins");
            String number = isTable ? "--option=number-columns=v" : "--number=v";
            String distinct = "SELECT count(DISTINCT v) FROM " + input;

            assertThat(run("sql", distinct).refusal())
                    .contains("'250' and '250.0'", isTable ? "number-columns=v" : "--number v");
            assertThat(run("sql", distinct, number).lines()).endsWith("1");
            assertThat(run("sql", distinct, isTable ? "--option=text-columns=v" : "--text=v")
                            .lines())
                    .endsWith("2");
            assertThat(run("sql", "SELECT v FROM " + input + " ORDER BY k").lines())
                    .endsWith("250", "250.0");
            Path csv = folder.resolve("out.csv");
            run("sql", "SELECT * FROM " + input + " ORDER BY k", "--output", csv.toString(), "--overwrite")
                    .lines();
            assertThat(csv).content().contains("\"250\"", "\"250.0\"");
            assertThat(run("export", input.replace("'", ""), "--output", folder + "/v.parquet")
                            .err())
                    .contains("'250' and '250.0'");
        }
        assertThat(run("sql", "SELECT * FROM " + file("in.json", "{\"v\":250}\n{\"v\":250.0}"))
                        .refusal())
                .contains("--number v");
    }

    @Test
    void twoVersionsInTwoFilesDoNotBecomeOneNumber() throws IOException {
        file("1.csv", "k,v\n0,2026.1\n");
        file("2.csv", "k,v\n1,2026.10\n");

        assertThat(run("sql", "SELECT DISTINCT v FROM '" + folder + "'").refusal())
                .contains("'2026.1' and '2026.10'", "--text v");
    }

    @Test
    void pricesAreNumbersAndKeepTheirForm() throws IOException {
        for (String input : List.of(
                table("amounts", "9.5", "10.25", "12"),
                file("in.csv", "Prices\n\nk;v\n0;9,5\n1;10,25\n2;12\n"),
                file("in.json", "{\"k\":0,\"v\":9.5}\n{\"k\":1,\"v\":10.25}\n{\"k\":2,\"v\":12}"))) {
            assertThat(run("sql", "SELECT sum(v), max(v) FROM " + input).lines())
                    .endsWith("31.75 12.00");
            run(
                            "sql",
                            "SELECT k + 5 AS k, v AS w FROM " + input,
                            "--into",
                            "copy",
                            "--key-column",
                            "k",
                            "--overwrite",
                            "--row",
                            "json")
                    .lines();
            assertThat(client.read("MGET", "copy:5", "copy:7").texts())
                    .containsExactly("{\"k\":5,\"w\":9.5}", "{\"k\":7,\"w\":12}");
        }
    }

    @Test
    void numbersInsideObjectsAndArraysFollowTheRule() throws IOException {
        String row = "{\"a\":[[9.5,10.25],[12]],\"k\":1,\"o\":[{\"v\":1.25},{\"v\":3}]}";
        run("sql", "SELECT * FROM " + file("in.json", row), "--into", "deep", "--key-column", "k", "--row", "json")
                .lines();
        run("sql", "SELECT * FROM deep", "--into", "deep", "--key-column", "_key", "--overwrite")
                .lines();
        assertThat(client.read("GET", "deep:1").text()).isEqualTo(row);

        client.write("SET", "deep:2", "{\"a\":[[12.0]],\"o\":[{\"v\":3.0}]}").orThrow();
        assertThat(run("sql", "SELECT a FROM deep").refusal()).contains("number-columns=a");
        assertThat(run("sql", "SELECT o FROM deep").refusal()).contains("number-columns=o.v");
        run("sql", "SELECT * FROM deep", "--option", "number-columns=a,o.v").lines();
    }

    @Test
    void noQueryOrdersNumbersAsText() throws IOException {
        String input = file("in.csv", "k,v\n0,9.5\n1,12\n2,3\n3,ask\n");
        for (String query : List.of(
                "SELECT max(trim(v)) FROM %s",
                "SELECT sum(v) FROM %s",
                "SELECT max_by(k, v) FROM %s",
                "SELECT k FROM %s WHERE v BETWEEN '1' AND '5'",
                "SELECT rank() OVER (ORDER BY v) FROM %s",
                "SELECT max(s.v) FROM (SELECT struct(v) s FROM %s)",
                "WITH t AS (SELECT '1' w UNION ALL SELECT v FROM %s) SELECT max(b.w) FROM t a, t b")) {
            assertThat(run("sql", query.formatted(input)).err()).as(query).contains("the value 'ask'", "--text v");
        }
        String numbered = "SELECT v, lag(v) OVER (ORDER BY k) FROM " + input;
        String explicit = "SELECT max(try_cast(v AS double)), count(DISTINCT v) FROM (" + numbered + ")";
        assertThat(run("sql", explicit).lines()).endsWith("12.0 4");
    }

    @Test
    void aDateGivesTheResultOfItsIsoForm() throws IOException {
        String[] days = {"03.12.2026", "14.12.2026", "25 Nov 2026"};
        String json = "{\"v\":\"%s\"}\n".repeat(3).formatted((Object[]) days);
        client.tables().create("nested").orThrow();
        for (String day : days)
            client.write("SET", "nested:" + day, "{\"o\":{\"v\":\"" + day + "\"}}")
                    .orThrow();
        for (String input : List.of(
                table("days", days),
                "(SELECT o.v FROM nested)",
                file("in.csv", "v\n" + String.join("\n", days)),
                file("in.json", json))) {
            assertThat(run("sql", "SELECT max(v), min(v) FROM " + input).lines())
                    .endsWith("2026-12-14 2026-11-25");
            assertThat(run("sql", "SELECT v FROM " + input + " WHERE v > '1.12.2026'")
                            .refusal())
                    .contains("write it in ISO 8601");
        }
    }

    @Test
    void anAmbiguousDateNeedsItsOrder() throws IOException {
        for (String input : List.of(
                table("open", "03/12/2026", "04/11/2026"),
                file("in.csv", "k,v\n0,03/12/26\n1,04/11/26\n"),
                file("in.json", "{\"v\":\"03-12-2026\"}\n{\"v\":\"04-11-2026\"}"))) {
            assertThat(run("sql", "SELECT v FROM " + input).refusal()).contains("date-order", "dmy, mdy or ymd");
            assertThat(run("sql", "SELECT max(v) FROM " + input, "--date-order", "dmy")
                            .lines())
                    .endsWith("2026-12-03");
        }
    }

    @Test
    void aDateInDigitsAloneNeedsItsOrder() throws IOException {
        for (String input : List.of(
                table("digits", "14122026", "25112026"),
                file("in.csv", "k,v\n0,03122026\n1,14122026\n2,\n3,25112026\n"),
                file("numbers.json", "{\"v\":14122026}\n{\"v\":3122026}\n{\"v\":25112026}"),
                file("strings.json", "{\"v\":\"14122026\"}\n{\"v\":\"25112026\"}"))) {
            String max = "SELECT max(v) FROM " + input;
            assertThat(run("sql", max).refusal()).contains("may be dates", "date-order");
            assertThat(run("sql", max, "--date-order", "dmy").lines()).endsWith("2026-12-14");
        }
        assertThat(run("sql", "SELECT v FROM digits ORDER BY k").lines()).endsWith("14122026", "25112026");
        assertThat(run("sql", "SELECT max(v) FROM digits", "--option", "number-columns=v")
                        .lines())
                .endsWith("25112026");
    }

    @Test
    void datesThatStayTextAreComparedOnlyWithTheirOwnForm() throws IOException {
        String times = table("times", "2026-12-03T09:00:00Z", "2026-12-03T11:00:00Z");
        String days = file("days.json", "{\"v\":\"2026-12-03\"}");
        String blanks = file("blanks.json", "{\"v\":\"2026-12-03 09:00:00\"}");
        for (String rest : List.of(
                times + " WHERE v >= '2026-12-03 10:00:00'",
                times + " JOIN " + blanks + " USING (v)",
                days + " WHERE v IN ('3 Dec 2026')",
                days + " WHERE v BETWEEN '2026-01-01' AND '14.12.2026'")) {
            assertThat(run("sql", "SELECT count(*) FROM " + rest).refusal()).contains("written in different ways");
        }
        for (String rest : List.of(
                times + " WHERE v >= '2026-12-03' AND v < '2026-12-03T10:00:00Z'",
                times + " WHERE v >= TIMESTAMP '2026-12-03 10:00:00'",
                days + " JOIN " + file("in.csv", "k,v\n0,3 Dec 2026\n") + " USING (v)")) {
            assertThat(run("sql", "SELECT count(*) FROM " + rest).lines()).endsWith("1");
        }
    }

    @Test
    void datesInAnArrayAreNotOrderedAsText() throws IOException {
        String row = "{\"a\":[\"14.12.2026\",\"25.11.2026\"]}";
        client.write("SET", "arrays:1", row).orThrow();
        String json = file("in.json", row);
        for (String input : List.of("'arrays:*'", json)) {
            assertThat(run("sql", "SELECT a FROM " + input).lines()).endsWith("[\"14.12.2026\",\"25.11.2026\"]");
            assertThat(run("sql", "SELECT max(d) FROM (SELECT explode(a) d FROM " + input + ")")
                            .refusal())
                    .contains("column 'a' is text");
        }
        assertThat(run("sql", "SELECT a[0] FROM " + json, "--text", "a").lines())
                .endsWith("14.12.2026");
    }

    @Test
    void stringsOfParquetAreOrderedOnlyAsText() throws IOException {
        String parquet = folder + "/p.parquet";
        String rows = "SELECT v AS `v.w`, struct(d) o FROM " + file("in.csv", "v,d\n$9,14.12.2026\n$12,25.11.2026\n");
        run("sql", rows, "--text", "d", "--output", parquet).lines();
        String from = " FROM '" + parquet + "'";

        assertThat(run("sql", "SELECT max(o.d)" + from).refusal()).contains("--text o.d");
        assertThat(run("sql", "SELECT max(`v.w`)" + from).refusal()).contains("--text v.w");
        Batch named = run("sql", "SELECT max(`v.w`), max(to_date(o.d, 'dd.MM.yyyy'))" + from, "--text", "v.w,o.d");
        assertThat(named.lines()).endsWith("$9 2026-12-14");
        assertThat(named.err()).contains("read 2 rows");
    }

    @Test
    void theJobThatJoinsRefusesADoubtfulKey() throws IOException {
        String input = file("in.csv", "k,v\n0,250\n1,250.0\n").replace("'", "");

        assertThat(run("join", input, input, "--on", "v").refusal()).contains("--number v");
    }

    @Test
    void anAmountKeepsItsFormInJson() throws IOException {
        String table = table("prices", "9.5", "100.25", "-7");
        client.write("HSET", "prices:3", "k", 3).orThrow();
        Path json = folder.resolve("out.json");
        for (String input : new String[] {table, file("in.csv", "k,v\n0,9.5\n1,100.25\n2,-7\n3,\n")}) {
            String query = "SELECT '1.0' AS t, v AS `v.:`, struct(k) AS s FROM " + input + " ORDER BY k";
            run("sql", query, "--output", json.toString(), "--overwrite").lines();

            assertThat(json).hasContent("""
                    {"t":"1.0","v.:":9.5,"s":{"k":0}}
                    {"t":"1.0","v.:":100.25,"s":{"k":1}}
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

        assertThat(run("sql", max).err()).contains("--text n", "--number n");
        assertThat(run("sql", max).status()).isNotZero();
        assertThat(run("sql", max, "--number", "n").lines()).endsWith("100");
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
    void anEmptyFieldDoesNotOrderNumbersAsText() {
        String max = "SELECT max(v) FROM " + table("gaps", "9.5", "", "100.00");
        assertThat(run("sql", max).refusal()).contains("would be NULL", "number-columns=v", "text-columns=v");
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
