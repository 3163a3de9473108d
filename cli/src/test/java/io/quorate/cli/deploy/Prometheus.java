package io.quorate.cli.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import io.quorate.server.config.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A real Prometheus with the files of `deploy/monitoring`. It scrapes four times a second, and no alert waits.
final class Prometheus implements AutoCloseable {
    static final Path FILES = Release.ROOT.resolve("deploy/monitoring");

    private static final int ANSWER_MILLIS = 30_000;

    private final int port = FreePorts.next();
    private final Path log;
    private final Process process;

    /// @param folder has the files `metrics.password` and `ca.crt`
    /// @param targets addresses of admin ports with HTTPS
    /// @param serverName a name in their certificates
    Prometheus(Path folder, List<String> targets, String serverName) throws IOException {
        Files.writeString(
                folder.resolve("prometheus.yml"),
                Files.readString(FILES.resolve("prometheus.yml"))
                        .replace("15s", "250ms")
                        .replaceFirst("targets: .*", "targets: [\"" + String.join("\", \"", targets) + "\"]")
                        .replaceAll("#(scheme|tls_config)", "$1")
                        .replace("ca.crt", "ca.crt, server_name: " + serverName));
        Files.writeString(
                folder.resolve("alerts.yml"),
                Files.readString(FILES.resolve("alerts.yml")).replaceAll("(?m)^( +for: )\\d+[smh]$", "$10s"));
        log = folder.resolve("log");
        process = Program.of("prometheus", "--config.file=prometheus.yml", "--web.listen-address=127.0.0.1:" + port)
                .in(folder)
                .start(log);
    }

    static Config json(String text) {
        return ConfigFactory.parseString(text, ConfigParseOptions.defaults().setSyntax(ConfigSyntax.JSON));
    }

    /// The present values of a query, without NaN.
    List<Double> values(String query) throws IOException {
        return get("query?query=" + URLEncoder.encode(query, UTF_8)).getConfigList("data.result").stream()
                .map(series -> series.getStringList("value").getLast())
                .filter(value -> !value.equals("NaN"))
                .map(value -> Double.valueOf(value.replace("Inf", "Infinity")))
                .toList();
    }

    /// All rules, each with its `name`, `query`, `health` and `alerts`.
    List<Config> rules() throws IOException {
        List<Config> rules = new ArrayList<>();
        for (Config group : get("rules").getConfigList("data.groups")) rules.addAll(group.getConfigList("rules"));
        return rules;
    }

    /// The alerts that fire, each with its `labels` and `annotations`.
    List<Config> firing() throws IOException {
        return List.copyOf(get("alerts").getConfigList("data.alerts").stream()
                .filter(alert -> alert.getString("state").equals("firing"))
                .toList());
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }

    private Config get(String path) throws IOException {
        if (!process.isAlive()) throw new IllegalStateException("Prometheus has ended:\n" + Files.readString(log));
        var connection = (HttpURLConnection) URI.create("http://127.0.0.1:" + port + "/api/v1/" + path)
                .toURL()
                .openConnection(Proxy.NO_PROXY);
        connection.setReadTimeout(ANSWER_MILLIS);
        int status = connection.getResponseCode();
        try (InputStream body = status == 200 ? connection.getInputStream() : connection.getErrorStream()) {
            String text = new String(body.readAllBytes(), UTF_8);
            assertThat(status).as("%s: %s", path, text).isEqualTo(200);
            return json(text);
        }
    }
}
