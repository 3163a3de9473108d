package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.deploy.Await;
import io.quorate.server.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class NodeLauncherTest {
    @Test
    void aNodeGetsNoJarOfTheToolsWhereverQuorateIsInstalled() {
        assertThat(NodeLauncher.withoutTools("/opt/tools/lib/core.jar:/opt/tools/tools/sim.jar:/opt/tools/classes"))
                .isEqualTo("/opt/tools/lib/core.jar:/opt/tools/classes");
    }

    /// A node whose input ends has only ten seconds to stop. A shell that ignores SIGTERM stands in for a slow node.
    @Test
    @EnabledOnOs(OS.LINUX)
    void sigtermLeavesTheInputOfANodeOpen(@TempDir Path folder) throws IOException, InterruptedException {
        Path log = folder.resolve("log");
        List<String> shell = List.of("sh", "-c", "trap '' TERM; echo ready; read -r line; echo \"read $line\"");
        ChildProcess node = ChildProcess.start("n1", NodeLauncher.node(shell, List.of(), "", List.of()), log);
        try {
            Await.until(() -> assertThat(log).hasContent("ready"));
            node.terminate();

            Files.writeString(Path.of("/proc/" + node.pid() + "/fd/0"), "more\n");

            Await.until(() -> assertThat(node.isAlive()).isFalse());
            assertThat(log).hasContent("ready\nread more");
        } finally {
            node.kill();
        }
    }
}
