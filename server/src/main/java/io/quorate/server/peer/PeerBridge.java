package io.quorate.server.peer;

import static io.quorate.server.net.ShardThreads.hand;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.quorate.core.control.bootstrap.Introduction;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.node.Pulse;
import io.quorate.core.node.transport.ShardNumber;
import io.quorate.core.wire.MalformedException;
import io.quorate.server.net.Transport;
import io.quorate.server.net.WallClock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Connects the shard's thread to the other nodes, by a [PeerNetwork] with one of two arrangements.
///
/// | processors | connections live on | because |
/// | --- | --- | --- |
/// | many | a thread of their own | it takes work off the shard's thread |
/// | few | the shard's thread | a change of thread for each message costs more than it saves |
///
/// Heartbeats leave on time in both, even during a long turn of the shard ([#beat]): another thread sends them then.
/// All methods except [#open], [#port] and [#awaitEnd] are called on the first shard's event loop, and so is the
/// listener. Any shard may call [#send], [#level] and [#links].
@SuppressWarnings("FutureReturnValueIgnored") // tasks report their own failures
public final class PeerBridge implements PeerSender {
    private static final long SNAPSHOT_MILLIS = 200;
    private static final long SHUTDOWN_SECONDS_MAX = 1;

    /// The shards beside the first, whose frames do not pass through its thread.
    public interface OtherShards {
        /// The number of all shards.
        int count();

        /// Runs a task on a shard's thread.
        void post(int shard, Runnable task);

        /// Takes a frame, on the shard's thread.
        void receive(int shard, NodeId from, byte[] frame);
    }

    private final EventLoop shard;
    private final EventLoopGroup group;
    /// The thread of the connections.
    private final EventLoop loop;
    /// The thread that stands in for the shard's, and never is the same.
    private final EventLoop own;
    private final PeerNetwork network;
    private final Consumer<Throwable> bugs;
    /// The last introductions of the connected nodes.
    private final SortedMap<NodeId, Introduction> heard = new ConcurrentSkipListMap<>();

    private volatile @Nullable OtherShards others;

    private final Inbound inbound = new Inbound();
    private final WallClock clock = new WallClock();
    private final StandIn standIn;
    private final Optional<BeatConnections> beats;
    private volatile List<PeerLink> links = List.of();

    private PeerBridge(
            EventLoop shard,
            EventLoopGroup group,
            EventLoop loop,
            PeerNetwork network,
            Transport transport,
            Consumer<Throwable> bugs) {
        this.shard = shard;
        this.group = group;
        this.loop = loop;
        this.network = network;
        this.bugs = bugs;
        own = group.next();
        beats = isSame(loop, shard)
                ? Optional.of(new BeatConnections(own, transport, network, bugs))
                : Optional.empty();
        standIn = new StandIn(beats.<PeerSender>map(its -> its).orElse(network), clock);
    }

    @SuppressWarnings("ReferenceEquality") // a thread is itself
    private static boolean isSame(EventLoop one, EventLoop other) {
        return one == other;
    }

    /// Opens the port and waits until it is open. Nodes that connect wait until [#start].
    ///
    /// @param isShared whether the connections live on the shard's thread
    /// @param bugs receives, on the shard's thread, exceptions thrown by tasks: the node must then stop
    /// @throws IOException if the address cannot be opened
    public static PeerBridge open(
            EventLoop shard, Transport transport, PeerConfig config, boolean isShared, Consumer<Throwable> bugs)
            throws IOException {
        var group = transport.newGroup(new DefaultThreadFactory("peers", true));
        EventLoop loop = isShared ? shard : group.next();
        Consumer<Throwable> told = thrown -> hand(shard, () -> bugs.accept(thrown));
        try {
            return new PeerBridge(shard, group, loop, PeerNetwork.open(loop, transport, config, told), transport, told);
        } catch (IOException failure) {
            group.shutdownGracefully(0, 0, TimeUnit.SECONDS);
            throw failure;
        }
    }

    /// The port, also if any free port was requested. Any thread may call.
    public int port() {
        return network.port();
    }

    // ---- To the connections ----

    /// The wall clock of this node.
    public WallClock clock() {
        return clock;
    }

    /// Allows faults between this node and others, for test clusters. Before [#start].
    public FaultyPeers allowFaults() {
        return network.allowFaults();
    }

    /// See [PeerNetwork#instance].
    public long instance() {
        return network.instance();
    }

    /// See [PeerNetwork#witness].
    public void witness(PeerWitness witness) {
        onPeers(() -> network.witness(witness));
    }

    /// See [PeerNetwork#reconnect].
    public void reconnect() {
        onPeers(network::reconnect);
    }

    /// Begins to accept connections: see [PeerNetwork#start].
    public void start(Introduction self, PeerListener listener) {
        var relay = new Relay(listener);
        onPeers(() -> {
            network.start(self, relay);
            every(loop, SNAPSHOT_MILLIS, () -> links = network.links());
        });
        scheduleStandIn(0);
        beats.ifPresent(its -> every(own, PeerNetwork.TICK_MILLIS, its::tick));
    }

    private void scheduleStandIn(long nanos) {
        if (own.isShuttingDown()) return;
        own.schedule(() -> guarded(() -> scheduleStandIn(standIn.tick())), nanos, TimeUnit.NANOSECONDS);
    }

    private void every(EventLoop thread, long millis, Runnable task) {
        thread.scheduleWithFixedDelay(() -> guarded(task), 0, millis, TimeUnit.MILLISECONDS);
    }

    /// Changes this node's introduction: see [PeerNetwork#introduce].
    public void introduce(Introduction self) {
        onPeers(() -> network.introduce(self));
    }

    /// Sets the members and their addresses: see [PeerNetwork#peers].
    public void peers(SortedMap<NodeId, Endpoint> members) {
        onPeers(() -> network.peers(members));
    }

    /// Sets the rule for new nodes: see [PeerNetwork#admit].
    public void admit(JoinRule rule) {
        onPeers(() -> network.admit(rule));
    }

    /// Sets the nodes that were removed from the cluster: see [PeerNetwork#removed].
    public void removed(SortedSet<NodeId> nodes) {
        onPeers(() -> network.removed(nodes));
    }

    /// Sets the feature level that other nodes must support: see [PeerNetwork#require].
    public void require(int level) {
        onPeers(() -> network.require(level));
    }

    /// Sets the addresses at which any node is accepted: see [PeerNetwork#seeds].
    public void seeds(Collection<Endpoint> addresses) {
        List<Endpoint> seeds = List.copyOf(addresses);
        onPeers(() -> network.seeds(seeds));
    }

    @Override
    public void send(NodeId to, byte[] frame, boolean isUrgent) {
        if (loop.inEventLoop()) network.send(to, frame, isUrgent);
        else onPeers(() -> network.send(to, frame, isUrgent));
    }

    /// Gives the frames for other shards to them from now on.
    public void serve(OtherShards shards) {
        others = shards;
    }

    /// Shows that the shard's thread is alive. Until the next call, its heartbeats are sent without it for a while.
    public void beat(Pulse pulse) {
        standIn.beat(pulse);
    }

    /// Ends all connections and accepts no more.
    public void close() {
        onPeers(() -> {
            network.close();
            group.shutdownGracefully(0, SHUTDOWN_SECONDS_MAX, TimeUnit.SECONDS);
        });
    }

    /// Ends the connections' thread, if [#close] has not, and waits until the port is free. Not on an event loop.
    public void awaitEnd() {
        group.shutdownGracefully(0, SHUTDOWN_SECONDS_MAX, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    // ---- What is known ----

    /// The last introductions of the connected nodes, ordered by identity.
    public List<Introduction> heard() {
        return new ArrayList<>(heard.values());
    }

    /// The feature level of the process that now receives frames to a node; 0 while it is not connected.
    public int level(NodeId node) {
        Introduction said = heard.get(node);
        return said == null ? 0 : said.newcomer().description().level();
    }

    /// The same as [PeerNetwork#links], as of a moment ago.
    public List<PeerLink> links() {
        return links;
    }

    // ---- From one thread to the other ----

    private void onPeers(Runnable task) {
        hand(loop, () -> guarded(task));
    }

    /// Runs a task and reports its exceptions, which the event loop would swallow.
    private void guarded(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException bug) {
            hand(shard, () -> bugs.accept(bug));
        }
    }

    /// Passes everything received to the shard's thread, in order.
    private final class Relay implements PeerListener {
        private final PeerListener listener;

        Relay(PeerListener listener) {
            this.listener = listener;
        }

        private void onShard(Runnable task) {
            if (shard.inEventLoop()) guarded(task);
            else hand(shard, () -> guarded(task));
        }

        @Override
        public void receive(NodeId from, byte[] frame) {
            if (inbound.isFullWith(frame.length)) network.pause(true);
            OtherShards shards = others;
            int to = shards == null ? ShardId.FIRST : receiverOf(frame);
            if (shards == null || to == ShardId.FIRST || to >= shards.count())
                onShard(() -> take(from, frame, () -> listener.receive(from, frame)));
            else shards.post(to, () -> take(from, frame, () -> shards.receive(to, from, frame)));
        }

        private static int receiverOf(byte[] frame) {
            try {
                return ShardNumber.receiverOf(frame);
            } catch (MalformedException _) {
                return ShardId.FIRST; // which refuses it
            }
        }

        private void take(NodeId from, byte[] frame, Runnable receive) {
            if (inbound.hasRoomWithout(frame.length)) onPeers(() -> network.pause(false));
            try {
                receive.run();
            } catch (MalformedException wrong) {
                onPeers(() -> network.refuse(from, String.valueOf(wrong.getMessage())));
            }
        }

        @Override
        public void heard(Introduction said) {
            onShard(() -> {
                heard.put(said.newcomer().process().node(), said);
                listener.heard(said);
            });
        }

        @Override
        public void lost(NodeId node) {
            onShard(() -> {
                heard.remove(node);
                listener.lost(node);
            });
        }

        @Override
        public void ended(ProcessId process) {
            onShard(() -> listener.ended(process));
        }

        @Override
        public void removed() {
            onShard(listener::removed);
        }
    }

    /// Counts the bytes of received frames that wait for the shard. Both threads call.
    static final class Inbound {
        /// Waiting frames take at most this plus one frame; then reading pauses.
        static final long BYTES_MAX = 64L << 20;

        private final AtomicLong bytes = new AtomicLong();

        /// Adds a received frame.
        ///
        /// @return whether reading must pause
        boolean isFullWith(int length) {
            return bytes.addAndGet(length) > BYTES_MAX;
        }

        /// Removes a frame that the shard has received.
        ///
        /// @return whether reading resumes: true once, for the frame that makes room
        boolean hasRoomWithout(int length) {
            long left = bytes.addAndGet(-length);
            return left <= BYTES_MAX && left + length > BYTES_MAX;
        }
    }
}
