package io.quorate.server.peer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.quorate.core.identity.NodeId;
import io.quorate.server.net.Transport;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The connections by which a node shows that it lives while the thread of its others is busy.
class BeatConnectionsTest {
    private static final String PASSWORD = "secret";

    private final Transport transport = Transport.best();
    private final EventLoopGroup group = transport.newGroup("beats");
    private final EventLoop loop = group.next();
    private PeerNode one;
    private PeerNode other;
    private BeatConnections beats;

    @BeforeEach
    void connect() throws IOException {
        one = PeerNode.node(1).password(PASSWORD).faulty().open();
        other = PeerNode.node(2).password(PASSWORD).faulty().open();
        one.knows(other).awaitLinks(other);
        beats = new BeatConnections(loop, transport, one.network(), thrown -> {
            throw new AssertionError(thrown);
        });
    }

    @AfterEach
    void disconnect() {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        one.close();
        other.close();
    }

    private void onLoop(Runnable task) {
        try {
            loop.submit(task).get();
        } catch (InterruptedException | ExecutionException failure) {
            throw new AssertionError(failure);
        }
    }

    private int count() {
        int[] count = {0};
        onLoop(() -> count[0] = beats.count());
        return count[0];
    }

    private void beat(String text) {
        onLoop(() -> beats.send(other.id(), text.getBytes(UTF_8), true));
    }

    @Test
    void heartbeatsArriveWhileTheOtherConnectionsStandStill() {
        // The thread of the first node's connections is busy until the heartbeats have arrived.
        one.onLoop(() -> {
            beat("first");
            other.awaitReceived(List.of("n1:first")::equals);
            beat("second");
            other.awaitReceived(List.of("n1:first", "n1:second")::equals);
            return true;
        });
        one.send(other, "frame");
        other.awaitReceived(List.of("n1:first", "n1:second", "n1:frame")::equals);
        assertThat(other.lost()).isEmpty();
    }

    @Test
    void aHeartbeatKeepsTheOtherConnectionsOpen() {
        beat("alive");
        other.awaitReceived(List.of("n1:alive")::equals);
        one.onLoop(() -> {
            for (int i = 0; i < 3; i++) {
                other.ticks(PeerConnection.SILENT_TICKS_MAX - 1);
                String text = "alive " + i;
                beat(text);
                other.awaitReceived(received -> received.getLast().equals("n1:" + text));
            }
            return true;
        });
        assertThat(other.lost()).isEmpty();
        assertThat(other.reaches(one)).isTrue();
    }

    @Test
    void anUnusedConnectionIsClosed() {
        beat("late");
        other.awaitReceived(List.of("n1:late")::equals);
        onLoop(() -> {
            for (int i = 0; i <= BeatConnections.UNUSED_TICKS_MAX; i++) beats.tick();
        });
        one.await(() -> count() == 0);
        assertThat(one.reaches(other)).isTrue();
        beat("late again");
        other.awaitReceived(List.of("n1:late", "n1:late again")::equals);
    }

    @Test
    void aCutHoldsThemBack() {
        // While the connection is being opened, a newer heartbeat would replace the one that is to be held back.
        beat("before");
        other.awaitReceived(List.of("n1:before")::equals);
        one.faults().cutTo(other.id());
        beat("cut off");
        one.faults().heal();
        beat("healed");
        other.awaitReceived(received -> received.contains("n1:healed"));
        assertThat(other.received()).containsExactly("n1:before", "n1:healed");
    }

    @Test
    void anUnknownNodeGetsNone() {
        onLoop(() -> beats.send(new NodeId(3), new byte[1], true));
        assertThat(count()).isZero();
    }

    @Test
    void heartbeatsOfAnUnknownProcessAreRefused() throws IOException {
        try (PeerNode alone = PeerNode.node(3).open();
                RawPeer stranger = RawPeer.dial(alone)) {
            stranger.preamble().frame(FrameKind.HELLO, RawPeer.helloOf(4, 7000, false, Hello.Use.BEATS));
            stranger.readHello().frame(FrameKind.PROOF);
            PeerRefusal refusal = PeerRefusal.decode(stranger.expect(FrameKind.REFUSED));
            assertThat(refusal.text()).isEqualTo("heartbeats of an unknown process");
        }
    }
}
