package io.quorate.server.peer;

import io.netty.channel.EventLoop;
import io.quorate.core.control.bootstrap.Introduction;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.core.identity.NodeId;
import io.quorate.server.config.OpenFiles;
import io.quorate.server.net.ShardThreads;
import io.quorate.server.net.Transport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The connections of a process with other nodes.
///
/// Keeps a connection open to each node of the cluster ([#peers]) and to the nodes at some fixed addresses
/// ([#seeds]), accepts connections from others, and dials back. Frames are sent on the connection that this process
/// opened, and received on the one that the other node opened:
/// docs/internals/decisions/0007-two-connections-for-two-nodes.md.
///
/// All methods except [#open] and [#port] are called on the event loop given to [#open], and so is the listener.
@SuppressWarnings("FutureReturnValueIgnored") // tasks report their own failures
public final class PeerNetwork implements PeerSender {
    /// Interval of the checks for silent connections.
    static final long TICK_MILLIS = 500;

    /// Maximum number of accepted connections whose other ends have not proven the password. One more ends the oldest
    /// of them: strangers can delay nodes by this, but not keep them out.
    static final int UNPROVEN_MAX = OpenFiles.ofThisProcess().strangersMax();

    private final EventLoop loop;
    private final Transport transport;
    private final PeerConfig config;
    private final PeerGate gate;
    private final Acceptor acceptor;
    private final Consumer<Throwable> bugs;
    private final SecureRandom random = new SecureRandom();
    /// Distinguishes two processes that run from copies of one folder.
    private final long instance = random.nextLong();

    private final PeerLog log = new PeerLog();
    private final ConnectionOwner owner = new ConnectionOwner();
    /// The faults that frames pass through first; null unless faults are allowed.
    private @Nullable FaultyPeers faults;

    private PeerWitness witness = PeerWitness.NONE;
    private @Nullable Running running;
    /// Number of connections that this node has refused.
    private long refusedCount;
    private boolean isClosed;

    /// All open sockets, in the order of opening.
    private final Set<PeerConnection> connections = new LinkedHashSet<>();
    /// Connections with frames to write at the end of this turn, and the spare list that replaces it meanwhile.
    private List<PeerConnection> toFlush = new ArrayList<>();

    private List<PeerConnection> spare = new ArrayList<>();

    /// The ways to the other nodes, for [BeatConnections].
    private volatile BeatConnections.@Nullable Routes routes;

    /// The state after the start.
    private static final class Running {
        private Introduction self;
        private final Dialling dialling;
        private final KnownPeers peers;

        Running(Introduction self, Dialling dialling, KnownPeers peers) {
            this.self = self;
            this.dialling = dialling;
            this.peers = peers;
        }

        NodeId node() {
            return self.newcomer().process().node();
        }
    }

    private PeerNetwork(
            EventLoop loop, Transport transport, PeerConfig config, Acceptor acceptor, Consumer<Throwable> bugs) {
        this.loop = loop;
        this.transport = transport;
        this.config = config;
        gate = new PeerGate(config);
        this.acceptor = acceptor;
        this.bugs = bugs;
    }

    /// Opens the port and waits until it is open. Nodes that connect wait until [#start].
    ///
    /// @param bugs receives exceptions thrown by tasks: the node must then stop
    /// @throws IOException if the address cannot be opened
    public static PeerNetwork open(EventLoop loop, Transport transport, PeerConfig config, Consumer<Throwable> bugs)
            throws IOException {
        var acceptor = new Acceptor(loop, transport, new InetSocketAddress(config.host(), config.port()));
        return new PeerNetwork(loop, transport, config, acceptor, bugs);
    }

    /// The port, also if any free port was requested. Any thread may call.
    public int port() {
        return acceptor.port();
    }

    // ---- What it is told ----

    /// Begins to accept connections.
    ///
    /// @param self this node's introduction, until [#introduce]; others dial back at the address in it
    public void start(Introduction self, PeerListener listener) {
        var dialling = new Dialling(loop, new Dialler(loop, transport), config.tls(), log, random, owner);
        PeerListener told = faults == null ? listener : faults.over(listener);
        running = new Running(
                self,
                dialling,
                new KnownPeers(told, witness, dialling, log, config.limits().connectionsMax()));
        acceptor.accept(() -> open(PeerConnection.Role.ACCEPTOR));
        loop.scheduleWithFixedDelay(
                ShardThreads.guarded(this::tick, bugs), TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /// The random number of this process. Any thread may call.
    public long instance() {
        return instance;
    }

    /// Has the handshakes check and remember folders. Before [#start].
    public void witness(PeerWitness its) {
        witness = its;
    }

    /// Allows faults between this node and others, for test clusters. Before [#start].
    public FaultyPeers allowFaults() {
        if (running != null) throw new IllegalStateException("the network between nodes has started");
        var allowed = new FaultyPeers(loop, this::pass, random, bugs);
        faults = allowed;
        return allowed;
    }

    /// Changes this node's introduction, also for connected nodes.
    ///
    /// A node that has joined a cluster reconnects with all others, because the existing connections were accepted
    /// for a node without a cluster.
    public void introduce(Introduction self) {
        Introduction before = running().self;
        running().self = self;
        boolean isSame = before.newcomer().equals(self.newcomer())
                && PeerAdmission.clusterId(before).equals(PeerAdmission.clusterId(self));
        if (isSame) List.copyOf(connections).forEach(connection -> connection.introduce(self));
        else reconnect();
    }

    /// Ends all connections, so that new handshakes say what has changed.
    public void reconnect() {
        for (PeerConnection connection : List.copyOf(connections))
            connection.refuse(new PeerRefusal(PeerRefusal.Reason.CHANGED, "its introduction has changed"));
    }

    /// Replaces the members and their addresses. This node may be among them.
    public void peers(SortedMap<NodeId, Endpoint> members) {
        SortedMap<NodeId, Endpoint> others = new TreeMap<>(members);
        others.remove(running().node());
        running().peers.list(others);
        gate.members(members.containsKey(running().node()) ? members.keySet() : Set.of());
        // Not at once: a node that is no member any more is about to be told that it was removed.
        loop.execute(ShardThreads.guarded(this::review, bugs));
    }

    /// Replaces the rule for new nodes, also for those that are connected.
    public void admit(JoinRule rule) {
        gate.follow(rule);
        review();
    }

    private void review() {
        List.copyOf(connections).forEach(PeerConnection::review);
    }

    /// Replaces the nodes that were removed from the cluster: they are refused.
    public void removed(SortedSet<NodeId> nodes) {
        gate.removed(nodes);
        running().peers.remove(nodes);
    }

    /// Refuses nodes whose program supports only a lower feature level than the cluster uses.
    public void require(int level) {
        gate.level(level);
        running().peers.require(level);
    }

    /// Replaces the addresses at which any node is accepted. This node's own may be among them.
    public void seeds(Collection<Endpoint> addresses) {
        running().dialling.seeds(addresses);
    }

    /// Ends all connections and accepts no more.
    public void close() {
        isClosed = true;
        acceptor.close();
        if (running == null) return;
        running.dialling.close();
        for (PeerConnection connection : List.copyOf(connections)) {
            connection.refuse(new PeerRefusal(PeerRefusal.Reason.CLOSING, "it is stopping"));
        }
    }

    // ---- What it is asked for ----

    @Override
    public void send(NodeId to, byte[] frame, boolean isUrgent) {
        if (faults == null) pass(to, frame, isUrgent);
        else faults.send(to, frame, isUrgent);
    }

    private void pass(NodeId to, byte[] frame, boolean isUrgent) {
        KnownPeer peer = running().peers.find(to);
        if (peer == null) return;
        int bytesMax = config.limits().frameBytesMax();
        if (frame.length > bytesMax) log.tooLong(to, frame.length, bytesMax);
        if (peer.dialled() == null || frame.length > bytesMax) peer.counters().framesDropped++;
        else peer.dialled().send(frame, isUrgent);
    }

    /// Ends the connection of a node that has sent an invalid frame.
    void refuse(NodeId from, String why) {
        KnownPeer peer = running().peers.find(from);
        PeerConnection accepted = peer == null ? null : peer.accepted();
        if (accepted != null) accepted.refuse(PeerRefusal.unreadable(why));
    }

    /// Pauses or resumes reading from other nodes.
    void pause(boolean isPaused) {
        for (PeerConnection connection : connections) {
            if (connection.role() == PeerConnection.Role.ACCEPTOR) connection.pause(isPaused);
        }
    }

    /// The last introductions of the connected nodes, ordered by identity.
    public List<Introduction> heard() {
        List<Introduction> heard = new ArrayList<>();
        for (KnownPeer peer : running().peers.all()) if (peer.said() != null) heard.add(peer.said());
        return heard;
    }

    /// The known nodes, ordered by identity, then the seed addresses at which none of them was found.
    public List<PeerLink> links() {
        return Links.of(running().peers.all(), running().dialling.seeds());
    }

    /// Number of connections that this node has refused, of nodes and of others; the log has the reasons.
    public long refusedCount() {
        return refusedCount;
    }

    private Running running() {
        if (running == null) throw new IllegalStateException("the network between nodes has not started");
        return running;
    }

    // ---- Connections ----

    private PeerConnection open(PeerConnection.Role role) {
        if (role == PeerConnection.Role.ACCEPTOR) dropOldestUnproven();
        var connection = new PeerConnection(role, owner);
        connections.add(connection);
        return connection;
    }

    private void dropOldestUnproven() {
        PeerConnection oldest = null;
        int count = 0;
        for (PeerConnection each : connections) {
            if (each.role() != PeerConnection.Role.ACCEPTOR || each.isUp()) continue;
            if (oldest == null) oldest = each;
            count++;
        }
        if (oldest == null || count < UNPROVEN_MAX) return;
        // Its socket closes in a later task. Until then, each connection of a burst would find it the oldest again.
        connections.remove(oldest);
        oldest.drop("too many newer connections");
    }

    /// Number of open sockets.
    int socketCount() {
        return connections.size();
    }

    /// Called at regular intervals.
    void tick() {
        for (PeerConnection connection : List.copyOf(connections)) connection.tick();
        noteRoutes();
    }

    private void noteRoutes() {
        routes = new BeatConnections.Routes(
                owner.hello(), config, running().peers.takingBeats());
    }

    /// The ways to the other nodes, for heartbeats alone; null before there are any. Any thread may call.
    BeatConnections.@Nullable Routes routes() {
        return routes;
    }

    /// Any thread may call.
    PeerGate gate() {
        return gate;
    }

    /// True if frames to a node are cut off. Any thread may call.
    boolean isCutTo(NodeId node) {
        return faults != null && faults.isCutTo(node);
    }

    private void flushAll() {
        List<PeerConnection> now = toFlush;
        toFlush = spare;
        for (PeerConnection connection : now) connection.flush();
        now.clear();
        spare = now;
    }

    /// Callbacks of the connections and of the dialling.
    private final class ConnectionOwner implements PeerConnection.Owner, Dialling.Owner {
        @Override
        public Introduction introduction() {
            return running().self;
        }

        @Override
        public Hello hello() {
            var nonce = new byte[Hello.NONCE_BYTES];
            random.nextBytes(nonce);
            PeerSecrets secrets = config.secrets();
            return new Hello(
                    instance,
                    nonce,
                    secrets.isRequired(),
                    running().self,
                    Hello.Use.ALL,
                    secrets.hasAny(),
                    config.compresses(),
                    gate.knowsTickets(),
                    witness.folder());
        }

        @Override
        public PeerConfig config() {
            return config;
        }

        @Override
        public PeerGate gate() {
            return gate;
        }

        @Override
        public Optional<PeerRefusal> judge(PeerConnection connection, Hello own, Hello other) {
            if (isClosed) return Optional.of(new PeerRefusal(PeerRefusal.Reason.CLOSING, "it is stopping"));
            return running().peers.judge(connection, own, other);
        }

        @Override
        public Optional<PeerRefusal> admit(PeerConnection connection, Hello other) {
            return running().peers.admit(connection, other);
        }

        @Override
        public void up(PeerConnection connection, Hello other) {
            running().peers.up(connection, other);
            noteRoutes();
        }

        @Override
        public void receive(Hello other, byte[] frame) {
            running().peers.receive(other, frame);
        }

        @Override
        public void heard(Hello other, Introduction said) {
            running().peers.heard(other, said);
        }

        @Override
        public void over(PeerConnection connection, Ending ending) {
            if (ending.isOurs() && !ending.isQuiet()) refusedCount++;
            PeerLog.audit(config.audit(), connection, ending);
            running().peers.over(connection, ending);
        }

        @Override
        public void closed(PeerConnection connection) {
            connections.remove(connection);
        }

        @Override
        public void flushAtEndOfTurn(PeerConnection connection) {
            if (toFlush.isEmpty()) loop.execute(ShardThreads.guarded(PeerNetwork.this::flushAll, bugs));
            toFlush.add(connection);
        }

        @Override
        public void bug(Throwable thrown) {
            bugs.accept(thrown);
        }

        @Override
        public boolean isReached(NodeId node) {
            KnownPeer peer = running().peers.find(node);
            return peer != null && peer.dialled() != null;
        }

        @Override
        public void refused(NodeId node, Endpoint address) {
            running().peers.refused(node, address);
        }

        @Override
        public PeerConnection open() {
            return PeerNetwork.this.open(PeerConnection.Role.DIALLER);
        }

        @Override
        public void guarded(Runnable task) {
            ShardThreads.guarded(task, bugs).run();
        }
    }
}
