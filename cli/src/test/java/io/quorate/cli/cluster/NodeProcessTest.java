package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NodeProcessTest {
    @Test
    void aNodeGetsNoJarOfTheToolsWhereverQuorateIsInstalled() {
        assertThat(NodeProcess.withoutTools("/opt/tools/lib/core.jar:/opt/tools/tools/sim.jar:/opt/tools/classes"))
                .isEqualTo("/opt/tools/lib/core.jar:/opt/tools/classes");
    }
}
