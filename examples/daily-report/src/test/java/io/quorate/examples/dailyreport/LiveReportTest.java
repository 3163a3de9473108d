package io.quorate.examples.dailyreport;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.ChangeQuery;
import io.quorate.client.QuorateClient;
import io.quorate.client.Request;
import io.quorate.server.QuorateCluster;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.spark.sql.streaming.Trigger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The live report against a cluster of three nodes.
class LiveReportTest {
    private static final int KILLED = 128 + 9;
    private static final int ORDERS = 60;

    @TempDir
    Path folder;

    private final SplittableRandom random = new SplittableRandom(1);

    @Test
    @Timeout(300)
    void itsTotalsEqualTheNightlyOnesAfterItsDriverAndANodeHaveEnded() throws Exception {
        try (var cluster = QuorateCluster.start(3, folder.resolve("nodes"))) {
            String address = IntStream.range(0, 3)
                    .mapToObj(node -> "127.0.0.1:" + cluster.port(node))
                    .collect(Collectors.joining(","));
            try (var client = QuorateClient.connect(address)) {
                client.tables().create("orders", "changes=1h").orThrow();
                change(client);
                String checkpoint = folder.resolve("checkpoint").toString();
                client.tables()
                        .create(LiveReport.TABLE, "partition=one", "changes=1h")
                        .orThrow();
                Process driver = driver("--live", checkpoint, address);
                try (var written = client.changes(ChangeQuery.of(LiveReport.TABLE))) {
                    while (written.poll(Duration.ofSeconds(1)).events().isEmpty()) {
                        assertThat(driver.isAlive())
                                .as(Files.readString(folder.resolve("driver.log")))
                                .isTrue();
                        change(client);
                    }
                } finally {
                    driver.destroyForcibly();
                }
                assertThat(driver.waitFor()).isEqualTo(KILLED);
                cluster.stop(0);
                change(client);

                new LiveReport(Main.session(), address)
                        .start(client, checkpoint, Trigger.AvailableNow())
                        .awaitTermination();
                Main.run(new String[] {address, "2026-03-05T00:00Z"}, _ -> {});
                assertThat(report(client, LiveReport.TABLE)).isNotEmpty().isEqualTo(report(client, "report"));
            }
        }
    }

    private Process driver(String... arguments) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("driver.log").toFile())
                .start();
    }

    /// Places, corrects and cancels some orders.
    private void change(QuorateClient client) {
        for (int i = 0; i < ORDERS / 3; i++) {
            String key = "orders:" + random.nextInt(ORDERS);
            Request request = random.nextInt(4) == 0
                    ? Request.of("DEL", key)
                    : Request.of(
                            "HSET",
                            key,
                            "time",
                            "2026-03-0" + random.nextInt(1, 3) + "T09:00:00Z",
                            "product",
                            "p" + random.nextInt(3),
                            "total",
                            random.nextInt(100) + ".25");
            client.repeat(() -> client.write(request)).orThrow();
        }
    }

    private static List<String> report(QuorateClient client, String table) {
        return client.read("KEYS", table + ":*").texts().stream()
                .map(key -> client.read("HMGET", key, "day", "product", "orders", "total")
                        .toString())
                .sorted()
                .toList();
    }
}
