package io.quorate.server.guard;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import io.quorate.server.AdminAnswers;
import io.quorate.server.RunningNode;
import io.quorate.server.StartException;
import io.quorate.server.authority.Authority;
import io.quorate.server.authority.Issued;
import io.quorate.server.authority.Subject;
import io.quorate.server.config.FreePorts;
import io.quorate.server.config.Key;
import io.quorate.server.config.Keys;
import io.quorate.server.config.Manual;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The traces that clients leave: the audit log has their deeds, and nothing has their secrets.
class TracesTest {
    private static final String MARK = "s3cr3t";

    /// `#` stands for the secret.
    private static final List<String> USES = List.of(
            "AUTH #",
            "AUTH default #",
            "AUTH #wrong",
            "AUTH # default",
            "AUTH default # #",
            "HELLO 2 AUTH default #",
            "HELLO 2 AUTH # #",
            "HELLO 2 AUTH #",
            "HELLO AUTH default #",
            "AUHT #",
            "\"AUTH #\"",
            "AT eventual AUTH #",
            "WITHRECEIPT HELLO 2 AUTH default #",
            "MIGRATE h 1 k 0 1 AUTH #",
            "MIGRATE h 1 k 0 1 AUTH2 u #",
            "AT eventual MIGRATE h 1 k 0 1 AUTH #",
            "COMMAND GETKEYS AUTH #",
            "ACL SETUSER app on >#",
            "ACL SETUSER app <#other",
            "ACL SETUSER app >#2 nonsense",
            "ACL SETUSER app \"(+get >#)\"",
            "ACL SETUSER app (+get >#",
            "ACL SETUSER app !#",
            "ACL DRYRUN app AUTH #",
            "ACL DRYRUN default MIGRATE h 1 k 0 1 AUTH #",
            "CONFIG SET requirepass #",
            "CONFIG SET requirepass # #2 #3",
            "CONFIG SET requirepass # maxclients none",
            "CONFIG SET masterauth #",
            "MULTI",
            "AUTH #",
            "HELLO 2 AUTH default #",
            "CONFIG SET requirepass #",
            "ACL SETUSER app >#",
            "EXEC",
            "SET k v",
            "SAVE");

    private static String lines(List<String> requests) {
        return String.join("\r\n", requests).replace("#", MARK) + "\r\n";
    }

    private static String http(int port, String path, String login) throws IOException {
        String header = "Authorization: Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
        return AdminAnswers.of(port, "GET " + path + " HTTP/1.1\r\n" + header + "\r\n\r\n");
    }

    @Test
    void aSecretThatWasUsedEverywhereAppearsNowhere(@TempDir Path folder) throws Exception {
        Issued own = Authority.create("test").issue(Subject.node("n1", "127.0.0.1"));
        Issued.Written files = own.write(folder, "n1");
        Path data = folder.resolve("data");
        int admin = FreePorts.next();
        var logged = new ByteArrayOutputStream();
        var log = new StreamHandler(logged, new SimpleFormatter());
        Logger.getLogger("").addHandler(log);
        Map<String, String> traces = new TreeMap<>();
        try (var node = RunningNode.start(
                        data,
                        "requirepass=" + MARK,
                        "tls-port=0",
                        "tls-auth-clients=no",
                        "tls-cert-file=" + files.certificate(),
                        "tls-key-file=" + files.key(),
                        "admin-port=" + admin,
                        "audit-log=" + data.resolve("audit.log"),
                        "limits.login-delay=0",
                        "slowlog-log-slower-than=0");
                var monitor = new Wire(node.port(), 1)) {
            assertThat(List.of(monitor.ask("AUTH " + MARK), monitor.ask("MONITOR")))
                    .containsOnly("+OK");
            List<String> uses = new ArrayList<>(USES);
            for (Key<?> key : Keys.all()) if (key.isSecret()) uses.add("CONFIG SET " + key.name() + " #");
            uses.add("QUIT");
            traces.put("replies", node.talk(lines(uses)));
            traces.put("wrong login", http(admin, "/metrics?" + MARK, MARK + ":" + MARK));
            traces.put("metrics", http(admin, "/metrics", "default:" + MARK));
            for (String question : List.of(
                    "INFO everything",
                    "CONFIG GET *",
                    "SLOWLOG GET 128",
                    "CLIENT LIST",
                    "ACL LIST",
                    "LATENCY DOCTOR")) {
                traces.put(question, node.talk(lines(List.of("AUTH #", question, "QUIT"))));
            }
            monitor.send("QUIT\r\n");
            traces.put("MONITOR", String.join("\n", monitor.rest()));
        } finally {
            log.flush();
            Logger.getLogger("").removeHandler(log);
        }
        traces.put("log", logged.toString(UTF_8));
        traces.put("quorate config", Manual.file());
        try (Stream<Path> all = Files.walk(data)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                traces.put(data.relativize(file).toString(), new String(Files.readAllBytes(file), ISO_8859_1));
            }
        }

        String keyLine = own.keyPem().lines().toList().get(1);
        traces.forEach((place, text) -> assertThat(
                        text.lines().filter(line -> line.contains(MARK) || line.contains(keyLine)))
                .as(place)
                .isEmpty());
        for (String place : List.of("replies", "MONITOR", "SLOWLOG GET 128", "CONFIG GET *", "audit.log")) {
            assertThat(traces.get(place)).as(place).contains("(redacted)");
        }
        assertThat(traces.get("log")).contains("client.wrong-password");
        assertThat(traces.get("metrics"))
                .contains("quorate_failed_logins_total", "quorate_audit_dropped_lines_total 0");
    }

    @Test
    void aToolThatWritesTheMaskBackLeavesThePassword(@TempDir Path folder) throws Exception {
        try (var node = RunningNode.start(folder, "requirepass=right")) {
            assertThat(node.talk("AUTH right\r\nCONFIG SET requirepass (redacted)\r\nAUTH right\r\nQUIT\r\n"))
                    .isEqualTo("+OK\r\n".repeat(4));
            assertThat(node.talk(
                            "AUTH right\r\nCONFIG SET requirepass ''\r\nCONFIG SET requirepass (redacted)\r\nQUIT\r\n"))
                    .contains("must be the secret itself");
        }
    }

    @Test
    void theAuditLogSaysWhoDidWhatFromWhere(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("audit.log");
        int admin = FreePorts.next();
        try (var node = RunningNode.start(
                folder.resolve("data"), "requirepass=right", "audit-log=" + file, "admin-port=" + admin)) {
            node.talk(lines(List.of(
                    "GET k",
                    "GET k",
                    "AUTH wrong",
                    "AUTH nobody wrong",
                    "AUTH right",
                    "SET k v",
                    "ACL SETUSER app on >p ~app:* +get",
                    "MULTI",
                    "FLUSHDB",
                    "DISCARD",
                    "MULTI",
                    "FLUSHALL",
                    "EXEC",
                    "AUTH app p",
                    "GET \"a\\n\\\"b\"",
                    "CONFIG SET timeout 1",
                    "QUIT")));
            assertThat(http(admin, "/metrics", "app:p")).startsWith("HTTP/1.1 403 ");
            node.talk(lines(List.of("AUTH right", "ACL SETUSER app +acl", "AUTH app p", "ACL DELUSER app", "QUIT")));
        }

        List<Config> lines = read(file);
        assertThat(lines).allSatisfy(line -> {
            assertThat(line.getString("time")).matches("\\d{4}-\\d\\d-\\d\\dT[\\d:.]{12}Z");
            assertThat(line.getString("address")).startsWith("127.0.0.1:");
        });
        assertThat(lines.stream().map(TracesTest::told))
                .containsExactly(
                        "refused client no-login get",
                        "login-failed default client",
                        "login-failed client",
                        "login default client",
                        "command default client acl|setuser [app, on, (redacted), ~app:*, +get]",
                        "command default client flushall []",
                        "login app client",
                        "refused app client key a \"b",
                        "refused app client command config|set",
                        "login app admin",
                        "refused app admin command /metrics",
                        "login default client",
                        "command default client acl|setuser [app, +acl]",
                        "login app client",
                        "command app client acl|deluser [app]");
    }

    @Test
    void aCommandThatAScriptIsRefusedIsAudited(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("audit.log");
        try (var node = RunningNode.start(folder.resolve("data"), "audit-log=" + file)) {
            node.talk(String.join(
                    "\r\n",
                    "FUNCTION LOAD \"#!lua name=l\\nredis.register_function('f', function() redis.call('get', 'c') end)\"",
                    "ACL SETUSER app on nopass ~app:* +@all -del",
                    "AUTH app any",
                    "EVAL \"redis.call('set', 'app:1', 1) redis.call('del', 'app:1')\" 0",
                    "EVAL \"redis.pcall('get', 'a') return 1\" 0",
                    "EVAL_RO \"redis.call('get', 'b')\" 0",
                    "FCALL f 0",
                    "MULTI",
                    "EVAL \"redis.call('publish', 'news', 1)\" 0",
                    "EXEC",
                    "QUIT\r\n"));
        }
        assertThat(read(file).stream().map(TracesTest::told).filter(line -> line.startsWith("refused")))
                .containsExactly(
                        "refused app client command del",
                        "refused app client key a",
                        "refused app client key b",
                        "refused app client key c",
                        "refused app client channel news");
    }

    private static List<Config> read(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .map(line -> ConfigFactory.parseString(
                        line, ConfigParseOptions.defaults().setSyntax(ConfigSyntax.JSON)))
                .toList();
    }

    private static String told(Config line) {
        return String.join(
                " ",
                Stream.of("event", "user", "via", "reason", "object", "command", "arguments")
                        .filter(line::hasPath)
                        .map(field -> line.getAnyRef(field).toString())
                        .toList());
    }

    @Test
    void anAuditLogThatCannotBeWrittenStopsTheStart(@TempDir Path folder) {
        assertThatThrownBy(() -> RunningNode.start(folder, "audit-log=" + folder.resolve("none/audit.log")))
                .isInstanceOf(StartException.class)
                .hasMessageContainingAll("audit-log: ", "cannot be written");
    }
}
