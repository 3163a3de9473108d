package io.quorate.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/// A command that destroys or replaces data or files passes the guard. Tests have no terminal, as scripts have none.
class ConsentTest {
    /// The commands without the guard, by the reason. A word stands for all its subcommands, too.
    private static final Map<String, List<String>> UNGUARDED = Map.of(
            "only reads",
            List.of("status", "tables", "clocks", "config", "version", "plan", "scenario", "sim"),
            "writes only new files, or those that it has written before",
            List.of("start", "restore", "changes", "dev", "chaos", "bench", "batch fetch-spark"),
            "loses no replica",
            List.of("node add", "node maintenance"),
            "replaces only what an option names, such as --renew or --overwrite",
            List.of(
                    "certs",
                    "batch sql",
                    "batch word-count",
                    "batch join",
                    "batch page-rank",
                    "batch active-users",
                    "batch export",
                    "import"));

    @TempDir
    private Path folder;

    @Test
    void everyCommandIsGuardedOrHasAReason() {
        List<String> excused = UNGUARDED.values().stream().flatMap(List::stream).toList();
        List<String> unguarded = leaves(Main.commandLine())
                .filter(command -> command.getCommandSpec().findOption("--yes") == null)
                .map(command -> command.getCommandSpec().qualifiedName().substring("quorate ".length()))
                .toList();
        assertThat(unguarded).allMatch(name -> excused.stream().anyMatch(word -> covers(word, name)));
        assertThat(excused).allMatch(word -> unguarded.stream().anyMatch(name -> covers(word, name)));
    }

    private static boolean covers(String word, String name) {
        return (name + " ").startsWith(word + " ");
    }

    private static Stream<CommandLine> leaves(CommandLine command) {
        if (command.getSubcommands().isEmpty()) return Stream.of(command);
        return command.getSubcommands().values().stream().flatMap(ConsentTest::leaves);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "upgrade finish",
                "node remove n3",
                "node remove n3 --force",
                "node replace n3 n4",
                "node replace n3 n4 --force"
            })
    void aScriptChangesNoClusterWithoutYes(String command) {
        Run refused = Run.of(command + " --port 1");
        assertThat(refused.status()).isEqualTo(1);
        assertThat(refused.err()).contains("nothing was changed", "--yes");
        assertThat(Run.of(command + " --port 1 --yes").err())
                .contains("127.0.0.1:1")
                .doesNotContain("--yes");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "export --from redis://127.0.0.1:1 --to",
                "verify --address 127.0.0.1:1 --report",
                "batch doctor no-log --svg"
            })
    void aScriptReplacesNoFileWithoutYes(String command) throws IOException {
        Path file = Files.writeString(folder.resolve("precious.svg"), "precious");
        Run refused = Run.of(command, file.toString());
        assertThat(refused.status()).isEqualTo(1);
        assertThat(refused.err()).contains(file + " exists", "--yes");
        assertThat(file).hasContent("precious");
    }
}
