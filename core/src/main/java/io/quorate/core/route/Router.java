package io.quorate.core.route;

import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.identity.ShardId;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.rpc.Timers;
import io.quorate.core.rule.Fault;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.env.ReplyMemory;
import io.quorate.core.shard.forwarding.RemoteLeaders;
import io.quorate.core.shard.forwarding.Route;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Forwards requests to the leaders of their partitions, and carries out requests that other nodes forward.
///
/// All methods are called on the shard's thread, and none blocks.
public final class Router implements RemoteLeaders, PeerService {
    /// Callbacks to the node.
    public interface Env extends Timers {
        /// Reports an event.
        void happened(RouteEvent event);
    }

    /// Interval of checks while requests are under way: a few within the shortest failover.
    private static final long TICK_NANOS = 25_000_000;
    /// Interval of checks while none are.
    private static final long IDLE_TICK_NANOS = 1_000_000_000;
    /// A tick that is late by this much means that this process was paused.
    private static final long PAUSE_NANOS = 500_000_000;

    /// Time for requests of other nodes after which heartbeats and other clients get their turn.
    private static final long WORK_NANOS_MAX = 20_000_000;

    /// A link may fill this part of the memory for replies, but no less than some large requests.
    private static final int LINK_SHARE = 4;

    private static final long LINK_BYTES_LEAST = 256 << 10;
    /// Round trips of an election of the controller, of its decision, and of a takeover.
    private static final int FAILOVER_ROUND_TRIPS = 8;

    private Consumer<ByteSource> publisher = _ -> {};
    private final ProcessId self;
    private final ShardId own;
    private final Env env;
    private final Leaders leaders;
    private final RouteConfig config;
    private final Rules rules;
    private final PeerChannel carriage;
    private final Reply overloaded;
    /// Links for requests of this shard, by their target.
    private final Map<ShardId, Link> links = new TreeMap<>();
    /// Links for requests of other shards, by their origin.
    private final Map<ShardId, Inlet> inlets = new TreeMap<>();
    /// Routes that have had unanswered requests since the last tick.
    private final Map<Long, ClientRoute> busy = new TreeMap<>();
    /// Tasks of the routes whose clients are leaving: see [Route#beforePresence].
    private final Map<Long, Consumer<Link>> leaving = new TreeMap<>();
    /// Replies to be delivered after this turn's messages: a client may send the next request from inside the call.
    private final ArrayDeque<Runnable> told = new ArrayDeque<>();

    private @Nullable Shard shard;
    /// That of the shard; without a limit until there is one.
    private ReplyMemory replyMemory;
    private long bytes;
    private long spentNanos;
    private boolean isResting;
    private int restCount;
    private int receivingCount;
    private long lastRouteId;
    private long lastLinkNumber;
    /// Numbers the scheduled ticks: only the newest runs.
    private long tickNumber;
    private long tickDueNanos = Long.MAX_VALUE;

    /// Creates a router that forwards requests. It carries out those of other nodes once it has a shard: see [#serve].
    ///
    /// @param carriage makes the sender of messages to other nodes, given their receiver:
    ///     [io.quorate.core.node.host.Replicas#carry]
    public Router(
            ProcessId self,
            int shardNumber,
            Env env,
            Leaders leaders,
            RouteConfig config,
            Rules rules,
            Function<PeerService, PeerChannel> carriage) {
        this.self = self;
        own = new ShardId(self.node(), shardNumber);
        if (rules.hold(Rule.ROUTE_NAMES_ITS_SHARD)) lastRouteId = own.firstSerial();
        this.env = env;
        replyMemory = new ReplyMemory(env);
        this.leaders = leaders;
        this.config = config;
        this.rules = rules;
        this.carriage = carriage.apply(this);
        overloaded = Reply.error("OVERLOADED requests of more than " + config.bytesMax()
                + " bytes wait for other nodes: nothing was done, try again later");
    }

    /// Begins to carry out requests that other nodes forward.
    public void serve(Shard carriesOut) {
        shard = carriesOut;
        replyMemory = carriesOut.replyMemory();
        replyMemory.whenReceiving(() -> {
            // The links take turns to be first.
            List<Link> all = new ArrayList<>(links.values());
            Collections.rotate(all, receivingCount++);
            all.forEach(Link::takeAnswers);
        });
    }

    /// Most bytes of requests, and of answers, under way between two shards. A small node has many links, too.
    long linkBytesMax() {
        return Math.min(config.linkBytesMax(), Math.max(LINK_BYTES_LEAST, replyMemory.bytesMax() / LINK_SHARE));
    }

    ReplyMemory replyMemory() {
        return replyMemory;
    }

    /// The version of a partition's span, as this node knows it.
    long spanVersion(int partition) {
        return shard == null ? 0 : shard.partitions().spanVersion(partition);
    }

    // ---- For the shard ----

    @Override
    public Optional<Route> open() {
        return Optional.of(new ClientRoute(++lastRouteId, this, config));
    }

    @Override
    public Optional<String> addressOfLeader(int partition, boolean isTls) {
        return leaders.of(partition)
                .filter(leads -> !leads.process().equals(self))
                .flatMap(leads ->
                        isTls ? leaders.tlsDirectAddress(leads.process()) : leaders.directAddress(leads.process()));
    }

    @Override
    public long epochOf(int partition) {
        return leaders.of(partition).map(Leaders.Leadership::epoch).orElse(0L);
    }

    @Override
    public boolean isLeaderHeard(int partition) {
        return leaders.of(partition)
                .map(Leaders.Leadership::process)
                .filter(process -> !isLost(process) && !seemsEnded(process))
                .isPresent();
    }

    @Override
    public Optional<NodeId> nodeOfNearerCopy(int partition) {
        return nearerCopy(partition).map(copy -> copy.process().node());
    }

    @Override
    public Optional<String> outage() {
        return leaders.outage();
    }

    // ---- For routes and links ----

    long nowNanos() {
        return env.monotonicNanos();
    }

    Rules rules() {
        return rules;
    }

    void happened(RouteEvent event) {
        env.happened(event);
    }

    Optional<Leaders.Leadership> leader(int partition) {
        return leaders.of(partition);
    }

    /// See [Leaders#nearerCopy].
    Optional<Leaders.Leadership> nearerCopy(int partition) {
        return leaders.nearerCopy(partition);
    }

    /// The round trip to a node; 0 if it is next door.
    long nanosTo(NodeId node) {
        return leaders.distances().nanosTo(node);
    }

    /// The time for which a request is offered to leaders: a failover takes longer between distant nodes.
    long patienceNanos() {
        return config.patience().toNanos()
                + FAILOVER_ROUND_TRIPS * leaders.distances().farthestNanos();
    }

    /// False once the requests of other nodes have taken so much time that the thread should do other work first.
    boolean hasTime() {
        if (spentNanos < WORK_NANOS_MAX) return true;
        if (!isResting) {
            isResting = true;
            env.schedule(1, () -> {
                isResting = false;
                spentNanos = 0;
                // The inlets take turns to be first.
                List<Inlet> all = new ArrayList<>(inlets.values());
                Collections.rotate(all, restCount++);
                all.forEach(Inlet::takeWhatMay);
            });
        }
        return false;
    }

    /// Counts the time that a request of another node has taken.
    void spent(long nanos) {
        spentNanos += nanos;
    }

    /// A name that no other route of the cluster has, now or later.
    byte[] nameOf(long routeId) {
        var sink = new ByteSink(32);
        self.node().encode(sink);
        sink.putVarint(self.start());
        sink.putVarint(routeId);
        return sink.toByteArray();
    }

    /// True if a process is known to have ended, or its node to be down.
    boolean isLost(ProcessId process) {
        return !process.equals(self) && (leaders.isLost(process.node()) || leaders.hasEnded(process));
    }

    /// See [Leaders#seemsEnded].
    boolean seemsEnded(ProcessId process) {
        return leaders.seemsEnded(process);
    }

    /// The display name of a node.
    String name(NodeId node) {
        return leaders.name(node);
    }

    /// True if there is memory for one more request.
    boolean admit(long more) {
        if (bytes > 0 && bytes + more > config.bytesMax()) return false;
        bytes += more;
        return true;
    }

    void release(long less) {
        bytes -= less;
    }

    Reply overloaded() {
        return overloaded;
    }

    void becameBusy(ClientRoute route) {
        if (route.isListed) return; // so a tick is due already
        busy.put(route.id(), route);
        route.isListed = true;
        tickWithin(TICK_NANOS);
    }

    void closed(ClientRoute route) {
        busy.remove(route.id());
        route.isListed = false;
        leaving.remove(route.id());
    }

    void beforePresence(ClientRoute route, Consumer<Link> task) {
        leaving.put(route.id(), task);
    }

    /// Lets the clients that are leaving end their sessions on a link, before it says that the others are there.
    void dropLeavers(Link link) {
        for (Consumer<Link> task : List.copyOf(leaving.values())) task.accept(link);
    }

    /// The link to a process; null if the process has ended, or if requests to an earlier process of its node are still
    /// to be given up.
    @Nullable
    Link linkTo(Leaders.Leadership leads) {
        ProcessId target = leads.process();
        // A restarted node may believe that it still leads: its former process takes no requests.
        boolean isFormerSelf = target.node().equals(self.node()) && !target.equals(self);
        if (isFormerSelf && rules.hold(Rule.FORMER_SELF_IS_NOT_ASKED)) return null;
        if (leaders.hasEnded(target)) return null; // a request that is not sent is certainly not carried out
        Link known = links.get(leads.shard());
        if (known != null) {
            long start = known.name().target().start();
            if (start == target.start()) return known;
            // Lost requests are sent again first; clients are told after this call returns.
            if (start < target.start()) later(() -> lose(known, "has gone"));
            return null;
        }
        var link =
                new Link(new LinkName(self, own.number(), target, leads.shardNumber(), ++lastLinkNumber), config, this);
        links.put(leads.shard(), link);
        return link;
    }

    void say(ShardId to, RouteMessage message) {
        tickWithin(TICK_NANOS);
        if (to.equals(own)) {
            env.schedule(0, () -> take(message));
        } else {
            carriage.send(to, message::encode);
        }
    }

    /// Delivers a reply after this turn's messages.
    void later(Runnable telling) {
        if (told.isEmpty()) env.schedule(0, this::tell);
        told.add(telling);
    }

    private void tell() {
        for (int count = told.size(); count > 0; count--) told.remove().run();
        if (!told.isEmpty()) env.schedule(0, this::tell);
    }

    // ---- What other nodes say ----

    @Override
    public MessageKind kind() {
        return MessageKind.FORWARDING;
    }

    @Override
    public void receive(ShardId from, ByteSource message) {
        take(RouteMessage.decode(from, own, message));
    }

    private void take(RouteMessage message) {
        tickWithin(TICK_NANOS);
        switch (message) {
            case RouteMessage.Asking asking -> take(asking);
            case RouteMessage.Answering answering -> {
                Link link = links.get(answering.link().to());
                if (link != null && link.name().equals(answering.link())) link.receive(answering);
            }
            case RouteMessage.Closed closed -> {
                Link link = links.get(closed.link().to());
                if (link != null && link.name().equals(closed.link())) lose(link, "has gone");
            }
        }
    }

    private void take(RouteMessage.Asking asking) {
        LinkName name = asking.link();
        ShardId from = name.from();
        if (!name.target().equals(self)) {
            say(from, new RouteMessage.Closed(name));
            return;
        }
        Shard carriesOut = shard;
        if (carriesOut == null) return; // the sender repeats it
        Inlet inlet = inlets.get(from);
        if (inlet == null || inlet.name().isBefore(name)) {
            if (inlet != null) close(inlet);
            inlet = new Inlet(name, config, this, carriesOut, rules);
            inlets.put(from, inlet);
        }
        if (!inlet.name().equals(name) || inlet.isClosed()) {
            say(from, new RouteMessage.Closed(name));
            return;
        }
        inlet.receive(asking);
    }

    private void close(Inlet inlet) {
        if (inlet.hasSessions()) happened(RouteEvent.PROCESS_FORGOTTEN);
        inlet.close();
    }

    /// Gives up a link whose target process has ended or is silent.
    private void lose(Link link, String why) {
        if (!links.remove(link.name().to(), link)) return;
        List<Session> sessions = link.close();
        if (!sessions.isEmpty()) happened(RouteEvent.LINK_LOST);
        String whole = name(link.name().target().node()) + " " + why;
        for (Session session : sessions) session.route().giveUp(session, whole);
    }

    // ---- What is due ----

    private void tickWithin(long delayNanos) {
        long due = nowNanos() + delayNanos;
        if (tickDueNanos <= due) return;
        tickDueNanos = due;
        long number = ++tickNumber;
        env.schedule(delayNanos, () -> {
            if (number == tickNumber) tick();
        });
    }

    /// Most routes are busy again within a tick, so they stay listed between their requests.
    private void forgetIdleRoutes() {
        busy.values().forEach(route -> route.isListed = route.isBusy());
        busy.values().removeIf(route -> !route.isListed);
    }

    private void tick() {
        long now = nowNanos();
        if (now - tickDueNanos > PAUSE_NANOS) {
            links.values().forEach(link -> link.forgive(now));
            inlets.values().forEach(inlet -> inlet.forgive(now));
        }
        tickDueNanos = Long.MAX_VALUE;
        forgetIdleRoutes();
        for (ClientRoute route : List.copyOf(busy.values())) route.tick(now);
        for (Link link : List.copyOf(links.values())) {
            ProcessId target = link.name().target();
            boolean isHeardOf = link.tick(now)
                    || leaders.isInTouch(target.node())
                    || link.name().to().isBeside(own);
            if (link.isBusy() && rules.strikes(Fault.LOST_LINK)) isHeardOf = false;
            if (leaders.hasEnded(target)) lose(link, "has gone");
            else if (!isHeardOf)
                lose(link, "has said nothing for " + config.silence().toSeconds() + " s");
        }
        for (Inlet inlet : inlets.values()) {
            if (!inlet.tick(now) || leaders.hasEnded(inlet.name().origin())) close(inlet);
            else if (inlet.isBusy() && rules.strikes(Fault.CLOSED_INLET)) close(inlet);
        }
        forgetIdleRoutes();
        boolean isBusy = !busy.isEmpty()
                || links.values().stream().anyMatch(Link::isBusy)
                || inlets.values().stream().anyMatch(Inlet::isBusy);
        boolean hasSessions = links.values().stream().anyMatch(link -> !link.isIdle())
                || inlets.values().stream().anyMatch(Inlet::hasSessions);
        if (isBusy) tickWithin(TICK_NANOS);
        else if (hasSessions) tickWithin(IDLE_TICK_NANOS);
    }

    /// Sets the receiver of the messages that this shard's clients have published in forwarded requests.
    public void publishWith(Consumer<ByteSource> receiver) {
        publisher = receiver;
    }

    void publish(Reply.Bulk message) {
        publisher.accept(new ByteSource(message.bytes(), message.offset(), message.length()));
    }
}
