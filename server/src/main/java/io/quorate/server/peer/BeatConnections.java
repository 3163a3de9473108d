package io.quorate.server.peer;

import io.netty.channel.EventLoop;
import io.quorate.core.control.bootstrap.Introduction;
import io.quorate.core.identity.NodeId;
import io.quorate.server.net.ShardThreads;
import io.quorate.server.net.Transport;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Connections for heartbeats alone, on a thread of their own.
///
/// A node needs these connections if its others live on the shard's thread. When that thread is late, they are opened;
/// when it has been on time for a while, they are closed.
@SuppressWarnings("FutureReturnValueIgnored") // tasks report their own failures
final class BeatConnections implements PeerSender {
    /// Ticks after the last heartbeat until a connection is closed.
    static final int UNUSED_TICKS_MAX = 20;

    /// The other nodes, as the thread of the other connections knows them.
    ///
    /// @param self the first message of this node on other connections
    /// @param byNode the nodes that take such connections
    record Routes(Hello self, PeerConfig config, SortedMap<NodeId, Route> byNode) {}

    private final EventLoop loop;
    private final PeerNetwork network;
    private final Consumer<Throwable> bugs;
    private final Dialler dialler;
    private final SecureRandom random = new SecureRandom();
    private final SortedMap<NodeId, Line> lines = new TreeMap<>();

    /// @param network knows the other nodes
    /// @param bugs receives exceptions thrown by tasks: the node must then stop
    BeatConnections(EventLoop loop, Transport transport, PeerNetwork network, Consumer<Throwable> bugs) {
        this.loop = loop;
        this.network = network;
        this.bugs = bugs;
        dialler = new Dialler(loop, transport);
    }

    @Override
    public void send(NodeId to, byte[] frame, boolean isUrgent) {
        Routes routes = network.routes();
        if (routes == null || network.isCutTo(to)) return;
        Line line = lines.get(to);
        if (line == null) {
            Route route = routes.byNode().get(to);
            if (route == null) return;
            line = new Line(to, routes);
            lines.put(to, line);
            line.connection.aim(route.dialled(), route.isEncrypted());
            dialler.dial(route.resolved(), new HostAddresses(), line.connection, _ -> lines.remove(to));
        }
        line.send(frame);
    }

    /// Called as often as [PeerNetwork#tick].
    void tick() {
        for (Line line : List.copyOf(lines.values())) line.tick();
    }

    /// Number of open connections.
    int count() {
        return lines.size();
    }

    /// The connection with one node.
    private final class Line implements PeerConnection.Owner {
        private final NodeId node;
        private final Routes routes;
        private final PeerConnection connection = new PeerConnection(PeerConnection.Role.DIALLER, this);
        /// The newest heartbeat, while the connection is being opened.
        private byte @Nullable [] waiting;

        private int unusedTicks;

        Line(NodeId node, Routes routes) {
            this.node = node;
            this.routes = routes;
        }

        void send(byte[] frame) {
            unusedTicks = 0;
            if (connection.isUp()) connection.send(frame, true);
            else waiting = frame;
        }

        void tick() {
            connection.tick();
            if (++unusedTicks > UNUSED_TICKS_MAX) connection.drop("the shard's thread is on time again");
        }

        @Override
        public Introduction introduction() {
            return routes.self().introduction();
        }

        @Override
        public Hello hello() {
            var nonce = new byte[Hello.NONCE_BYTES];
            random.nextBytes(nonce);
            Hello self = routes.self();
            return new Hello(
                    self.instance(),
                    nonce,
                    self.hasPassword(),
                    self.introduction(),
                    Hello.Use.BEATS,
                    self.hasSecret(),
                    false,
                    self.knowsTickets(),
                    Optional.empty());
        }

        @Override
        public PeerConfig config() {
            return routes.config();
        }

        @Override
        public PeerGate gate() {
            return network.gate();
        }

        @Override
        public Optional<PeerRefusal> judge(PeerConnection judged, Hello own, Hello other) {
            if (other.node().equals(node)) return PeerAdmission.objection(own, other);
            return Optional.of(PeerAdmission.otherNode(node, other));
        }

        @Override
        public Optional<PeerRefusal> admit(PeerConnection admitted, Hello other) {
            return Optional.empty();
        }

        @Override
        public void up(PeerConnection opened, Hello other) {
            if (waiting != null) connection.send(waiting, true);
            waiting = null;
        }

        @Override
        public void receive(Hello other, byte[] frame) {
            // Nothing is sent this way.
        }

        @Override
        public void heard(Hello other, Introduction said) {
            // The other connections take care of that.
        }

        @Override
        public void over(PeerConnection ended, Ending ending) {
            // The socket is still to be closed.
        }

        @Override
        public void closed(PeerConnection closed) {
            lines.remove(node, this);
        }

        @Override
        public void flushAtEndOfTurn(PeerConnection flushed) {
            loop.execute(ShardThreads.guarded(flushed::flush, bugs));
        }

        @Override
        public void bug(Throwable thrown) {
            bugs.accept(thrown);
        }
    }
}
