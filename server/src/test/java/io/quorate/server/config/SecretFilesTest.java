package io.quorate.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretFilesTest {
    @TempDir
    private Path folder;

    private static Configuration from(Path file) {
        return Sources.set(Configuration.defaults(), "requirepass-file=" + file);
    }

    private Path secret(String text) throws IOException {
        return Files.writeString(folder.resolve("secret"), text);
    }

    @Test
    void aByteOrderMarkAndTheEndOfTheLineAreNotPartOfTheSecret() throws IOException {
        for (String charset : List.of("UTF-8", "UTF-16", "x-UTF-16LE-BOM")) {
            for (String form : List.of("@", "@\n", "@\r\n", "\uFEFF@\r\n\r\n")) {
                byte[] bytes = form.replace("@", " p\u00e4ss #word ").getBytes(Charset.forName(charset));
                Path file = Files.write(folder.resolve("secret"), bytes);
                assertThat(from(file).checked().get(Keys.REQUIREPASS)).isEqualTo(" p\u00e4ss #word ");
            }
        }
    }

    @Test
    void aFileWithoutOneSecretIsRefusedWithoutItsContent() throws IOException {
        Path file = secret("\n");
        String named = "requirepass-file: " + file;
        assertThatThrownBy(() -> from(file)).hasMessage(named + " (is empty; must contain the secret)");
        secret("one\ntwo\n");
        assertThatThrownBy(() -> from(file)).hasMessage(named + " (has several lines; must contain only the secret)");
        for (String charset : List.of("windows-1252", "UTF-16LE")) {
            Files.writeString(file, "p\u00e4ss", Charset.forName(charset));
            assertThatThrownBy(() -> from(file))
                    .hasMessage(named + " (is not UTF-8; must be a text file, saved as UTF-8)");
        }
        secret("x".repeat(20_000));
        assertThatThrownBy(() -> from(file)).hasMessage(named + " (must be at most 16384 bytes)");
        Files.delete(file);
        assertThatThrownBy(() -> from(file)).hasMessage(named + " (does not exist; must be a readable file)");
        assertThatThrownBy(() -> from(folder)).hasMessageEndingWith("(must be a regular file)");
    }

    @Test
    void bothFormsAtOnceAreRefused() throws IOException {
        Configuration both = Sources.set(from(secret("one")), "requirepass=two");
        assertThatThrownBy(both::checked)
                .hasMessageEndingWith("(requirepass is set, too; must be only one of the two)");
    }

    @Test
    void aRewriteWritesTheFormInUseAndNeverTheContentOfTheFile() throws IOException {
        Path settings = Files.writeString(folder.resolve("node.conf"), "requirepass = \"old\"\n");
        Path file = secret("marked");
        Configuration filed =
                Sources.file(Configuration.defaults(), settings).replacing(UserKeys.REQUIREPASS_FILE, file.toString());
        filed.rewrite(List.of(Keys.REQUIREPASS));
        assertThat(settings).content().doesNotContain("marked", "old");
        assertThat(Sources.file(Configuration.defaults(), settings).checked().get(Keys.REQUIREPASS))
                .isEqualTo("marked");

        filed.replacing(Keys.REQUIREPASS, "new").rewrite(List.of(UserKeys.REQUIREPASS_FILE));
        assertThat(Sources.file(Configuration.defaults(), settings).checked().get(Keys.REQUIREPASS))
                .isEqualTo("new");
    }
}
