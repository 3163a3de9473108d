package io.quorate.server;

import static io.quorate.core.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.storage.HistoryFile;
import io.quorate.storage.Survivor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Nodes that start on a copy of their folder, over real connections.
@Tag("slow")
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OlderFolderTest {
    @TempDir
    private Path folder;

    private void copy(String from, String to) throws IOException {
        Path source = folder.resolve(from);
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList())
                Files.copy(
                        file, folder.resolve(to).resolve(source.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    private void move(String from, String to) throws IOException {
        Files.move(folder.resolve(from), folder.resolve(to));
    }

    private static String served(int port, String request) throws IOException {
        try (var client = new LineClient(port)) {
            return client.served(request);
        }
    }

    /// A write right after a change of leaders may be uncertain, and this one can be repeated.
    private static void write(int port) throws IOException {
        String reply = await().until(() -> served(port, "SET key value"), each -> !each.startsWith("-UNCERTAIN"));
        assertThat(reply).isEqualTo("+OK");
    }

    private static String firstReply(int port) throws IOException {
        try (var client = new LineClient(port)) {
            return client.ask("EXISTS key", 1);
        }
    }

    @Test
    void anOlderCopyWaitsForTheNodeThatKnowsAndIsRefusedAndTheNewestMayMove() throws Exception {
        try (var cluster = QuorateCluster.start(3, folder)) {
            cluster.stop(2);
            cluster.stop(1);
            copy("n2", "old");
            cluster.start(1);
            write(cluster.port(0));
            cluster.stop(0);
            cluster.stop(1);
            move("n2", "newest");
            move("old", "n2");

            cluster.begin(2);
            cluster.begin(1);
            assertThat(firstReply(cluster.port(1))).startsWith("-LOADING");
            cluster.start(0);
            cluster.awaitEnd(1);
            assertThat(served(cluster.port(0), "EXISTS key")).isEqualTo(":1");
            assertThatThrownBy(() -> cluster.start(1)).hasMessageContaining("with an empty folder");

            move("n2", "refused");
            copy("newest", "n2");
            cluster.start(1);
            cluster.stop(0);
            assertThat(served(cluster.port(1), "EXISTS key")).isEqualTo(":1");
        }
    }

    @Test
    void aNodeOfTheOldClusterEndsWhenItFindsTheRecoveredOne() throws Exception {
        try (var cluster = QuorateCluster.start(3, folder)) {
            write(cluster.port(0));
            for (int node = 0; node < 3; node++) cluster.stop(node);
            assertThat(Survivor.recover(folder.resolve("n1"), _ -> true)).isPresent();
            cluster.start(0);
            cluster.begin(1);
            cluster.awaitEnd(1);
            assertThatThrownBy(() -> cluster.start(1))
                    .hasMessageContaining("its cluster has ended")
                    .hasMessageContaining("keep it")
                    .hasMessageContaining("delete the file HISTORY");
            write(cluster.port(0));

            cluster.stop(0);
            Files.delete(folder.resolve("n2").resolve(HistoryFile.NAME));
            cluster.begin(2);
            cluster.start(1);
            assertThat(served(cluster.port(1), "EXISTS key")).isEqualTo(":1");
        }
    }

    @Test
    void aMajorityThatServesGoesOnBesideTheRecoveredNodeAlsoAfterARestart() throws Exception {
        try (var cluster = QuorateCluster.start(3, folder)) {
            cluster.stop(0);
            write(cluster.port(1));
            assertThat(Survivor.recover(folder.resolve("n1"), _ -> true)).isPresent();
            cluster.start(0);
            while (!hasMet(1)) assertThat(served(cluster.port(1), "EXISTS key")).isEqualTo(":1");
            while (!hasMet(2)) assertThat(served(cluster.port(2), "EXISTS key")).isEqualTo(":1");
            cluster.stop(1);
            cluster.start(1);
            assertThat(served(cluster.port(1), "EXISTS key")).isEqualTo(":1");
        }
    }

    private boolean hasMet(int node) {
        return Files.exists(folder.resolve("n" + (node + 1)).resolve("OUTLIVED"));
    }
}
