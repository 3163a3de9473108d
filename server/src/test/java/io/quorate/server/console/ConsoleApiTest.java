package io.quorate.server.console;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import io.quorate.server.AdminAnswers;
import io.quorate.server.RunningNode;
import io.quorate.server.client.RespClient;
import io.quorate.server.config.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The console of a single node, over HTTP.
class ConsoleApiTest {
    @TempDir
    private Path folder;

    private int port;

    private RunningNode start(String... more) throws Exception {
        port = FreePorts.next();
        return RunningNode.start(
                folder,
                Stream.concat(Stream.of("admin-port=" + port), Stream.of(more)).toArray(String[]::new));
    }

    /// @param login `user:password`; empty for none
    private String get(String path, String login) throws IOException {
        String header = login.isEmpty()
                ? ""
                : "Authorization: Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8))
                        + "\r\n";
        return AdminAnswers.of(port, "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n" + header + "\r\n");
    }

    /// The first answer for which the node was not too slow.
    private Config api(String path, String login) throws IOException {
        String response =
                await().until(() -> get("/api/v1/" + path, login), each -> !each.contains("have not answered yet"));
        assertThat(response).startsWith("HTTP/1.1 200 ");
        return ConfigFactory.parseString(
                response.substring(response.indexOf("\r\n\r\n")),
                ConfigParseOptions.defaults().setSyntax(ConfigSyntax.JSON));
    }

    @Test
    void everyFileThatThePageNamesIsServedUnderAStrictPolicy() throws Exception {
        try (var _ = start()) {
            var wanted = new ArrayDeque<>(List.of("/"));
            Set<String> seen = new HashSet<>(wanted);
            while (!wanted.isEmpty()) {
                String response = get(wanted.remove(), "");
                assertThat(response)
                        .startsWith("HTTP/1.1 200 ")
                        .contains("Content-Security-Policy: default-src 'none'")
                        .doesNotContain("unsafe-");
                Pattern.compile("(?:=\"console/|from '\\./)([a-z.]+)")
                        .matcher(response)
                        .results()
                        .map(found -> "/console/" + found.group(1))
                        .filter(seen::add)
                        .forEach(wanted::add);
            }
            assertThat(seen).contains("/console/uplot.js", "/console/uplot.css", "/console/lab.js");
            for (String path : List.of(
                    "/console/../ConsoleApi.class",
                    "/console/%2e%2e/x.js",
                    "/console/none.js",
                    "/api/v1/tables/none",
                    "/api/v1/",
                    "/api/v1/lab")) assertThat(get(path, "")).as(path).startsWith("HTTP/1.1 404 ");
        }
    }

    @Test
    @Tag("slow")
    void fullTablesSizesEvictionsAndPastAlarmsAreShown() throws Exception {
        try (var node = start("disk.alarm-free-bytes=0", "durability=buffered");
                var client = new RespClient(node.port())) {
            client.call("TABLE", "CREATE", "quota", "max-bytes=20kb", "evict=none");
            client.call("TABLE", "CREATE", "cache", "max-bytes=20kb", "evict=lru");
            client.call("TABLE", "CREATE", "plain");
            for (int i = 0; i < 50; i++)
                for (String table : List.of("quota:", "cache:", "plain:"))
                    client.ask("SET", table + i, "v".repeat(1_000));
            await().until(() -> !api("overview", "").getString("status").equals("healthy"));
            await().until(() -> api("tables/plain", "").getLong("use.bytes") >= 45_000);
            assertThat(api("tables/cache", "").getLong("use.evicted-keys")).isPositive();
            Config report =
                    api("overview", "").getConfigList("nodes").getFirst().getConfig("report");
            assertThat(report.getLong("errors.OOM")).isPositive();
            assertThat(report.getLong("cpu-ms")).isPositive();
            assertThat(get("/metrics", ""))
                    .contains(
                            "quorate_table_full{table=\"quota\"} 1",
                            "quorate_table_full{table=\"cache\"} 0",
                            "quorate_gc_pause_seconds_total")
                    .containsPattern("quorate_request_duration_seconds_count [1-9]");
            client.call("FLUSHALL");
            await().until(() -> api("overview", "").getString("status").equals("healthy"));
            assertThat(api("overview", "").getConfigList("events"))
                    .extracting(event -> event.getString("what"))
                    .contains("table quota is full, and refuses new data");
        }
    }

    @Test
    void aSingleNodeShowsItsAlarmsTablesLocksAndSlowRequests() throws Exception {
        try (var node = start("slowlog-log-slower-than=0", "disk.alarm-free-bytes=0");
                var client = new RespClient(node.port())) {
            client.call("TABLE", "CREATE", "t", "durability=buffered");
            client.call("SET", "t:a", "1");
            client.call("LOCK", "<b>\u00ff\"", "600000");

            Config overview = api("overview", "");
            assertThat(overview.getString("status")).isEqualTo("healthy");
            assertThat(overview.getConfigList("nodes").getFirst().getLong("report.disk-free-bytes"))
                    .isPositive();
            assertThat(api("tables", "").getConfigList("tables"))
                    .extracting(table -> table.getString("name"))
                    .containsExactly("default", "t");
            Config table = api("tables/t", "");
            assertThat(table.getStringList("explanation"))
                    .anyMatch(line -> line.contains("the last second of acknowledged writes may be lost"));
            assertThat(table.getLong("watermark.value.time-ms")).isPositive();
            assertThat(api("tables/t/partitions", "").getConfigList("partitions.value"))
                    .hasSize(1);
            assertThat(api("tables/t/losses", "").getList("losses.value.writes"))
                    .isEmpty();
            Config activity = api("activity", "");
            assertThat(activity.getConfigList("locks.value").getFirst().getString("name"))
                    .isEqualTo("<b>\\xff\"");
            while (activity.getList("slow-requests.value").isEmpty()) activity = api("activity", "");
            assertThat(activity.getConfigList("slow-requests.value"))
                    .extracting(slow -> slow.getString("request"))
                    .contains("SET t:a 1");

            client.call("CONFIG", "SET", "disk.alarm-free-bytes", "1024gb");
            while (overview.getString("status").equals("healthy")) overview = api("overview", "");
            assertThat(overview.getConfigList("findings").getFirst().getString("advice"))
                    .startsWith("Free some space");
        }
    }

    @Test
    void aUserSeesWhatItsCommandsWouldTellIt() throws Exception {
        try (var node = start("admin-trusts-loopback=no");
                var client = new RespClient(node.port())) {
            client.call("TABLE", "CREATE", "own");
            client.call("TABLE", "CREATE", "other");
            client.call("LOCK", "other:secret", "600000");
            client.call("ACL", "SETUSER", "app", "on", ">p", "~own:*", "+@read", "+ping");
            client.call("ACL", "SETUSER", "root", "on", ">p", "~*", "+@all");
            assertThat(api("activity", "root:p").toString()).contains("other:secret");

            assertThat(get("/", "")).startsWith("HTTP/1.1 401 ");
            assertThat(get("/", "app:p")).startsWith("HTTP/1.1 200 ");
            for (String path : List.of(
                    "overview", "history", "tables/other", "tables/other/partitions", "tables/other/losses", "lab"))
                assertThat(get("/api/v1/" + path, "app:p")).as(path).startsWith("HTTP/1.1 403 ");
            Config own = api("tables/own/partitions", "app:p");
            assertThat(own.hasPath("hot-keys.value")).isTrue();
            assertThat(own.getString("moves.error")).isEqualTo("user app lacks the right to TABLE MOVES");
            Config activity = api("activity", "app:p");
            for (String part : List.of("locks", "transactions", "slow-requests"))
                assertThat(activity.hasPath(part + ".value")).as(part).isFalse();
            assertThat(client.call("ACL", "LOG")).isEqualTo(List.of());
        }
    }
}
