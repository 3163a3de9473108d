package io.quorate.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class HostAddressesTest {
    private static final InetAddress A = InetAddress.ofLiteral("127.0.0.2");
    private static final InetAddress B = InetAddress.ofLiteral("127.0.0.3");

    private final HostAddresses host = new HostAddresses();

    @Test
    void eachAddressGetsItsTurnInWhateverOrderTheyAreResolved() {
        assertThat(host.choose(List.of(A, B))).isEqualTo(A);
        host.failed(false);
        assertThat(host.choose(List.of(B, A))).isEqualTo(B);
        assertThat(host.choose(List.of(A, B))).as("until it fails").isEqualTo(B);
        host.failed(false);
        assertThat(host.hasUntried()).isFalse();
        assertThat(host.choose(List.of(A, B))).isEqualTo(A);
    }

    @Test
    void aNodeHasEndedOnlyIfAllItsAddressesRefuse() {
        host.choose(List.of(A, B));
        host.failed(true);
        assertThat(host.areAllRefused()).isFalse();
        host.choose(List.of(A, B));
        host.failed(true);
        assertThat(host.areAllRefused()).isTrue();
        host.choose(List.of(A, B));
        host.failed(false);
        assertThat(host.areAllRefused()).isFalse();
    }
}
