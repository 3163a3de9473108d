package io.quorate.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Each standard job gives the right result, and its figures show what it claims.
class StandardJobsTest {
    private static final Pattern SIZE = Pattern.compile("([\\d.]+) ([kM]?)B");

    @TempDir
    private Path folder;

    @Test
    void aCombinerShufflesEachWordOnce() throws IOException {
        Path text = Files.writeString(folder.resolve("text"), "It’s the Café, the café.\n".repeat(100));
        List<String> lines = Batch.run("word-count", text.toString()).lines();
        assertThat(lines).startsWith("word count", "café 200", "the 200", "it's 100", "");
        assertThat(lines.get(6)).startsWith("without a combiner 500 ");
        assertThat(lines.get(7)).startsWith("with a combiner 3 ");
    }

    @Test
    void aBroadcastJoinLeavesTheLargeSideWhereItIs() {
        Batch run = Batch.run("join", "--rows", "20000");
        List<Double> shuffle = sizes(run.lines().get(1));
        List<Double> broadcast = sizes(run.lines().get(2));
        assertThat(shuffle.get(0)).isGreaterThan(500_000);
        assertThat(broadcast.get(0)).isLessThan(1_000);
        assertThat(broadcast.get(1)).isBetween(shuffle.get(1) + 100_000, shuffle.get(0));
        assertThat(run.err()).startsWith("20,000 joined rows");
    }

    @Test
    void pageRankSolvesItsEquations() throws IOException {
        Path index = Files.writeString(folder.resolve("Packages"), """
                Package: app
                Depends: lib (>= 1.0) | base:any,
                 lib (<< 2)
                Description: text
                 Depends: nothing

                Package: lib
                Pre-Depends: base
                """);
        // With j for each jump: app = j, lib = j + 0.85 app / 2, base = j + 0.85 (app / 2 + lib); the sum is 1.
        Batch run = Batch.run("page-rank", index.toString());
        // The last digit may be off.
        assertThat(run.lines().stream().map(line -> line.replaceFirst("\\d %$", "")))
                .containsExactly("package rank", "base 52.0", "lib 28.1", "app 19.7");
        assertThat(run.err()).startsWith("3 packages with 3 links, stable");
    }

    @Test
    void aQueryOfAnExportReadsOnlyItsColumns() {
        String export = folder.resolve("orders.parquet").toString();
        List<String> lines = Batch.run("export", "--rows", "20000", "--columns", "day", "--output", export)
                .lines();
        assertThat(sizes(lines.get(2)).get(0))
                .isPositive()
                .isLessThan(sizes(lines.get(1)).get(0) / 5);
        assertThat(Batch.run("sql", "SELECT count(*) AS n FROM '" + export + "'")
                        .lines())
                .containsExactly("n", "20000");
    }

    @Test
    void anExportReplacesNoFolderOfOtherFiles() throws IOException {
        Path notes = Files.writeString(
                Files.createDirectory(folder.resolve("a.parquet")).resolve("notes"), "keep");
        assertThat(Batch.run("export", "--output", folder + "/a.parquet", "--overwrite")
                        .refusal())
                .contains("is not replaced, because it contains notes");
        assertThat(notes).exists();
    }

    @Test
    void theScriptAndTheHelpOfTheCommandKnowEveryJob() throws IOException {
        Path root = Path.of(System.getProperty("quorate.root"));
        for (String job : Main.commandLine().getSubcommands().keySet()) {
            assertThat(root.resolve("quorate")).content().contains("\"batch " + job + "\"");
            assertThat(root.resolve("cli/src/main/java/io/quorate/cli/BatchCommand.java"))
                    .content()
                    .contains("add(batch, \"" + job + "\"");
        }
    }

    /// The sizes in a line, in bytes.
    private static List<Double> sizes(String line) {
        return SIZE.matcher(line)
                .results()
                .map(size -> Double.parseDouble(size.group(1))
                        * (size.group(2).isEmpty() ? 1 : size.group(2).equals("k") ? 1e3 : 1e6))
                .toList();
    }
}
