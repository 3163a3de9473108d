package io.quorate.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.config.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Sends the requests by which StackExchange.Redis 2 finds out what a server is. The last answer counts there: a list
/// for `SENTINEL MASTERS` means a Sentinel, `redis_mode` means what it says, and a text for `CLUSTER NODES` a cluster.
@Timeout(60)
class SentinelPortTest {
    private static final String PROBE = "SENTINEL MASTERS\r\nINFO replication\r\nINFO server";

    private static String ask(int port, String requests) throws IOException {
        return RunningNode.talk(port, requests + "\r\nQUIT\r\n");
    }

    private static void isSentinelOf(int sentinel, int plain) throws IOException {
        assertThat(ask(sentinel, "HELLO 3\r\n" + PROBE + "\r\nPING"))
                .contains("mode\r\n$8\r\nsentinel\r\n", "mymaster", "redis_mode:sentinel", "+PONG");
        assertThat(ask(sentinel, "ROLE")).startsWith("*2\r\n$8\r\nsentinel\r\n*1\r\n$8\r\nmymaster");
        assertThat(ask(sentinel, "SUBSCRIBE +switch-master")).contains("+switch-master\r\n:1");
        assertThat(ask(sentinel, "SENTINEL GET-MASTER-ADDR-BY-NAME any")).contains("\r\n" + plain + "\r\n");
        assertThat(ask(sentinel, "SENTINEL REPLICAS any\r\nSENTINEL SENTINELS any"))
                .startsWith("*0\r\n*0\r\n");
        assertThat(ask(plain, "CONFIG GET databases\r\n" + PROBE + "\r\nCLUSTER NODES\r\nROLE"))
                .contains("redis_mode:standalone", "cluster support disabled", "*3\r\n$6\r\nmaster");
    }

    @Test
    void aNodeOfAClusterIsASentinelOnOnePortAndOneServerOnAnother(@TempDir Path folder) throws Exception {
        int sentinel = FreePorts.next();
        try (var cluster = QuorateCluster.start(1, folder, _ -> List.of("sentinel-port=" + sentinel))) {
            isSentinelOf(sentinel, cluster.port(0));
            assertThat(ask(cluster.port(0), "CLUSTER NODES")).contains("myself");
            assertThat(ask(cluster.directPort(0), PROBE + "\r\nCLUSTER NODES")).contains("myself");
        }
    }

    @Test
    void aSingleNodeNamesItsPlainPort(@TempDir Path folder) throws Exception {
        int sentinel = FreePorts.next();
        try (var node = RunningNode.start(folder, "sentinel-port=" + sentinel)) {
            isSentinelOf(sentinel, node.port());
        }
    }
}
