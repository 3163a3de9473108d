package io.quorate.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FreePortsTest {
    /// The lowest port that Linux gives out for port 0.
    private static final int EPHEMERAL_MIN = 32_768;

    @Test
    void aPortThatIsStillClosedIsGivenToNobodyElse() throws IOException {
        List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < 500; i++) ports.add(FreePorts.next());

        assertThat(ports).doesNotHaveDuplicates().allMatch(port -> port < EPHEMERAL_MIN);
    }
}
