package io.quorate.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.client.RespClient;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A token of `ONCE` whose key has changed its table, when a single node's data are divided.
@Tag("slow")
class AdoptedTokenTest {
    @Test
    void aRetryIsNotAppliedAgain(@TempDir Path folder) throws Exception {
        try (var node = RunningNode.start(folder);
                var client = new RespClient(node.port())) {
            assertThat(client.call("ONCE", "k", "INCR", "ba:n")).isEqualTo(1L);
            client.call("TABLE", "CREATE", "ba", "partition=range", "ADOPT");
        }
        try (var node = RunningNode.start(folder, "shards=2", "initial-partitions=2")) {
            node.node().awaitServing();
            try (var client = new LineClient(node.port())) {
                assertThat(client.served("ONCE k INCR ba:n")).isEqualTo(":1");
            }
        }
    }
}
