package io.quorate.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.server.client.RespClient;
import io.quorate.storage.Restore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A backup has the libraries of functions.
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FunctionBackupTest {
    private static final String LIBRARY = """
        #!lua name=answers
        redis.register_function('answer', function() return 42 end)
        """;

    @TempDir
    private Path folder;

    private static @Nullable Object ask(int port, String... request) throws IOException {
        try (var client = new RespClient(port)) {
            return client.ask(request);
        }
    }

    private Path backUp(int port) throws IOException {
        Path backup = folder.resolve("backup");
        assertThat(ask(port, "BACKUP", backup.toString())).isEqualTo("OK");
        return backup;
    }

    @Test
    void aSingleNodeDoesNotStartWithoutItsFunctionsIfTheirFileIsDamaged() throws Exception {
        Path file = folder.resolve("data/FUNCTIONS");
        try (var node = RunningNode.start(folder.resolve("data"))) {
            ask(node.port(), "FUNCTION", "LOAD", LIBRARY);
        }
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
        assertThatThrownBy(() -> RunningNode.start(folder.resolve("data")).close())
                .hasMessageContaining("FUNCTIONS is damaged");
    }

    @Test
    void aRestoredNodeHasItsFunctions() throws Exception {
        Path restored = folder.resolve("restored");
        try (var node = RunningNode.start(folder.resolve("data"))) {
            ask(node.port(), "FUNCTION", "LOAD", LIBRARY);
            Restore.run(backUp(node.port()), restored);
        }
        try (var node = RunningNode.start(restored)) {
            assertThat(ask(node.port(), "FCALL", "answer", "0")).isEqualTo(42L);
        }
    }

    @Test
    void aBackupHasNoFileOfFunctionsOnceTheyAreFlushed() throws Exception {
        try (var node = RunningNode.start(folder.resolve("data"))) {
            ask(node.port(), "FUNCTION", "LOAD", LIBRARY);
            ask(node.port(), "FUNCTION", "FLUSH");
            assertThat(Files.readString(backUp(node.port()).resolve("BACKUP"))).doesNotContain("\nfunctions ");
        }
    }

    /// A folder in the way of the new file stands for a full disk.
    @Test
    void aNodeThatCannotWriteTheFunctionsGoesOnAndWritesThemLater() throws Exception {
        try (var cluster = QuorateCluster.start(3, folder)) {
            Path obstacle = Files.createDirectory(folder.resolve("n2/FUNCTIONS.next"));
            assertThat(ask(cluster.port(0), "FUNCTION", "LOAD", LIBRARY)).isEqualTo("answers");
            try (var client = new LineClient(cluster.port(1))) {
                client.askUntil("FCALL answer 0", 1, ":42");
                assertThat(client.ask("BACKUP " + folder.resolve("none"), 1)).contains("functions cannot be written");
            }
            assertThat(ask(cluster.port(1), "FUNCTION", "LOAD", "REPLACE", LIBRARY))
                    .as("the log has the change")
                    .isEqualTo("answers");
            Files.delete(obstacle);
            assertThat(backUp(cluster.port(1)).resolve("FUNCTIONS")).exists();
        }
    }

    @Test
    void aSingleNodeThatCannotWriteTheFunctionsSaysSo() throws Exception {
        try (var node = RunningNode.start(folder.resolve("data"))) {
            Files.createDirectory(folder.resolve("data/FUNCTIONS.next"));
            assertThat(ask(node.port(), "FUNCTION", "LOAD", LIBRARY))
                    .asString()
                    .contains("UNCERTAIN the functions are changed");
        }
    }

    /// The node that makes the backup was down while the library was loaded.
    @Test
    void everyNodeOfARestoredClusterHasTheFunctions() throws Exception {
        Path restored = Files.createDirectory(folder.resolve("restored"));
        try (var cluster = QuorateCluster.start(3, folder.resolve("first"))) {
            cluster.stop(2);
            ask(cluster.port(0), "FUNCTION", "LOAD", LIBRARY);
            cluster.start(2);
            Restore.run(backUp(cluster.port(2)), restored.resolve("n1"));
        }
        assertThat(restored.resolve("n1/FUNCTIONS")).exists();
        try (var cluster = QuorateCluster.start(3, restored)) {
            for (int node = 0; node < 3; node++) {
                try (var client = new LineClient(cluster.port(node))) {
                    client.askUntil("FCALL answer 0", 1, ":42");
                }
            }
        }
    }
}
