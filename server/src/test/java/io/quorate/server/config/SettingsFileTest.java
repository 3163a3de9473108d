package io.quorate.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsFileTest {
    @TempDir
    private Path folder;

    private Configuration read(byte[] bytes) throws IOException {
        Path file = Files.write(folder.resolve("node.conf"), bytes);
        return Sources.file(Configuration.defaults(), file);
    }

    private Configuration read(String text) throws IOException {
        return read(text.getBytes(StandardCharsets.UTF_8));
    }

    private String password(String line) throws IOException {
        return read(line).get(Keys.REQUIREPASS);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "requirepass = 00123 | 00123",
                "requirepass = 1.50 | 1.50",
                "requirepass = 1e3 | 1e3",
                "requirepass = 007 agents | 007 agents",
                "requirepass = TRUE | TRUE",
                "requirepass = true | true",
                "requirepass = \"abc#def\" | abc#def",
                "requirepass = \"a//b\" | a//b",
                "requirepass = \"null\" | null",
                "requirepass = secret # for the shop | secret",
                "requirepass: secret | secret",
                "{ requirepass = \"secret\" } | secret",
                "port = 7001, requirepass = \"abc #def\" | abc #def",
                "requirepass = \"a\\\\temp\" | a\\temp",
                "requirepass = \"\"\"a\"b\"\"\" | a\"b",
                "requirepass = it's | it's"
            })
    void aPasswordIsWhatIsWritten(String line, String password) throws IOException {
        assertThat(password(line)).isEqualTo(password);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "requirepass = abc#def",
                "requirepass = abc//xyz",
                "requirepass = abc #xyz",
                "requirepass = 'abc'",
                "requirepass = \u201Cabc\u201D",
                "requirepass = null",
                "requirepass = abc,xyz",
                "requirepass = abc$xyz",
                "requirepass = abc+xyz",
                "requirepass = abc\\xyz",
                "requirepass = [abc",
                "requirepass =\nabc#xyz",
                "requirepass\n= abc #xyz",
                "{ requirepass = abc #xyz\n}",
                "port = 7001, requirepass = abc #xyz",
                "requirepass = \"abc\\txyz\"",
                "requirepass = \"abc\\nxyz\"",
                "requirepass abc"
            })
    void aPasswordThatWouldBeReadOtherwiseIsRefusedAndNotRepeated(String line) {
        assertThatThrownBy(() -> password(line))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("\"")
                .message()
                .doesNotContain("abc", "xyz");
    }

    @Test
    void aLineAsInRedisConfGetsAHint() {
        assertThatThrownBy(() -> read("# my node\nport 6379\n"))
                .hasMessageEndingWith("node.conf, line 2 has the syntax of redis.conf: write port = 6379");
        assertThatThrownBy(() -> read("data = /srv/a#b\n")).hasMessageContaining("has '#', which starts a comment");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM"})
    void anyUnicodeFileIsRead(String charset) throws IOException {
        String text = "# gr\u00F6\u00DFer\nrequirepass = \"gr\u00FCn\"\nport = 7001\n";
        for (String ends : new String[] {"\n", "\r\n", "\r"}) {
            Configuration read = read(text.replace("\n", ends).getBytes(Charset.forName(charset)));
            assertThat(read.get(Keys.REQUIREPASS)).isEqualTo("gr\u00FCn");
            assertThat(read.get(Keys.PORT)).isEqualTo(7001);
        }
        assertThat(read("\uFEFFport = 7001").get(Keys.PORT)).isEqualTo(7001);
    }

    @Test
    void anotherEncodingIsNamedWhereItMatters() throws IOException {
        Charset windows = Charset.forName("windows-1252");
        assertThat(read("port = 7001 # f\u00FCr alle".getBytes(windows)).get(Keys.PORT))
                .isEqualTo(7001);
        assertThatThrownBy(() -> read("port = 7001\nrequirepass = \"gr\u00FCn\"".getBytes(windows)))
                .hasMessageEndingWith("line 2 is not UTF-8: save the file as UTF-8");
        assertThatThrownBy(() -> read("data = \"\"\"a\ngr\u00FCn\"\"\"".getBytes(windows)))
                .hasMessageContaining("line 2 is not UTF-8");
        assertThatThrownBy(() -> read("port = 7001".getBytes(Charset.forName("UTF-16LE"))))
                .hasMessageEndingWith("(contains zero bytes; must be a text file in UTF-8)");
    }

    @Test
    void includedFilesAreReadByTheSameRules() throws IOException {
        Files.writeString(folder.resolve("secret.conf"), "requirepass = 00123");
        assertThat(password("include \"secret.conf\"")).isEqualTo("00123");
        assertThat(password("include file(\"secret.conf\")")).isEqualTo("00123");
        assertThatThrownBy(() -> read("include \"none.conf\""))
                .hasMessageContaining("none.conf (must be a readable file");
        assertThatThrownBy(() -> read("include \"node.conf\"")).hasMessageContaining("includes itself");
        assertThatThrownBy(() -> read("include url(\"http://localhost/x\")")).hasMessageContaining("must be a file");
    }

    @Test
    void aFolderIsNoFile() {
        assertThatThrownBy(() -> Sources.file(Configuration.defaults(), folder))
                .hasMessage("config: " + folder + " (is a folder; must be a file)");
    }

    @Test
    void aListIsJoined() throws IOException {
        assertThat(read("join = [10.0.0.1, \"10.0.0.2:7\"]").get(Keys.JOIN)).isEqualTo("10.0.0.1,10.0.0.2:7");
    }

    @Test
    void aQuotedValueMayNameASecretKey() throws IOException {
        assertThat(password("data = \"/run/cluster-secret\"\nrequirepass = p")).isEqualTo("p");
    }
}
