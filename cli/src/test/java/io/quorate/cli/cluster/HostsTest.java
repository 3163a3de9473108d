package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Privileged;
import java.net.InetAddress;
import java.net.NetworkInterface;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("faults")
@Isolated("a process has one set of hosts at a time")
class HostsTest {
    @Test
    void newHostsCanFollowClosedOnesAtOnce() throws Exception {
        for (int round = 0; round < 20; round++) {
            InetAddress own;
            try (var hosts = Privileged.open(() -> Hosts.open(0))) {
                own = InetAddress.ofLiteral(hosts.ownAddress());
                assertThat(NetworkInterface.getByInetAddress(own)).isNotNull();
            }
            assertThat(NetworkInterface.getByInetAddress(own)).isNull();
        }
    }
}
