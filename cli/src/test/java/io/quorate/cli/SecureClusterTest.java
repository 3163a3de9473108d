package io.quorate.cli;

import static io.quorate.core.Waiting.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.node.Launched;
import io.quorate.server.QuorateCluster;
import io.quorate.server.StartException;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Plays the five commands of docs/operate/security.md in a temporary folder and on free ports, then uses the
/// tools.
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
class SecureClusterTest {
    private static final Path MANUAL = Path.of("../docs/operate/security.md");
    private static final String TLS = " --cacert certs/ca.crt --cert certs/client.crt --key certs/client.key";
    private static final String ADMIN = " --user admin --password-file certs/admin.password";
    /// The errors of a cluster whose leaders are still taking over.
    private static final String PASSING = "(TRYAGAIN|CLUSTERDOWN|NOQUORUM|LOADING|UNCERTAIN) .*";
    /// Below the ports that the system hands out, and away from those of `dev`.
    private static final int FIRST_BASE = 11_001;

    private final List<Launched> nodes = new ArrayList<>();
    private Path folder = Path.of("");
    private int base;
    private String lastCommand = "";

    @BeforeAll
    @Timeout(180)
    void startAsTheManualSays(@TempDir Path temporary) throws IOException {
        folder = temporary;
        base = IntStream.iterate(FIRST_BASE, port -> port + 10)
                .filter(SecureClusterTest::isFreeBase)
                .findFirst()
                .orElseThrow();
        List<String> commands = Files.readAllLines(MANUAL).stream()
                .dropWhile(line -> !line.startsWith("    "))
                .takeWhile(line -> line.startsWith("    "))
                .map(String::strip)
                .toList();
        assertThat(commands).hasSize(5).startsWith("./quorate certs");
        String printed = quorate("certs --dir certs/").out();
        for (String start : commands.subList(1, 4)) {
            assertThat(printed.replace(folder + "/", "")).contains(start.substring("./".length()));
            nodes.add(Launched.run(
                    List.of(), words(start.replace("./quorate ", "").replace(" &", ""))));
        }
        for (Launched node : nodes) node.port();
        lastCommand = commands.getLast();
        assertThat(answer(lastCommand.replace("set greeting hello", "dbsize"))).isEqualTo("0");
    }

    @AfterAll
    void stop() {
        nodes.forEach(Launched::close);
    }

    private static boolean isFreeBase(int base) {
        return IntStream.of(0, 1_000, 2_000, 10_000)
                .flatMap(distance -> IntStream.range(base + distance, base + distance + 3))
                .allMatch(port -> {
                    try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                        return true;
                    } catch (IOException _) {
                        return false;
                    }
                });
    }

    /// A line of the manual with this test's ports.
    private String moved(String line) {
        String moved = line;
        for (int node = 0; node < 3; node++) {
            moved = moved.replaceAll("\\b" + (17_001 + node) + "\\b", Integer.toString(base + 10_000 + node))
                    .replaceAll("\\b" + (7_001 + node) + "\\b", Integer.toString(base + node));
        }
        return moved;
    }

    private String[] words(String line) {
        String[] words = moved(line).split(" ", -1);
        for (int i = 0; i < words.length; i++) {
            if (words[i].matches("(certs|data)/.*"))
                words[i] = folder.resolve(words[i]).toString();
        }
        return words;
    }

    private Run quorate(String line) {
        return Run.of(words(line));
    }

    /// The first output of redis-cli that does not ask to try again: leaders may still be taking over.
    private String answer(String line) throws IOException {
        return await().until(() -> shell(line), said -> !said.matches(PASSING));
    }

    private String shell(String line) throws IOException {
        Process process = new ProcessBuilder("sh", "-c", moved(line))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    }

    @Test
    void theApplicationWritesButDoesNotAdministrate() throws IOException {
        assertThat(answer(lastCommand)).isEqualTo("OK");
        String client = lastCommand.substring(0, lastCommand.indexOf(" set "));
        assertThat(answer(client.replace("7001", "7003") + " get greeting")).isEqualTo("hello");
        assertThat(answer(client + " flushall")).startsWith("NOPERM");
    }

    @Test
    void theToolsLogInOverTls() {
        String access = " --port 7002 --tls" + TLS + ADMIN;
        assertThat(quorate("status" + access).out()).contains("n1", "n2", "n3", moved("127.0.0.1:7003 (TLS)"));
        assertThat(quorate("status --admin-port " + (base + 2_001) + access).out())
                .contains("as n2 knows it");
        assertThat(quorate("tables" + access).out()).contains("default");
        assertThat(quorate("clocks" + access).status()).isZero();
        assertThat(quorate("node add n9" + access).err()).contains("n9");
    }

    @Test
    void aToolSaysInOneLineWhyItDoesNotGetIn() {
        assertThat(quorate("status --port 7001 --tls" + TLS).err())
                .contains("NOAUTH", "--user")
                .hasLineCount(1);
        assertThat(quorate("tables --port 7001 --tls" + ADMIN).err())
                .contains("foreign authority")
                .hasLineCount(1);
        assertThat(quorate("status --port 7001 --user admin --password wrong").err())
                .contains((base + 2_000) + ": ")
                .hasLineCount(1);
        assertThat(quorate("tables --port 7001").err()).contains("TLS only").hasLineCount(1);
        assertThat(quorate("tables --port 7001 --user admin --password-file certs/app.password" + TLS)
                        .err())
                .contains("WRONGPASS")
                .hasLineCount(1);
        assertThat(quorate("tables --password-file certs/none").err()).contains("--password-file", "does not exist");
    }

    @Test
    void keysAreImportedIntoTheCluster() throws IOException, StartException {
        Path password = Files.writeString(folder.resolve("old.password"), "pässword\r\n");
        try (var old = QuorateCluster.start(
                        1, folder.resolve("old"), _ -> List.of("partition=one", "requirepass-file=" + password));
                var client = new RespClient(old.port(0))) {
            client.call("AUTH", new String("pässword".getBytes(UTF_8), ISO_8859_1));
            Object reply = await().until(
                            () -> client.ask("SET", "imported", "value"),
                            each -> !(each instanceof RespClient.Refused(String why) && why.matches(PASSING)));
            assertThat(reply).isEqualTo("OK");
            Run copied = quorate("import --from 127.0.0.1:" + old.port(0) + " --from-password-file " + password
                    + " --to rediss://127.0.0.1:7001 --state data/state" + TLS + ADMIN);
            assertThat(copied.status()).as("%s", copied).isZero();
        }
        assertThat(answer(lastCommand.replace("set greeting hello", "get imported")))
                .isEqualTo("value");
    }
}
