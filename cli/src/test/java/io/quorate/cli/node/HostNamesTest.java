package io.quorate.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.identity.FeatureLevel;
import io.quorate.server.config.Build;
import io.quorate.server.config.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Nodes and tools that know each other by names, from a hosts file. Nothing listens at the first address of a name.
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
@Tag("faults")
class HostNamesTest {
    private final int port = FreePorts.next();
    private final int adminPort = FreePorts.next();
    private final int directPort = FreePorts.next();
    private final int peerPort = FreePorts.next();

    @TempDir
    private Path folder;

    HostNamesTest() throws IOException {}

    @Test
    void aNodeIsFoundAtAnyAddressOfItsNameAndAtANewOne() throws Exception {
        name("127.0.35.2");
        try (var first = start("n1", "127.0.35.1")) {
            try (var second = start("n2", "127.0.35.2")) {
                second.awaitLine(line -> line.contains("node.caught-up"));
                for (int admin : List.of(adminPort, FreePorts.next())) assertStatus(admin);
            }
            first.awaitLine(line -> line.contains("peer.lost"));
            name("127.0.35.3");
            try (var moved = start("n2", "127.0.35.3")) {
                assertThat(moved.awaitLine(line -> line.contains("peer.connected") && line.contains("way=from")))
                        .contains("n1");
            }
        }
    }

    /// @param admin if nothing listens there, the port for clients is asked
    private void assertStatus(int admin) throws IOException {
        var status = run("status", "--host", "n2.test", "--port", "" + port, "--admin-port", "" + admin);
        assertThat(status.awaitEnd()).as(status::output).isZero();
        assertThat(status.output())
                .contains("program of n1: commit " + Build.commit() + ", feature level " + FeatureLevel.CURRENT);
    }

    private void name(String second) throws IOException {
        Files.writeString(
                folder.resolve("hosts"), "127.0.35.9 n1.test n2.test\n127.0.35.1 n1.test\n" + second + " n2.test\n");
    }

    private Launched start(String name, String host) throws IOException {
        return run(
                "start",
                "--name",
                name,
                "--host",
                host,
                "--join",
                "n1.test,n2.test",
                "--data",
                folder.resolve(name).toString(),
                "--port",
                "" + port,
                "--admin-port",
                "" + adminPort,
                "--direct-port",
                "" + directPort,
                "--peer-port",
                "" + peerPort);
    }

    private Launched run(String... words) throws IOException {
        return Launched.run(List.of("-Djdk.net.hosts.file=" + folder.resolve("hosts")), words);
    }
}
