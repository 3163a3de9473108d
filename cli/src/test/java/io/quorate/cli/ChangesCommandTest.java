package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.Node;
import io.quorate.server.client.RespClient;
import io.quorate.server.config.Configuration;
import io.quorate.server.config.Sources;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `quorate changes` against a single node.
@NullMarked
class ChangesCommandTest {
    @TempDir
    Path folder;

    private Node node;

    @BeforeEach
    void start() throws Exception {
        Configuration configuration = Configuration.defaults();
        for (String setting : List.of("data=" + folder.resolve("data"), "port=0", "admin-port=-1"))
            configuration = Sources.set(configuration, setting);
        node = Node.start(configuration);
        write("TABLE CREATE t changes=1h");
    }

    @AfterEach
    void stop() {
        node.stop();
        assertThat(node.awaitEnd()).isZero();
    }

    private void write(String... lines) throws IOException {
        try (var client = new RespClient(node.port())) {
            for (String line : lines) client.call(line.split(" ", -1));
        }
    }

    private Run run(String table) {
        return Run.of(
                "changes",
                table,
                "--port",
                Integer.toString(node.port()),
                "--no-wait",
                "--cursor-file",
                folder.resolve("cursor").toString());
    }

    private List<String> lines() {
        Run run = run("t");
        assertThat(run.status()).as(run.err()).isZero();
        return run.out()
                .lines()
                .map(line -> line.replaceFirst("\"stamp\":\"\\d+-\\d+\",", ""))
                .toList();
    }

    @Test
    void aSecondRunGoesOnBehindTheFirst() throws IOException {
        write("HSET t:1 a \"1\"", "ZADD t:2 1.5 a inf b");
        assertThat(lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("\"key\":\"t:1\"", "\"value\":{\"a\":\"\\\"1\\\"\"}"),
                        line -> assertThat(line).contains("\"value\":{\"a\":1.5,\"b\":\"inf\"}"));
        assertThat(lines()).isEmpty();

        Path cursor = folder.resolve("cursor");
        Files.writeString(cursor, Files.readString(cursor).strip() + "\r\n", StandardCharsets.UTF_16);
        write("SET t:3 \u00ff");
        assertThat(lines()).singleElement().asString().contains("\"value\":{\"base64\":\"/w==\"}");

        write("HPEXPIREAT t:1 9000000000000 FIELDS 1 a");
        assertThat(lines()).singleElement().asString().contains("\"field-deadlines\":{\"a\":9000000000000}");
    }

    @Test
    void theCursorDoesNotPassLinesThatWereNotWritten() throws Exception {
        for (int i = 0; i < 3; i++) write("SET t:" + i + " v");
        String[] words = {
            "changes",
            "t",
            "--port",
            Integer.toString(node.port()),
            "--no-wait",
            "--cursor-file",
            folder.resolve("cursor").toString()
        };

        assertOutputFails(process(words).redirectOutput(new File("/dev/full")).start());
        Process piped = process(words).start();
        piped.getInputStream().close();
        assertOutputFails(piped);

        assertThat(lines()).hasSize(3);
    }

    @Test
    void anyOtherCommandNoticesAFailedWriteToo() throws Exception {
        assertOutputFails(
                process("version").redirectOutput(new File("/dev/full")).start());
    }

    @Test
    void aNodeThatIsStoppedByASignalNoticesItsFailedLog() throws Exception {
        Process started = process(
                        "start",
                        "--port",
                        "0",
                        "--set=admin-port=-1",
                        "--data",
                        folder.resolve("other").toString())
                .start();
        try {
            var log = started.inputReader(StandardCharsets.UTF_8);
            String ready = log.lines()
                    .filter(line -> line.contains("node.ready"))
                    .findFirst()
                    .orElseThrow();
            log.close();
            try (var client = new RespClient(Integer.parseInt(ready.replaceFirst(".* port=(\\d+).*", "$1")))) {
                assertThat(client.ask("SET", "k", "v")).isEqualTo("OK");
            }
            started.toHandle().destroy();
            assertOutputFails(started);
        } finally {
            started.destroyForcibly();
        }
    }

    private static ProcessBuilder process(String... words) {
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        command.addAll(List.of(words));
        return new ProcessBuilder(command);
    }

    private static void assertOutputFails(Process process) throws InterruptedException {
        assertThat(process.getErrorStream()).asString(StandardCharsets.UTF_8).contains("cannot write the output");
        assertThat(process.waitFor()).isOne();
    }

    @Test
    void itsFirstRequestIsRepeatedDuringAFailover() throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var _ = Thread.ofPlatform().daemon().start(() -> refuse(server, "TRYAGAIN no leader", "ERR the second"));

            Run run = Run.of("changes", "t", "--port", Integer.toString(server.getLocalPort()));

            assertThat(run.err()).contains("the second");
        }
    }

    /// Answers each connection by the next error.
    private static void refuse(ServerSocket server, String... errors) {
        for (String error : errors) {
            try (Socket socket = server.accept()) {
                socket.getOutputStream().write(("-" + error + "\r\n").getBytes(StandardCharsets.US_ASCII));
                var _ = socket.getInputStream().readAllBytes();
            } catch (IOException ended) {
                return;
            }
        }
    }

    @Test
    void aFailureNamesItsCauseAndKeepsTheFile() throws IOException {
        assertThat(run("default").err()).contains("changes=");
        assertThat(lines()).isEmpty();
        write("TABLE ALTER t changes=off", "TABLE ALTER t changes=1h");
        assertThat(run("t").err()).contains("CURSORLOST");

        Files.writeString(folder.resolve("cursor"), "my notes");
        Run run = run("t");
        assertThat(run.status()).isNotZero();
        assertThat(run.err()).contains("has no cursor");
        assertThat(folder.resolve("cursor")).hasContent("my notes");
    }
}
