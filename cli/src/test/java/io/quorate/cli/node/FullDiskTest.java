package io.quorate.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Privileged;
import io.quorate.cli.cluster.MountedDisk;
import io.quorate.server.client.RespClient;
import io.quorate.server.client.RespClient.Refused;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Fills a disk: first there is an alarm, then writes are refused while reads continue, then there is free space
/// again.
@Tag("slow")
class FullDiskTest {
    private static final int MEGABYTE = 1 << 20;
    private static final String VALUE = "v".repeat(10_000);
    /// More writes than any disk of these sizes can hold.
    private static final int WRITES_MAX = 20_000;
    /// Refusals use no disk space, so there are many more of them while the node frees some.
    private static final int REFUSALS_MAX = 1_000_000;

    @ParameterizedTest
    @ValueSource(ints = {32, 64})
    void fullDiskRefusesWritesServesReadsAndTakesWritesAgainWhenThereIsRoom(int megabytes) throws Exception {
        try (var disk = Privileged.open(() -> MountedDisk.memory(megabytes))) {
            Path ballast = disk.folder().resolve("ballast");
            Path data = disk.folder().resolve("data");
            var written = new TreeMap<String, String>();
            var options = SmallStore.options("disk.alarm-free-bytes=" + megabytes / 2 + "mb");
            try (var node = Launched.start(data, List.of(), options);
                    var client = new RespClient(node.port())) {
                assertThat(client.ask("SET", "first", VALUE)).isEqualTo("OK");
                Files.write(ballast, new byte[megabytes / 2 * MEGABYTE]);
                node.awaitLine(line -> line.contains("disk.low"));

                Refused refused = fill(client, written);
                assertThat(refused.message()).startsWith("MISCONF ");
                assertThat(client.ask("GET", "refused")).isNull();
                assertThat(client.ask("DEL", "first")).isEqualTo(1L);
                compare(client, written);

                Files.delete(ballast);
                writeAgain(client, written);
                node.kill();
            }
            try (var node = Launched.start(data, List.of(), options);
                    var client = new RespClient(node.port())) {
                compare(client, written);
            }
        }
    }

    private static Refused fill(RespClient client, TreeMap<String, String> written) throws Exception {
        for (int i = 0; i < WRITES_MAX; i++) {
            Object reply = client.ask("SET", "k" + i, i + VALUE);
            if (reply instanceof Refused refused) {
                assertThat(client.ask("GET", "k" + i))
                        .as("a refused write is not applied")
                        .isNull();
                return refused;
            }
            assertThat(reply).isEqualTo("OK");
            written.put("k" + i, i + VALUE);
        }
        throw new AssertionError("the disk does not fill up");
    }

    /// Repeats a write until it is accepted: the node checks the free space by itself, at times of its own.
    private static void writeAgain(RespClient client, TreeMap<String, String> written) throws Exception {
        for (int i = 0; i < REFUSALS_MAX; i++) {
            Object reply = client.ask("SET", "again", "there is room");
            if ("OK".equals(reply)) {
                written.put("again", "there is room");
                return;
            }
            assertThat(reply)
                    .isInstanceOfSatisfying(
                            Refused.class,
                            refused -> assertThat(refused.message()).startsWith("MISCONF "));
        }
        throw new AssertionError("writes are still refused");
    }

    private static void compare(RespClient client, TreeMap<String, String> written) throws Exception {
        for (var entry : written.entrySet()) {
            assertThat(client.ask("GET", entry.getKey())).isEqualTo(entry.getValue());
        }
    }
}
