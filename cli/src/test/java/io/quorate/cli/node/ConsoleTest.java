package io.quorate.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.clients.Packages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The console: its types, its style, and its pages in Chromium. The scripts are in `src/test/console`, and leave their
/// screenshots in `target/console`.
class ConsoleTest {
    private static final String SCRIPTS = "console";

    @BeforeAll
    static void install() throws IOException {
        Packages.install(SCRIPTS);
        Path copies = Files.createDirectories(Packages.installed(SCRIPTS).resolve("page"));
        Path page = Path.of(System.getProperty("quorate.root"), "server/src/main/resources/io/quorate/server/console");
        try (Stream<Path> old = Files.list(copies);
                Stream<Path> files = Files.list(page)) {
            for (Path file : old.toList()) Files.delete(file);
            for (Path file : files.toList()) Files.copy(file, copies.resolve(file.getFileName()));
        }
        Files.writeString(copies.resolve("uplot.d.ts"), "export { default } from 'uplot';\n");
    }

    @Test
    @Tag("slow")
    void theScriptsPassTheTypeCheckAndTheLint() throws IOException {
        assertThat(Packages.run(SCRIPTS, "node_modules/.bin/tsc")).isBlank();
        assertThat(Packages.run(SCRIPTS, "node_modules/.bin/eslint", "--max-warnings=0", "."))
                .isBlank();
    }

    @Test
    @Tag("release")
    void thePagesShowARealClusterAndItsFaults(@TempDir Path folder) throws IOException {
        try (var dev = Launched.run(List.of(), "dev", "--chaos", "--partition=hash", "--data", folder.toString())) {
            String address = dev.awaitLine(line -> line.startsWith("Console: ")).split(" +", -1)[1];
            String port = dev.awaitLine(line -> line.startsWith("n1 ")).split(" +", -1)[1];

            assertThat(Packages.run(SCRIPTS, "node", "--test-reporter=tap", "pages.js", address, port))
                    .contains("# fail 0", "# skipped 0");

            dev.terminate();
            assertThat(dev.awaitEnd()).as(dev::output).isZero();
        }
    }
}
