package io.quorate.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `quorate batch sql` with files.
class SqlOverFilesTest {
    @TempDir
    private Path folder;

    @Test
    void csvAndJsonAreJoined() throws IOException {
        Path sales = folder.resolve("sales [1].csv");
        Files.writeString(sales, "Sales\r\n\r\nzip;total\r\n01067;1.000,50\r\n01067;2,25\r\n", StandardCharsets.UTF_16);
        String cities = write("cities.json", "[{\"zip\": \"01067\", \"city\": \"Dresden\"}]");
        Batch run = Batch.run(
                "sql",
                "WITH c AS (SELECT * FROM '" + cities + "')\nSELECT zip, city, sum(total) AS total FROM '" + sales
                        + "' JOIN c USING (zip) WHERE city <> 'from ''x.csv''' GROUP BY ALL");
        assertThat(run.lines()).containsExactly("zip city total", "01067 Dresden 1002.75");
        assertThat(run.err()).contains("separator ';', decimal comma, header in line 3", "1 row; read 3 rows");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "EXISTS (SELECT * FROM '%s' b WHERE b.n = id)",
                "id IN (SELECT * FROM '%s') AND '(select x ' <> 'y'",
                "EXISTS (SELECT * FROM '%1$s' a, '%1$s' b WHERE b.n = id) AND id = (SELECT * FROM '%1$s')"
            })
    void aSubqueryReadsAFile(String condition) throws IOException {
        String query = "SELECT id FROM range(5) WHERE " + condition.formatted(write("f.csv", "n\n3\n"));

        assertThat(Batch.run("sql", query).lines()).containsExactly("id", "3");
    }

    @Test
    void numbersOfJsonKeepTheirDigits() throws IOException {
        String file = write("n.json", "{\"n\": 12345678901234567.89}\n{\"n\": 1E+3}\n{\"n\": 7}\n{\"n\": NaN}");
        assertThat(Batch.run("sql", "SELECT * FROM '" + file + "'", "--number", "n")
                        .lines())
                .containsExactly("n", "12345678901234567.89", "1000.00", "7.00", "NULL");
    }

    @Test
    void parquetIsReadFromAllFoldersBelow() throws IOException {
        Path deep = Files.createDirectory(folder.resolve("deep"));
        for (Path each : new Path[] {folder, deep}) {
            assertThat(Batch.run("sql", "SELECT 1 AS n", "--output", each + "/a.parquet")
                            .status())
                    .isZero();
        }
        assertThat(Batch.run("sql", "SELECT * FROM '" + folder + "'").lines()).containsExactly("n", "1", "1");
    }

    @Test
    void aFolderIsOneTable() throws IOException {
        write("1.csv", "day,total\n2026-12-19,1\n");
        write("2.csv", "day;total\n2026-12-20;2,5\n");
        assertThat(Batch.run("sql", "SELECT * FROM '" + folder + "'").lines())
                .containsExactly("day total", "2026-12-19 1", "2026-12-20 2.5");
        write("3.csv", "day,sum\n2026-12-21,1\n");
        assertThat(Batch.run("sql", "SELECT * FROM '" + folder + "/*.csv'").refusal())
                .contains("3.csv, line 1: has the columns [day, sum]");
    }

    @Test
    void aResultIsOneFileThatOnlyASuccessReplaces() throws IOException {
        String query = "SELECT id, concat('=', id) AS `a.b` FROM range(3) ORDER BY id DESC";
        Path csv = folder.resolve("out.csv");
        assertThat(Batch.run("sql", query, "--output", csv.toString()).err()).contains("3 rows written to");
        assertThat(Batch.run("sql", query, "--output", csv.toString()).refusal())
                .contains("already exists");
        assertThat(Batch.run("sql", "SELECT 1 / id FROM range(3)", "--output", csv.toString(), "--overwrite")
                        .refusal())
                .contains("Division by zero");
        assertThat(csv).hasContent("\"id\",a.b\n2,'=2\n1,'=1\n0,'=0\n");
        assertThat(folder.toFile().list()).containsExactly("out.csv");

        String json = folder.resolve("out.jsonl.gz").toString();
        assertThat(Batch.run("sql", query, "--output", json).status()).isZero();
        Batch first = Batch.run("sql", "SELECT * FROM '" + json + "'", "--limit", "1");
        assertThat(first.lines()).containsExactly("a.b id", "=2 2");
        assertThat(first.err()).contains("the first 1 row of more");
    }

    @Test
    void everyExportReadsBackEqual() throws IOException {
        String file = write("in.jsonl", """
                {"a":1,"b":"007","c":"12,50","d":"=1+1","e":"1.10","f":{"x":["007"]}}
                {"a":2,"b":"","c":"1,00","d":"'=1+1","e":"NA"}
                {"a":null}
                {"a":4,"b":"x;=1\\n5,\\\\\\"","c":null,"d":" +49 30","e":"true"}
                """);
        String query = "SELECT a, to_json(struct(b, c, d, e)) FROM '";
        List<String> rows = Batch.run("sql", query + file + "'").lines();
        assertThat(rows).contains("1 {\"b\":\"007\",\"c\":\"12,50\",\"d\":\"=1+1\",\"e\":\"1.10\"}");
        for (String name : List.of("out.csv.gz", "out.json", "out.parquet")) {
            String out = folder.resolve(name).toString();
            Batch.run("sql", "SELECT * FROM '" + file + "'", "--output", out).lines();
            assertThat(Batch.run("sql", query + out + "'").lines()).as(name).isEqualTo(rows);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            SELECT 'Ann' AS name, 1.5 AS n                        | name,n/Ann,1.5/
            SELECT '01067' AS zip, '12,50' AS price               | "zip",price/01067,"12,50"/
            SELECT * FROM VALUES ('12'), (NULL), ('') AS t(id)    | "id"/"12"//""/
            SELECT 1, double('NaN') AS d                          | "1",d/1,NaN/
            SELECT 'Total' AS `a b`, 3 AS `c d`                   | "a b",c d/Total,3/
            """)
    void csvIsMarkedOnlyIfItNeedsToBe(String query, String lines) {
        Path csv = folder.resolve("out.csv");
        Path again = folder.resolve("again.csv");
        Batch.run("sql", query, "--output", csv.toString()).lines();
        Batch.run("sql", "SELECT * FROM '" + csv + "'", "--output", again.toString())
                .lines();
        assertThat(csv).content().isEqualTo(lines.replace('/', '\n'));
        assertThat(again).hasSameBinaryContentAs(csv);
    }

    @Test
    void theGuardAgainstFormulasCanBeLeftOut() {
        Path csv = folder.resolve("out.csv");
        Batch.run("sql", "SELECT '@ann' AS s", "--output", csv.toString(), "--no-formula-guard")
                .lines();
        assertThat(csv).hasContent("s\n@ann\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"csv", "json", "parquet"})
    void theNamesOfFoldersAreColumns(String format) throws IOException {
        int id = 0;
        for (String name : List.of("day=2026-12-01/zip=01067", "day=2026-12-02/zip=__HIVE_DEFAULT_PARTITION__")) {
            Path file = folder.resolve("p." + format);
            Batch.run("sql", "SELECT " + ++id + " AS id", "--output", file.toString())
                    .lines();
            Path part = folder.resolve("parts").resolve(name);
            Files.createDirectories(format.equals("parquet") ? part.getParent() : part);
            Files.move(file, format.equals("parquet") ? part : part.resolve(file.getFileName()));
        }
        for (String name : List.of("/parts", "/parts/day=*")) {
            assertThat(Batch.run("sql", "SELECT *, typeof(day) AS t FROM '" + folder + name + "' ORDER BY id")
                            .lines())
                    .containsExactly("id day zip t", "1 2026-12-01 01067 date", "2 2026-12-02 NULL date");
        }
    }

    @Test
    void aFolderWithParquetExportsInItIsAColumn() throws IOException {
        for (String day : List.of("2026-12-01", "2026-12-02")) {
            Path part = Files.createDirectory(folder.resolve("day=" + day));
            Batch.run("sql", "SELECT 1 AS id", "--output", part + "/p.parquet").lines();
        }
        assertThat(Batch.run("sql", "SELECT * FROM '" + folder + "' ORDER BY day")
                        .lines())
                .containsExactly("id day", "1 2026-12-01", "1 2026-12-02");
    }

    @Test
    void aMistakeIsOneLine() throws IOException {
        String good = write("good.csv", "a,b\n1,2\n");
        String bad = write("bad.csv", "a,b\n1,2\n3,4\n5\n");
        assertThat(refusal("SELECT * FROM '" + bad + "'")).contains("bad.csv, line 4: has 1 value for 2 columns");
        assertThat(refusal("SELECT c FROM '" + good + "'")).contains("`c` cannot be resolved", "`a`");
        assertThat(refusal("SELECT * FROM 'none.csv'")).contains("none.csv: no such file");
        assertThat(refusal("SELECT * FROM sales.csv")).contains("in quotes: 'sales.csv'");
        assertThat(Batch.run("sql", "SELECT 1", "--master", "yarn").refusal()).contains("spark://HOST:PORT");
        assertThat(refusal("SELECT * FROM 'a.csv', 'A.csv'")).contains("differs only in case");
        assertThat(refusal("SELEC 1")).contains("Syntax error at or near 'SELEC'");
        assertThat(refusal("CREATE TABLE t AS SELECT 1")).contains("only queries can run");
        assertThat(Batch.run("sql", "SELECT 1", "--separator", ";").refusal()).contains("need a CSV file");
    }

    private static String refusal(String query) {
        return Batch.run("sql", query).refusal();
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }
}
