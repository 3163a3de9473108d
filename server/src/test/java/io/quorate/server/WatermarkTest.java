package io.quorate.server;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `WATERMARK` on real nodes.
@Tag("slow")
class WatermarkTest {
    private static final Pattern REPLY = Pattern.compile(
            "\\*6\r\n\\$9\r\nwatermark\r\n\\$24\r\n(\\S+)\r\n\\$7\r\ntime-ms\r\n:(\\d+)\r\n\\$9\r\nwaits-for\r\n(.*)\\+OK\r\n",
            Pattern.DOTALL);

    @TempDir
    private Path folder;

    private record Mark(long millis, String waitsFor) {
        boolean isMoving() {
            return waitsFor.equals("*0\r\n");
        }
    }

    private static String ask(int port, String request) throws IOException {
        return RunningNode.talk(port, request + "\r\nQUIT\r\n");
    }

    private static Mark watermark(int port, String table) throws IOException {
        Matcher reply = REPLY.matcher(ask(port, "WATERMARK " + table));
        if (!reply.matches()) return new Mark(0, "no time");
        long millis = Long.parseLong(reply.group(2));
        assertThat(Instant.parse(reply.group(1)).toEpochMilli()).isEqualTo(millis);
        return new Mark(millis, reply.group(3));
    }

    /// Asks until the watermark has passed the present time.
    private static long awaitNow(int port, String table) throws IOException {
        long now = System.currentTimeMillis();
        return await().until(() -> watermark(port, table), mark -> {
                    assertThat(mark.millis()).isLessThanOrEqualTo(System.currentTimeMillis());
                    return mark.millis() >= now && mark.isMoving();
                })
                .millis();
    }

    @Test
    void aSingleNodeClosesThePresentTimeAndRefusesWhatIsNoTable() throws Exception {
        try (var node = RunningNode.start(folder)) {
            assertThat(awaitNow(node.port(), "default")).isPositive();
            assertThat(ask(node.port(), "WATERMARK nothing")).startsWith("-ERR there is no table 'nothing'");
            assertThat(ask(node.port(), "CLOSEDAT default 0 9999999999999")).startsWith("-ERR unknown command");
            assertThat(ask(node.port(), "EVAL \"return redis.call('closeat','default')\" 0"))
                    .startsWith("-ERR");
            assertThat(ask(node.port(), "DBSIZE")).startsWith(":0");
        }
    }

    @Test
    void aSilentNodeStopsATableWithoutLeadersAndTwoStopOneWithLeaders() throws Exception {
        try (var cluster = QuorateCluster.start(3, folder)) {
            assertThat(ask(cluster.port(0), "TABLE CREATE loose replication=quorum"))
                    .startsWith("+OK");
            long loose = awaitNow(cluster.port(0), "loose");
            awaitNow(cluster.directPort(1), "default");

            cluster.stop(2);
            Mark frozen = watermark(cluster.port(0), "loose");
            assertThat(frozen.millis()).isBetween(loose, System.currentTimeMillis());
            assertThat(frozen.waitsFor()).contains("partitions 0, 1, ", "): n3: ");
            assertThat(watermark(cluster.port(0), "loose").millis()).isEqualTo(frozen.millis());
            long led = awaitNow(cluster.port(1), "default");

            cluster.stop(1);
            Mark still = watermark(cluster.port(0), "default");
            assertThat(still.millis()).isEqualTo(led);
            assertThat(still.waitsFor()).contains("partitions ", "(on n1, n2, n3): ");
        }
    }
}
