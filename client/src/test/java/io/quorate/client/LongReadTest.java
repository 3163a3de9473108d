package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `LATENESS`, which may take longer than the client's time-out while its node is alive.
@Tag("slow")
@NullMarked
@ExtendWith(Nodes.Shared.class)
@Timeout(180)
class LongReadTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /// So many checks of a node take longer than the time-out.
    private static final int CHECKS = 4;

    private final Nodes nodes;

    LongReadTest(Nodes nodes) {
        this.nodes = nodes;
    }

    @Test
    void aReadOutlastsTheTimeOutAndALateFailure() {
        nodes.client.tables().createIfMissing("large").orThrow();

        var checks = new Semaphore(0);
        var isFirst = new AtomicBoolean(true);
        try (var proxy = new Proxy(nodes.cluster.port(0), sent -> {
                    if (sent.contains("PING")) checks.release();
                    if (!sent.contains("LATENESS")) return Proxy.PASS;
                    checks.drainPermits();
                    checks.acquireUninterruptibly(CHECKS);
                    return isFirst.getAndSet(false) ? Proxy.CUT : Proxy.PASS;
                });
                var client = connect(proxy)) {
            assertThat(outcomeOfLateness(client)).startsWith("answered");
        }
    }

    @ParameterizedTest
    @CsvSource({"gone, cannot connect", "silent, cannot connect", "leaderless, CLUSTERDOWN no leader"})
    @SuppressWarnings("try") // the proxy is closed early
    void aDeadClusterEndsTheReadWithTheCause(String death, String cause) {
        var isDead = new AtomicBoolean();
        try (var proxy = new Proxy(nodes.cluster.port(0), sent -> {
                    if (!sent.contains("LATENESS") && !isDead.get()) return Proxy.PASS;
                    if (death.equals("leaderless")) return new Proxy.Fate.Answer("-" + cause + "\r\n");
                    isDead.set(true);
                    return Proxy.MUTE;
                });
                var client = connect(proxy)) {
            if (death.equals("gone")) proxy.close();
            assertThat(outcomeOfLateness(client)).startsWith(cause);
        }
    }

    private static String outcomeOfLateness(QuorateClient client) {
        try {
            var _ = client.lateness("large", "at");
            return "answered";
        } catch (QuorateException failed) {
            return String.valueOf(failed.getMessage());
        }
    }

    private static QuorateClient connect(Proxy proxy) {
        return Nodes.connect(
                ClientSettings.of(proxy.address()).withTimeout(TIMEOUT).withSession(false));
    }
}
