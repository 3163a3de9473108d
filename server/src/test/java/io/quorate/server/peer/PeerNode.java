package io.quorate.server.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.ScheduledFuture;
import io.quorate.core.Waiting;
import io.quorate.core.control.bootstrap.Introduction;
import io.quorate.core.control.metadata.Addresses;
import io.quorate.core.control.metadata.Addresses.Endpoint;
import io.quorate.core.control.metadata.Description;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.server.guard.Audit;
import io.quorate.server.net.Transport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The connections of a node without the node itself, on a free port, for the duration of a test.
final class PeerNode implements AutoCloseable, PeerListener {
    static final long CLUSTER = 0xc1;

    private final EventLoopGroup group;
    private final EventLoop loop;
    private final PeerNetwork network;
    private final @Nullable FaultyPeers faults;
    private final Endpoint endpoint;
    private final NodeId id;
    private Introduction self;
    private volatile @Nullable Throwable bug;

    /// Received frames as `<sender>:<text>`, in order.
    private final List<String> received = new ArrayList<>();

    private final List<Introduction> heard = new ArrayList<>();
    private volatile boolean isRemoved;
    private final List<NodeId> lost = new ArrayList<>();
    private final List<ProcessId> ended = new ArrayList<>();

    /// The settings that a test may change; all others have simple defaults.
    static final class Setup {
        private long node = 1;
        private long start = 1;
        private String name = "";
        private Introduction.State state = new Introduction.State.Settled(CLUSTER);
        private PeerSecrets secrets = PeerSecrets.of("");
        private PeerTls tls = PeerTls.off();
        private int port;
        private boolean isFaulty;
        private boolean isTimeless;
        private PeerLimits limits = PeerLimits.DEFAULT;
        private Optional<Endpoint> advertised = Optional.empty();

        Setup(long node) {
            this.node = node;
        }

        Setup start(long wanted) {
            start = wanted;
            return this;
        }

        Setup name(String wanted) {
            name = wanted;
            return this;
        }

        Setup cluster(long wanted) {
            state = new Introduction.State.Settled(wanted);
            return this;
        }

        Setup empty() {
            state = new Introduction.State.Empty(Optional.empty());
            return this;
        }

        Setup password(String wanted) {
            return secrets(PeerSecrets.of(wanted));
        }

        Setup secrets(PeerSecrets wanted) {
            secrets = wanted;
            return this;
        }

        Setup tls(PeerTls wanted) {
            tls = wanted;
            return this;
        }

        Setup port(int wanted) {
            port = wanted;
            return this;
        }

        /// Allows faults.
        Setup faulty() {
            isFaulty = true;
            return this;
        }

        /// Lets no time pass for the connections, except by [PeerNode#ticks].
        Setup timeless() {
            isTimeless = true;
            return this;
        }

        Setup limits(PeerLimits wanted) {
            limits = wanted;
            return this;
        }

        Setup advertised(Endpoint wanted) {
            advertised = Optional.of(wanted);
            return this;
        }

        PeerNode open() throws IOException {
            return new PeerNode(this);
        }
    }

    static Setup node(long id) {
        return new Setup(id);
    }

    @SuppressWarnings("this-escape")
    private PeerNode(Setup setup) throws IOException {
        Transport transport = Transport.best();
        group = setup.isTimeless ? timelessLoop(transport) : transport.newGroup("n" + setup.node);
        loop = group.next();
        var config = new PeerConfig("127.0.0.1", setup.port, setup.secrets, setup.tls, setup.limits, Audit.OFF);
        network = PeerNetwork.open(loop, transport, config, thrown -> bug = thrown);
        faults = setup.isFaulty ? network.allowFaults() : null;
        id = new NodeId(setup.node);
        String name = setup.name.isEmpty() ? "n" + setup.node : setup.name;
        endpoint = setup.advertised.orElse(new Endpoint("127.0.0.1", network.port()));
        var description = new Description(name, new Addresses(endpoint, endpoint, endpoint).entries(), "", 1).current();
        self = new Introduction(new Newcomer(new ProcessId(id, setup.start), description), List.of(name), setup.state);
        onLoop(() -> {
            network.start(self, this);
            return true;
        });
    }

    private static EventLoop timelessLoop(Transport transport) {
        return new SingleThreadIoEventLoop(null, new DefaultThreadFactory("timeless"), transport.handlers()) {
            @Override
            public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long first, long delay, TimeUnit unit) {
                return super.scheduleWithFixedDelay(task, 1, 1, TimeUnit.DAYS);
            }
        };
    }

    NodeId id() {
        return id;
    }

    int port() {
        return network.port();
    }

    Endpoint endpoint() {
        return endpoint;
    }

    FaultyPeers faults() {
        if (faults == null) throw new IllegalStateException("this node has no faults");
        return faults;
    }

    PeerNetwork network() {
        return network;
    }

    <T> T onLoop(Callable<T> task) {
        try {
            return loop.submit(task).get();
        } catch (InterruptedException | ExecutionException failure) {
            throw new AssertionError(failure);
        }
    }

    // ---- What it does ----

    /// Makes these nodes the members of its cluster.
    PeerNode knows(PeerNode... others) {
        SortedMap<NodeId, Endpoint> members = new TreeMap<>();
        for (PeerNode other : others) members.put(other.id, other.endpoint());
        return knows(members);
    }

    PeerNode knows(SortedMap<NodeId, Endpoint> members) {
        onLoop(() -> {
            network.peers(members);
            return true;
        });
        return this;
    }

    PeerNode seeds(Endpoint... addresses) {
        onLoop(() -> {
            network.seeds(Arrays.asList(addresses));
            return true;
        });
        return this;
    }

    void require(int level) {
        onLoop(() -> {
            network.require(level);
            return true;
        });
    }

    void removed(NodeId... nodes) {
        onLoop(() -> {
            network.removed(new TreeSet<>(Arrays.asList(nodes)));
            return true;
        });
    }

    void state(Introduction.State state) {
        onLoop(() -> {
            self = new Introduction(self.newcomer(), self.list(), state);
            network.introduce(self);
            return true;
        });
    }

    void send(PeerNode to, String text) {
        send(to, text.getBytes(UTF_8));
    }

    void send(PeerNode to, byte[] frame) {
        onLoop(() -> {
            network.send(to.id, frame, false);
            return true;
        });
    }

    /// Simulates the passing of time for the connections.
    void ticks(int count) {
        onLoop(() -> {
            for (int i = 0; i < count; i++) network.tick();
            return true;
        });
    }

    // ---- What it sees ----

    void awaitSockets(int count) {
        await(() -> onLoop(network::socketCount) >= count);
    }

    List<String> received() {
        return onLoop(() -> List.copyOf(received));
    }

    List<Introduction> heard() {
        return onLoop(network::heard);
    }

    List<NodeId> lost() {
        return onLoop(() -> List.copyOf(lost));
    }

    List<ProcessId> ended() {
        return onLoop(() -> List.copyOf(ended));
    }

    /// Introductions that the listener has received.
    List<Introduction> introduced() {
        return onLoop(() -> List.copyOf(heard));
    }

    List<PeerLink> links() {
        return onLoop(network::links);
    }

    PeerLink link(PeerNode other) {
        return links().stream()
                .filter(link -> link.node().equals(Optional.of(other.id)))
                .findFirst()
                .orElseThrow();
    }

    boolean reaches(PeerNode other) {
        return links().stream()
                .anyMatch(link -> link.node().equals(Optional.of(other.id))
                        && link.sendsSince().isPresent());
    }

    boolean isReachedBy(PeerNode other) {
        return links().stream()
                .anyMatch(link -> link.node().equals(Optional.of(other.id))
                        && link.receivesSince().isPresent());
    }

    String problem() {
        return links().stream()
                .map(PeerLink::problem)
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElse("");
    }

    /// Waits until a condition is met. A bug of the node ends the wait.
    void await(BooleanSupplier condition) {
        Waiting.await().until(() -> {
            if (condition.getAsBoolean()) return true;
            if (bug != null) throw new AssertionError(bug);
            return false;
        });
    }

    void awaitProblem(String part) {
        await(() -> problem().contains(part));
    }

    void awaitReceived(Predicate<List<String>> condition) {
        await(() -> condition.test(received()));
    }

    /// Waits until frames pass in both directions between this node and others.
    PeerNode awaitLinks(PeerNode... others) {
        for (PeerNode other : others) await(() -> reaches(other) && isReachedBy(other));
        return this;
    }

    @Override
    public void receive(NodeId from, byte[] frame) {
        received.add(from + ":" + (frame.length > 100 ? frame.length + " bytes" : new String(frame, UTF_8)));
    }

    @Override
    public void heard(Introduction said) {
        heard.add(said);
    }

    @Override
    public void lost(NodeId node) {
        lost.add(node);
    }

    @Override
    public void ended(ProcessId process) {
        ended.add(process);
    }

    @Override
    public void removed() {
        isRemoved = true;
    }

    /// True if another node has reported that this one was removed from its cluster.
    boolean isRemoved() {
        return isRemoved;
    }

    /// Stops regularly.
    @Override
    public void close() {
        onLoop(() -> {
            network.close();
            return true;
        });
        die();
        if (bug != null) throw new AssertionError(bug);
    }

    /// Ends everything at once, like a process that is killed.
    void die() {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
