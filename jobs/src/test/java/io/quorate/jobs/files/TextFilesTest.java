package io.quorate.jobs.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.quorate.jobs.run.Refusal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.compressors.CompressorStreamFactory;
import org.apache.commons.lang3.ArrayUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/// CSV and JSON as people have them: right, or refused with the cause and the line.
class TextFilesTest {
    private static final String PLAIN = "zip,city,total\n01067,Dresden,1234.50\n50667,Köln,7.25\n";
    private static final String READ = "[zip, city, total] [[01067,Dresden,1234.50], [50667,Köln,7.25]]";
    private static final String INCHES =
            "id\ttitle\tyear\n1\t\"Weird Al\t1999\n2\tPlain\t2000\n3\tSingle 12\"\t2001\n4\tLast\t2002\n";

    @TempDir
    private Path folder;

    static Stream<String> spellings() {
        return Stream.of(
                PLAIN,
                PLAIN.strip(),
                PLAIN.replace("\n", "\r\n"),
                PLAIN.replace("\n", "\r"),
                PLAIN.replace("\n", "\r\r\n"),
                PLAIN.replaceFirst("\n", "\r").replaceFirst("\n", "\r\n"),
                PLAIN.replace("\n", ",\n"),
                PLAIN.replace(",", ", "),
                PLAIN.replace(',', '\t'),
                PLAIN.replace(',', '|'),
                PLAIN.replace(',', ';').replace('.', ','),
                PLAIN.replace("1234.50", "\"1,234.50\""),
                "sep=;\n"
                        + PLAIN.replace(',', ';').replace("1234.50", "1.234,50").replace("7.25", "7,25"),
                "Sales\n\n" + PLAIN + "\n,,\n\u001a",
                "Sales,,\nMarch,,\n" + PLAIN,
                "Sales, March\n\n" + PLAIN,
                "# exported\n" + PLAIN,
                "\"zip\";\"city\";\"total\"\n\"01067\";\"Dresden\";\"1 234,50\"\n\"50667\";\"Köln\";\"7,25\"\n");
    }

    @ParameterizedTest
    @MethodSource("spellings")
    void everySpellingGivesTheSameRows(String text) throws IOException {
        assertThat(read(text.getBytes(UTF_8))).isEqualTo(READ);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aByteOrderMarkNamesTheEncoding(String encoding) throws IOException {
        byte[] bytes = ("\uFEFF" + PLAIN).getBytes(Charset.forName(encoding));
        assertThat(read(bytes)).isEqualTo(READ);
        assertThat(read(bytes, "--encoding=windows-1252")).isEqualTo(READ);
        assertThat(read(gzip(bytes))).isEqualTo(READ);
    }

    @ParameterizedTest
    @CsvSource({"windows-1252,3", "windows-1250,3", "UTF-16LE,1", "UTF-16BE,1"})
    void anyOtherEncodingNeedsTheOption(String encoding, int line) throws IOException {
        byte[] bytes = PLAIN.getBytes(Charset.forName(encoding));
        assertRefused(
                bytes,
                "f, line " + line + ": is not text in UTF-8: save the file as UTF-8, or name its encoding, as in"
                        + " --encoding");
        assertThat(read(bytes, "--encoding=" + encoding)).isEqualTo(READ);
    }

    @ParameterizedTest
    @ValueSource(strings = {"gz", "bzip2", "xz", "zstd", "lz4-framed"})
    void everyCompressionGivesTheSameRows(String kind) throws IOException {
        var packed = new ByteArrayOutputStream();
        try (var out = new CompressorStreamFactory().createCompressorOutputStream(kind, packed)) {
            out.write(PLAIN.getBytes(UTF_8));
        }
        assertThat(read(packed.toByteArray())).isEqualTo(READ);
    }

    static Stream<Arguments> refusals() {
        return Stream.of(
                arguments("a,b\n1,2\n3\n4,5\n", "f, line 3: has 1 value for 2 columns"),
                arguments("a,b\n\"x\ny\",2\n3,4\n5,6,7\n", "f, line 5: has 3 values for 2 columns"),
                arguments("a,b\n1,2\n\"3,4\n5,6\n", "f, line 3: a quoted value is not closed"),
                arguments("a,b\n1,2\n\"5\"\",1\n", "f, line 3: a quoted value is not closed"),
                arguments("a;b\nx;1.234\n", "f, line 2: '1.234' may have thousands or a fraction"),
                arguments("a,b\nx,\"1,234\"\n", "f, line 2: '1,234' may have thousands or a fraction"),
                arguments("1,2\n3,4\n", "f, line 1: '1' looks like data"),
                arguments("Sales,March\nitem,count\npen,1\nink,2\n", "f, line 2: looks like a header"),
                arguments("a,b\n-,-\n1,2\n3,4\n", "f, line 2: looks like a header"),
                arguments("a,A\n1,2\n", "f, line 1: two columns are named 'A'"),
                arguments("a,b\nx,1\na,b\ny,2\n", "f, line 3: repeats the header"),
                arguments("a,b\nx,1\ny,2\nTotal,3\n", "f, line 4: looks like a row of totals"),
                arguments("a;b,c\nx;y,z\n", "f, line 1: the separator may be"),
                arguments("a,b\nx,y\0\nmore,text\n", "f, line 2: is not text in UTF-8"),
                arguments("Pos;Artikel;Menge\n1.1;Schraube;1.250\n1.2;Mutter;800\n", "f, line 2: '1.250' may have"),
                arguments("Pos,Menge\n1.1,1.250\n1.2,800\n", "f, line 2: '1.250' may have"),
                arguments("sizes\tkg\n1,2\t1.255\n", "f, line 2: '1.255' may have"),
                arguments("sizes;kg\n1,2;1.255\n", "f, line 2: '1.255' may have"),
                arguments("sizes;kg\n1,2;1.250\n", "f, line 2: '1.250' may have"),
                arguments("sizes;kg\n38,40;1.255\n", "f, line 2: '1.255' may have"),
                arguments("Pos,kg\n1.1,\"1,255\"\n", "f, line 2: '1,255' may have"),
                arguments("\"Menge\"\n1.250\n800\n", "f, line 2: '1.250' may have"),
                arguments("Menge\n1.255\n800\n", "f, line 2: '1.255' may have"),
                arguments("Preis;Menge\n2,50;1.250\n", "f, line 2: '1.250' may have"),
                arguments(INCHES, "f, line 2: a quoted value spans lines that look like rows"),
                arguments(INCHES.replace('\t', ','), "f, line 2: a quoted value spans lines that look like rows"),
                arguments("k\tv\n1\t\"Heroes\"\n2\t12\" mix\n", "f, line 2: has a value in quotes, but line 3"),
                arguments("k,v\n\"a\\\"\",\",b\"\n", "f, line 2: a backslash may be text"),
                arguments("01067,Dresden\n10115,Berlin\n", "f, line 1: '01067' looks like data"),
                arguments("1/2/2026,a\n12/11/2026,b\n", "f, line 1: '1/2/2026' looks like data"),
                arguments("1999,Prince\n2000,Pulp\n", "f, line 1: '1999' looks like data"),
                arguments("Ann,ann@example.org\nBob,bob@example.org\n", "f, line 1: 'ann@example.org' looks like"),
                arguments("name\nDoe, Jane\nRoe, Ann\n", "f, line 1: may be a title"),
                arguments("\n\n", "f: has no rows"));
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void aRefusalNamesTheCauseAndTheLine(String text, String message) {
        assertRefused(text.getBytes(UTF_8), message);
    }

    static Stream<Arguments> readings() {
        return Stream.of(
                arguments("zip,city\n01067,A\n10115,B\n80331,C\n", "[zip, city] [[01067,A], [10115,B], [80331,C]]"),
                arguments("id,s\n1,\"say \\\"hi\\\"\"\n2,b\n", "[id, s] [[1,say \"hi\"], [2,b]]"),
                arguments("a,b\n\"\\\"\\\\\",C:\\new\n", "[a, b] [[\"\\,C:\\new]]"),
                arguments("a,b\n\"C:\\\",\"\\\\host\"\n", "[a, b] [[C:\\,\\\\host]]"),
                arguments("k\tv\n1\t\"Weird\" Al\n2\t\"open\n", "[k, v] [[1,\"Weird\" Al], [2,\"open]]"),
                arguments("k,v\n1,\"Hi\nyes, you\"\n", "[k, v] [[1,Hi\nyes, you]]"),
                arguments("Preis;kg\n2,50;1,250\n", "[Preis, kg] [[2.50,1.250]]"),
                arguments("a\tb\n1,234.5\t1,250\n", "[a, b] [[1234.5,1250]]"),
                arguments("a\tb\n250.00\t1.255\n", "[a, b] [[250.00,1.255]]"),
                arguments("land,2025,2026\nx,1,2\n", "[land, 2025, 2026] [[x,1,2]]"),
                arguments("land,false,true\nx,1,2\n", "[land, false, true] [[x,1,2]]"),
                arguments("day,ann@example.org\nMon,3\n", "[day, ann@example.org] [[Mon,3]]"),
                arguments("k,v\na,9.5\nb,9.50\nc,100.00\n", "[k, v] [[a,9.5], [b,9.50], [c,100.00]]"),
                arguments("k,v\na,9.5\nb,9.50\nc,0.05\n", "[k, v] [[a,9.5], [b,9.50], [c,0.05]]"),
                arguments("x^2,y\n1,2\n", "[x^2, y] [[1,2]]"),
                arguments("k,v\n1,'=1\n", "[k, v] [[1,'=1]]"),
                arguments("\"unit price\",n\n\"1,234.5\",1\n", "[unit price, n] [[1234.5,1]]"));
    }

    @ParameterizedTest
    @MethodSource("readings")
    void aGuessKeepsTheValues(String text, String rows) throws IOException {
        assertThat(read(text.getBytes(UTF_8))).isEqualTo(rows);
    }

    @Test
    void anOddValueAfterTheSampleCounts() throws IOException {
        String start = "k,v\n" + "1,2\n".repeat(300);
        assertThat(read((start + "1,\"a\\\"b\"\n").getBytes(UTF_8))).endsWith("[1,2], [1,a\"b]]");
        assertThat(read((start + "007,2\n").getBytes(UTF_8))).endsWith("[007,2]]");
        assertRefused((start + "1,\"a\n2,b\"\n").getBytes(UTF_8), "f, line 302: a quoted value spans lines");
    }

    @Test
    void anOptionNamesTheQuotes() throws IOException {
        assertThat(read(INCHES.getBytes(UTF_8), "--quotes=NONE"))
                .endsWith("[[1,\"Weird Al,1999], [2,Plain,2000], [3,Single 12\",2001], [4,Last,2002]]");
        assertThat(read(INCHES.getBytes(UTF_8), "--quotes=DOUBLED")).endsWith("Single 12,2001], [4,Last,2002]]");
    }

    @Test
    void longIdentifiersBesideARoundedOneStayApart() throws IOException {
        byte[] ids = "id,n\n123456789012345678,1\n123456789012345679,2\n1.23457E+17,3\n".getBytes(UTF_8);
        assertThat(read(ids)).endsWith("[[123456789012345678,1], [123456789012345679,2], [1.23457E+17,3]]");
        assertThat(survey(ids, options()).notes())
                .containsExactly("f: column id is text, because of '1.23457E+17' in line 4");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"z":"01067","p":"12,50"}                 | struct<p:string,z:string> [[12,50,01067]]
            {"a":"007"} {"a":""} {"a":null}           | struct<a:string> [[007], [], [null]]
            {"a":{"b":["007"]}} {"a":{"c":1}}         | struct<a:struct<b:array<string>,c:bigint>> [[[List(007),null]], [[null,1]]]
            {"a":1.10} {"a":""} {"a":[1e3]}           | struct<a:string> [[1.10], [], [[1e3]]]
            {"a":9223372036854775807}                 | struct<a:bigint> [[9223372036854775807]]
            {"a":9223372036854775808} {"a":1}         | struct<a:decimal(19,0)> [[9223372036854775808], [1]]
            {"a":1.0E300} {"a":0.1}                   | struct<a:double> [[1.0E300], [0.1]]
            {"a":1e-30} {"a":123456789012345679}      | struct<a:string> [[1e-30], [123456789012345679]]
            {"a":{},"b":[],"c":true}                  | struct<a:string,b:array<string>,c:boolean> [[{},List(),true]]
            """)
    void aValueOfJsonKeepsItsKindAndItsDigits(String text, String read) throws IOException {
        assertThat(Samples.json(Samples.input(Files.writeString(folder.resolve("f"), text))))
                .isEqualTo(read);
    }

    @Test
    void anOptionSettlesWhatTheFileLeavesOpen() throws IOException {
        assertThat(read("a;b\nx;1.234\n".getBytes(UTF_8), "--decimal=COMMA")).isEqualTo("[a, b] [[x,1234]]");
        assertThat(read("1,2\n".getBytes(UTF_8), "--header-line=0")).isEqualTo("[_c0, _c1] [[1,2]]");
        assertThat(read("\"x\r\na,b\r\nx,1\r\nTotal,1".getBytes(UTF_8), "--header-line=2", "--last-line=3"))
                .isEqualTo("[a, b] [[x,1]]");
        assertThat(survey("v\n1.10\n".getBytes(UTF_8), options("--text=v")).types())
                .containsExactly(ColumnType.of(ColumnType.Kind.TEXT));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void anInvalidByteIsFoundInItsLine(String end) {
        byte[] mixed = (PLAIN + "1,Köln,2\n".repeat(20_000) + "1,?,2\n3,x,4\n")
                .replace("\n", end)
                .getBytes(UTF_8);
        mixed[ArrayUtils.indexOf(mixed, (byte) '?')] = (byte) 0xe9;
        assertRefused(mixed, "f, line 20004: is not text in UTF-8");
    }

    @Test
    void aCompressedFileThatIsCutOffIsRefused() throws IOException {
        byte[] whole = gzip(PLAIN.getBytes(UTF_8));
        assertRefused(Arrays.copyOf(whole, whole.length - 12), "f: cannot be read");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 -2                            | bigint
            1 007                           | string
            +4930123                        | string
            12345678901234567890            | string
            192.168.100.200                 | string
            12E3                            | string
            1.5 100 NA                      | decimal(4,1)
            1.5E-7 2.0                      | double
            1.5e-3 2                        | string
            250 250.0                       | string
            1e-400                          | string
            1e-5 12345678901234567.89       | string
            2026-12-20T10:00:00.123456789Z  | string
            true FALSE                      | boolean
            2026-12-20                      | date
            2026-12-20 2026-12-20T10:00Z    | timestamp
            2026-02-30                      | string
            01/02/2026                      | string
            01/02/2026 13/02/2026           | date
            """)
    void aTypeLosesNothing(String values, String type) throws IOException {
        String text = "k,v\n1," + values.replace(" ", "\n1,");
        CsvFile csv = survey(text.getBytes(UTF_8), options());
        assertThat(CsvTable.types(List.of(csv), options()).get(1).inSpark().simpleString())
                .isEqualTo(type);
    }

    @Test
    void aColumnThatIsAlmostNumbersGetsANote() throws IOException {
        assertThat(survey("k,v\n1,5\n2,five\n".getBytes(UTF_8), options()).notes())
                .containsExactly("f: column v is text, because of 'five' in line 3");
    }

    @Test
    void piecesBeginBetweenRowsNotAtQuotedLineBreaks() throws IOException {
        assertThat(read("a,b\r\n\"x\r\n2,y\",1\r\n\r\n\"say \"\"hi\"\"\",2\r\nz,3".getBytes(UTF_8)))
                .isEqualTo("[a, b] [[x\r\n2,y,1], [say \"hi\",2], [z,3]]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r", "\r\r\n"})
    void aQuotedLineEndStaysAsItIsWhereverABufferEnds(String end) throws IOException {
        String text = "k,v" + end + ("1,\"a" + end + "bb\"" + end).repeat(20_000);
        var options = options("--quotes=DOUBLED");
        assertThat(Samples.rows(survey(text.getBytes(UTF_8), options), options, 3))
                .hasSize(20_000)
                .allMatch(row -> row.getString(1).equals("a" + end + "bb"));
    }

    @Test
    void aRowThatWouldFillTheMemoryIsRefused() {
        assertRefused(("a,b\n1,2\n3,\"" + "x".repeat(17_000_000)).getBytes(UTF_8), "f, line 3: the row has over 16");
        assertRefused(("a,b\n1,2\n3,4\n" + "5,".repeat(70_000)).getBytes(UTF_8), "f, line 4: has too many values");
    }

    @Test
    void jsonIsLinesOrOneArray() throws IOException {
        List<String> rows = List.of("{\"a\":1.10}", "{\"a\":[{}]}");
        assertThat(objects("{\"a\":1.10}\r\n\r\n{\"a\":[{}]}")).isEqualTo(rows);
        assertThat(objects("\uFEFF[\n {\"a\": 1.10},\n {\"a\":\n [{}]}\n]")).isEqualTo(rows);
        assertThatThrownBy(() -> objects("{}\n{\"a\":}\n")).hasMessageStartingWith("f, line 2: is no valid JSON");
        assertThatThrownBy(() -> objects("[{},\n{}")).hasMessageStartingWith("f, line 2: is no valid JSON");
        assertThatThrownBy(() -> objects("{\"a\":1,\"a\":2}")).hasMessageContaining("Duplicate field 'a'");
        assertThatThrownBy(() -> objects("[{},\n5]")).hasMessage("f, line 2: a row must be an object, but is '5'");
    }

    @Test
    void writtenTextIsNoFormula() {
        String[] cells = {"=1+1", "@a", "+49 30", "-2.5", "-2+3", "a,b", "x;=1", "-2.5"};
        var texts = new BitSet();
        texts.set(0, cells.length - 1);
        assertThat(new CsvLines(true).row(cells, texts))
                .isEqualTo("'=1+1,'@a,'+49 30,\"-2.5\",'-2+3,\"a,b\",\"x;=1\",-2.5");
    }

    @Test
    void damagedFilesAreReadOrRefused() {
        var random = new Random(1);
        List<String> texts = spellings().toList();
        byte[] special = "\",;\r\n .0e-{[\u00e9".getBytes(UTF_8);
        for (int i = 0; i < 500; i++) {
            byte[] bytes = texts.get(i % texts.size()).getBytes(UTF_8);
            for (int j = 0; j < 2; j++) bytes[random.nextInt(bytes.length)] = special[random.nextInt(special.length)];
            assertThatCode(() -> FilesFuzz.fuzzerTestOneInput(bytes))
                    .as(new String(bytes, UTF_8))
                    .doesNotThrowAnyException();
        }
    }

    private void assertRefused(byte[] bytes, String message) {
        assertThatThrownBy(() -> read(bytes)).isInstanceOf(Refusal.class).hasMessageStartingWith(message);
    }

    /// The names and the rows. Each row is read as a piece of its own.
    private String read(byte[] bytes, String... arguments) throws IOException {
        FileOptions options = options(arguments);
        CsvFile csv = survey(bytes, options);
        return csv.layout().names() + " " + Samples.rows(csv, options, Integer.MAX_VALUE);
    }

    private CsvFile survey(byte[] bytes, FileOptions options) throws IOException {
        return CsvFile.survey(Samples.input(Files.write(folder.resolve("f"), bytes)), options, 1);
    }

    private List<String> objects(String text) throws IOException {
        return Samples.objects(Samples.input(Files.writeString(folder.resolve("f"), text)));
    }

    private static FileOptions options(String... arguments) {
        return CommandLine.populateCommand(new FileOptions(), arguments);
    }

    private static byte[] gzip(byte[] bytes) throws IOException {
        var packed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(packed)) {
            out.write(bytes);
        }
        return packed.toByteArray();
    }
}
