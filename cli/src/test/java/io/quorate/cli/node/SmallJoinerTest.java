package io.quorate.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.client.RespClient;
import io.quorate.server.config.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node joins or forms a cluster that has more shards than its heap has room for.
@Tag("faults")
class SmallJoinerTest {
    @TempDir
    private Path folder;

    @Test
    void itIsRefusedAndJoinsWithMoreHeap() throws IOException {
        int peerPort = FreePorts.next();
        String[] joining = start("n2", FreePorts.next(), "--join", "127.0.0.1:" + peerPort);
        try (var first = Launched.run(List.of(), start("n1", peerPort, "--set", "shards=5"))) {
            first.port();
            try (var small = Launched.run(List.of("-Xmx128m"), joining)) {
                assertThat(small.awaitEnd()).as(small::output).isNotZero();
                assertThat(small.output()).contains("the cluster has 5 shards", "QUORATE_MEMORY");
            }
            try (var larger = Launched.run(List.of(), joining);
                    var client = new RespClient(larger.port())) {
                assertThat(client.text("INFO", "quorate")).contains("\nshards:5");
            }
        }
    }

    @Test
    void aFounderIsRefusedAndFormsTheClusterWithMoreHeap() throws IOException {
        int firstPort = FreePorts.next();
        int secondPort = FreePorts.next();
        String both = "127.0.0.1:" + firstPort + ",127.0.0.1:" + secondPort;
        String[] founding = start("n2", secondPort, "--join", both);
        try (var first = Launched.run(List.of(), start("n1", firstPort, "--join", both, "--set", "shards=5"))) {
            try (var small = Launched.run(List.of("-Xmx128m"), founding)) {
                assertThat(small.awaitEnd()).as(small::output).isNotZero();
                assertThat(small.output()).contains("the cluster has 5 shards", "QUORATE_MEMORY");
            }
            try (var larger = Launched.run(List.of(), founding);
                    var client = new RespClient(larger.port())) {
                assertThat(client.text("INFO", "quorate")).as(first::output).contains("\nshards:5");
            }
        }
    }

    private String[] start(String name, int peerPort, String... more) throws IOException {
        List<String> words = new ArrayList<>(List.of("start", "--name", name, "--admin-port", "-1"));
        words.addAll(List.of("--data", folder.resolve(name).toString(), "--peer-port", "" + peerPort));
        words.addAll(List.of("--port", "" + FreePorts.next(), "--direct-port", "" + FreePorts.next()));
        words.addAll(List.of(more));
        return words.toArray(String[]::new);
    }
}
