package io.quorate.server.peer;

import static io.quorate.core.Waiting.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.quorate.core.control.bootstrap.Introduction;
import io.quorate.core.control.metadata.Addresses;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.membership.Incarnation;
import io.quorate.core.membership.Row;
import io.quorate.core.membership.Row.Opinion;
import io.quorate.core.membership.Sight;
import io.quorate.core.node.Pulse;
import io.quorate.server.guard.Audit;
import io.quorate.server.net.Transport;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Two nodes whose connections live on the shard's thread, or on one of their own.
class PeerBridgeTest {
    /// A shard's thread with its bridge, which counts what it receives.
    private static final class Side implements PeerListener, AutoCloseable {
        private final EventLoopGroup group;
        private final EventLoop shard;
        private final PeerBridge bridge;
        private final NodeId id;
        private final AtomicInteger received = new AtomicInteger();
        private final AtomicInteger heard = new AtomicInteger();
        private final AtomicInteger lost = new AtomicInteger();

        Side(long number, boolean isShared) throws IOException {
            Transport transport = Transport.best();
            group = transport.newGroup("shard" + number);
            shard = group.next();
            id = new NodeId(number);
            var config =
                    new PeerConfig("127.0.0.1", 0, PeerSecrets.of(""), PeerTls.off(), PeerLimits.DEFAULT, Audit.OFF);
            bridge = PeerBridge.open(shard, transport, config, isShared, thrown -> {
                throw new AssertionError(thrown);
            });
        }

        Endpoint endpoint() {
            return new Endpoint("127.0.0.1", bridge.port());
        }

        void start(Side other) {
            var addresses = new Addresses(endpoint(), endpoint(), endpoint());
            var description = new Description("n" + id.value(), addresses.entries(), "", 1).current();
            var newcomer = new Newcomer(new ProcessId(id, 1), description);
            var state = new Introduction.State.Settled(PeerNode.CLUSTER);
            SortedMap<NodeId, Endpoint> members = new TreeMap<>();
            members.put(other.id, other.endpoint());
            onShard(() -> {
                bridge.start(new Introduction(newcomer, List.of(), state), this);
                bridge.peers(members);
            });
        }

        void onShard(Runnable task) {
            try {
                shard.submit(task).get();
            } catch (InterruptedException | ExecutionException failure) {
                throw new AssertionError(failure);
            }
        }

        @Override
        public void receive(NodeId from, byte[] frame) {
            received.incrementAndGet();
        }

        @Override
        public void heard(Introduction said) {
            heard.incrementAndGet();
        }

        @Override
        public void lost(NodeId node) {
            lost.incrementAndGet();
        }

        @Override
        public void ended(ProcessId process) {
            throw new AssertionError(process + " has not ended");
        }

        @Override
        public void removed() {
            throw new AssertionError("nobody was removed");
        }

        @Override
        public void close() {
            onShard(bridge::close);
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
            bridge.awaitEnd();
        }
    }

    /// Waits until a count is reached. The test's own timeout ends a wait in vain.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void heartbeatsLeaveDuringALongTurnOfTheShard(boolean isShared) throws IOException {
        try (var busy = new Side(1, isShared);
                var other = new Side(2, isShared)) {
            busy.start(other);
            other.start(busy);
            while (other.received.get() == 0) {
                busy.onShard(() -> busy.bridge.send(other.id, "frame".getBytes(UTF_8), false));
            }
            await().until(() -> other.heard.get() >= 1);
            await().until(() -> busy.bridge.links().stream()
                    .anyMatch(link -> link.sendsSince().isPresent()));
            busy.onShard(() -> {
                var opinions = List.of(new Opinion(other.id, new Incarnation(1, 0), Sight.HEARD));
                int before = other.received.get();
                busy.bridge.beat(new Pulse(new Row(busy.id, new Incarnation(1, 0), 1, opinions), System.nanoTime()));
                await().until(() -> other.received.get() >= before + 5);
            });
            assertThat(other.lost).hasValue(0);
        }
    }
}
