package io.quorate.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.command.CommandTable;
import io.quorate.core.command.catalog.CommandManual;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommandManualTest {
    private static final Path COMMITTED = Path.of("../docs/reference/commands.md");
    private static final Path GENERATED = Path.of("target/commands.md");
    private static final Path DIFFERENCES = Path.of("../docs/reference/differences.md");

    /// A row of the table of missing commands that begins with their names: `| streams | `XADD XREAD` ...`.
    private static final Pattern MISSING = Pattern.compile("\\| [^|]+ \\| `([A-Z_ ]+)`.*");

    @Test
    void theCommittedPageIsWhatTheDeclarationsSay(@TempDir Path folder) throws Exception {
        String generated;
        try (var node = RunningNode.start(folder)) {
            generated = CommandManual.markdown(node.node().commands());
        }
        Files.writeString(GENERATED, generated);
        assertThat(Files.readString(COMMITTED))
                .as(
                        "docs/reference/commands.md; if the declarations are right: cp server/target/commands.md docs/reference/commands.md")
                .isEqualTo(generated);
    }

    @Test
    void commandsThatTheManualCallsMissingAreUnknown(@TempDir Path folder) throws Exception {
        List<String> missing = Files.readAllLines(DIFFERENCES).stream()
                .dropWhile(line -> !line.equals("## Missing"))
                .takeWhile(line -> !line.equals("## Different"))
                .map(MISSING::matcher)
                .filter(row -> row.matches())
                .flatMap(row -> List.of(row.group(1).split(" ")).stream())
                .toList();
        assertThat(missing).contains("PSYNC", "DEBUG");
        try (var node = RunningNode.start(folder)) {
            CommandTable commands = node.node().commands();
            assertThat(missing)
                    .allSatisfy(name -> assertThat(commands.find(name.getBytes(UTF_8)))
                            .as("%s: take it out of docs/reference/differences.md", name)
                            .isNull());
        }
    }
}
