package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.QuorateCluster;
import io.quorate.server.StartException;
import io.quorate.server.client.RespClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A cluster with the settings of a new one, whose keys are gathered and split by hand.
@Tag("slow")
@Timeout(180)
class GatherTest {
    private static QuorateCluster cluster;

    @BeforeAll
    static void start(@TempDir Path folder) throws StartException {
        cluster = QuorateCluster.start(3, folder, _ -> List.of("initial-partitions=0", "gather=auto"));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static String ask(int port, String line) throws IOException {
        try (var client = new RespClient(port)) {
            return String.valueOf(client.ask(line.split(" ", -1)));
        }
    }

    private static String ask(String line) throws IOException {
        return ask(cluster.port(0), line);
    }

    @Test
    void gatheredKeysAreFoundInEveryWay() throws Exception {
        assertThat(ask("TABLE EXPLAIN default"))
                .contains("Whole: one partition has all slots", "No split has paid yet");
        for (int node = 0; node < cluster.size(); node++)
            assertThat(ask("CLUSTER SLOTS")).contains(", " + cluster.directPort(node) + ", ");
        List<String> keys = IntStream.range(0, 300)
                .mapToObj(i -> List.of("q:%d", "{q:%d}lock", "k%d").get(i % 3).formatted(i))
                .toList();
        assertThat(ask("MSET " + String.join(" v ", keys) + " v")).isEqualTo("OK");
        try (var client = QuorateClient.connect("127.0.0.1:" + cluster.port(0))) {
            ReadPlan early = client.plan(Selection.keys("*"), 4);
            assertThat(ask("GATHER ADD default q:")).isEqualTo("OK");
            assertThat(ask("TABLE SPLIT default k")).isEqualTo("OK");
            assertThat(ask("GATHER LIST")).isEqualTo("[[table, default, prefix, q:, origin, manual, state, gathered]]");
            assertThat(ask("TABLE EXPLAIN default"))
                    .contains("Spread: TABLE SPLIT", "begin with 'q:' lie in one common");
            assertThat(ask("TABLE PARTITIONS default")).containsPattern("last-slot, -1, .* keys, 200,");
            for (ReadPlan plan :
                    List.of(early, client.plan(Selection.keys("*"), 4), client.planSnapshot(Selection.keys("*"), 4)))
                assertThat(PartitionsTest.read(client, plan)).containsExactlyInAnyOrderElementsOf(keys);
        }
        long count = 0;
        for (int node = 0; node < cluster.size(); node++) {
            count += Long.parseLong(ask(cluster.directPort(node), "DBSIZE"));
            assertThat(ask(cluster.directPort(node), "GET q:3")).isEqualTo("v");
        }
        assertThat(count).isEqualTo(keys.size());
        assertThat(ask("GATHER REMOVE default q:")).isEqualTo("OK");
        assertThat(ask("TABLE PARTITIONS default")).doesNotContain("last-slot, -1");
        assertThat(ask("EXISTS " + String.join(" ", keys))).isEqualTo("300");
    }

    @Test
    void aWrongPrefixIsRefusedWithItsCause() throws IOException {
        assertThat(ask("TABLE CREATE one partition=one")).isEqualTo("OK");
        assertThat(ask("GATHER ADD one one:")).contains("partition=hash");
        assertThat(ask("GATHER ADD default one:a")).contains("lies in other partitions");
        assertThat(ask("GATHER ADD nothing a")).contains("no table");
        assertThat(ask("GATHER ADD default a ")).contains("empty prefix");
        assertThat(ask("GATHER ADD default {a}")).contains("without braces");
        assertThat(ask("GATHER ADD default a*")).contains("without the star");
        assertThat(ask("GATHER ADD default " + "a".repeat(129))).contains("at most 128 bytes");
        assertThat(ask("GATHER ADD default" + " a".repeat(257))).contains("at most 256");
        assertThat(ask("GATHER REMOVE default a")).contains("GATHER LIST");
        assertThat(ask("TABLE DROP one")).isEqualTo("OK");
    }

    @Test
    void theModeIsALiveSetting() throws IOException {
        assertThat(ask("CONFIG GET gather")).isEqualTo("[gather, auto]");
        assertThat(ask("CONFIG SET gather manual timeout 0")).contains("must be set alone");
        assertThat(ask("CONFIG SET gather manual")).isEqualTo("OK");
        assertThat(ask("CONFIG GET gather")).isEqualTo("[gather, manual]");
    }
}
