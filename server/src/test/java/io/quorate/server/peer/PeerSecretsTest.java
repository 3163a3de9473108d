package io.quorate.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The mixes of secrets through which a cluster passes when it changes its secret node by node.
@Timeout(30)
class PeerSecretsTest {
    /// @param written `current`, `current+former`, or `current?` if nodes without a secret are accepted
    private static PeerNode open(int node, String written) throws IOException {
        String[] parts = (written.replace("?", "") + "+").split("\\+", -1);
        return PeerNode.node(node)
                .secrets(new PeerSecrets(parts[0], parts[1], written.endsWith("?")))
                .open();
    }

    @ParameterizedTest
    @CsvSource({"old, new+old", "new+old, new+old", "new+old, new", "'', new?", "new?, new?", "new?, new"})
    void nodesOneStepApartReachEachOther(String first, String second) throws IOException {
        try (PeerNode one = open(1, first);
                PeerNode other = open(2, second)) {
            one.knows(other).awaitLinks(other);
            one.send(other, "frame");
            other.awaitReceived(received -> !received.isEmpty());
            assertThat(other.received()).containsExactly("n1:frame");
        }
    }

    @ParameterizedTest
    @CsvSource({"old, new", "other, new+old", "a+b, c+d", "'', new+old", "other?, new", "new, other?", "new, ''"})
    void nodesWithoutASecretInCommonRefuseEachOther(String first, String second) throws IOException {
        try (PeerNode one = open(1, first);
                PeerNode other = open(2, second)) {
            one.knows(other).awaitProblem("cluster-secret");
            assertThat(other.introduced()).isEmpty();
        }
    }

    @Test
    void aNodeWithoutAPasswordIsAskedForNoneWhileTheSecretIsOptional() throws IOException {
        try (PeerNode node = open(1, "new?");
                RawPeer peer = RawPeer.dial(node)) {
            peer.preamble().hello(2, 1).readHello().frame(FrameKind.PROOF);
            assertThat(peer.other().hasPassword()).isFalse();
            assertThat(peer.expect(FrameKind.PROOF)).isEmpty();
        }
    }

    @Test
    void anEmptyProofDoesNotPassWhereASecretIsRequired() throws IOException {
        try (PeerNode node = open(1, "new+old");
                RawPeer stranger = RawPeer.dial(node)) {
            stranger.preamble().frame(FrameKind.HELLO, RawPeer.helloOf(2, 1, true));
            assertThat(stranger.readHello().frame(FrameKind.PROOF).readRefusal().reason())
                    .isEqualTo(PeerRefusal.Reason.PASSWORD);
        }
    }
}
