package io.quorate.cli.clients;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// ioredis, node-redis and redis-py, each with its defaults, except for the protocol version.
@Tag("slow")
@Isolated("beside other tests a node may stand still for so long that it is replaced")
class ScriptsTest {
    @RegisterExtension
    private static final SharedCluster CLUSTER = new SharedCluster();

    @BeforeAll
    static void install() throws IOException {
        Scripts.install();
    }

    @ParameterizedTest
    @CsvSource({"ioredis.mjs,2", "ioredis.mjs,3", "node-redis.mjs,2", "node-redis.mjs,3", "redis_py.py,2"})
    void thePlainPortIsOneServer(String script, String protocol) throws IOException {
        assertThat(said(script, "plain", protocol, CLUSTER.nodes().port(0))).isEqualTo("content\n");
    }

    @ParameterizedTest
    @CsvSource({"ioredis.mjs,2", "ioredis.mjs,3", "node-redis.mjs,2", "node-redis.mjs,3", "redis_py.py,2"})
    void theDirectPortsAreACluster(String script, String protocol) throws IOException {
        assertThat(said(script, "cluster", protocol, CLUSTER.nodes().directPort(0)))
                .isEqualTo("content\n");
    }

    private static String said(String script, String mode, String protocol, int port) throws IOException {
        return Scripts.output(script, List.of("check", mode, protocol, Integer.toString(port)));
    }
}
