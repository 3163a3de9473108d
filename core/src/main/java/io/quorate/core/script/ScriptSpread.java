package io.quorate.core.script;

import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.identity.NodeId;
import io.quorate.core.node.LibraryRequests;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.shard.LongScript;
import io.quorate.core.shard.ShardEnv;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Brings the scripts of `SCRIPT LOAD` to all nodes of a cluster, and `SCRIPT FLUSH` as well.
///
/// The command is answered when all nodes that can be reached have the script. A node that starts asks the others for
/// theirs, and so does one that is asked for a script that it lacks.
///
/// Libraries of functions spread in the same way until the log of `system` has them ([ClusterLibraries]). A node that
/// has some also names their version once a second, so that a node that was away gets them.
///
/// `SCRIPT KILL` and `FUNCTION KILL` end a script on any node, because clients do not know which one runs it.
///
/// All methods are called on the shard's thread.
public final class ScriptSpread implements PeerService {
    private static final int SCRIPT = 1;
    private static final int FLUSH = 2;
    private static final int TAKEN = 3;
    private static final int WANTED = 4;
    private static final int LIBRARIES = 5;
    private static final int KILL = 6;
    private static final int KILLED = 7;
    private static final int VERSION = 8;

    /// Time after which an order is sent again.
    private static final long REPEAT_NANOS = 100_000_000;

    /// Longest wait of a client for the other nodes.
    private static final long WAIT_NANOS = 1_000_000_000;

    /// Least time between two questions for all scripts.
    private static final long ASK_NANOS = 1_000_000_000;

    /// Interval at which the version of the libraries is sent.
    private static final long ANNOUNCE_NANOS = 1_000_000_000;

    /// An order to the other nodes that some of them have not taken yet.
    private record Order(
            Consumer<ByteSink> message, Set<NodeId> missing, long sinceNanos, Reply reply, Reply.Later answer) {}

    private final ScriptCache cache;
    private final Runnable forgetAll;
    private final Supplier<Libraries> libraries;
    private final Supplier<LongScript> longScript;
    private final Map<Long, Order> orders = new TreeMap<>();
    /// Answers to [#kill] that wait for other nodes, each with the best answer so far.
    private final Map<Long, Reply> kills = new TreeMap<>();

    /// Nodes that did not take the last order in time. Clients do not wait for them.
    private final Set<NodeId> silent = new TreeSet<>();

    private @Nullable PeerChannel carriage;
    private @Nullable ShardEnv env;
    private @Nullable ClusterLibraries clusterLibraries;
    private Supplier<? extends Collection<NodeId>> others = List::of;
    private long lastOrder;
    private long askedNanos;
    private boolean isTicking;
    private boolean isAnnouncing;

    /// @param forgetAll forgets all scripts of this node
    /// @param libraries the libraries of this node
    /// @param longScript the script that runs for long on this node
    public ScriptSpread(
            ScriptCache cache, Runnable forgetAll, Supplier<Libraries> libraries, Supplier<LongScript> longScript) {
        this.libraries = libraries;
        this.longScript = longScript;
        this.cache = cache;
        this.forgetAll = forgetAll;
    }

    /// Joins the other nodes of a cluster.
    ///
    /// @param nodes the other nodes at any time
    /// @param carry makes the sender of messages to other nodes, given their receiver:
    ///     [io.quorate.core.node.Replicas#carry]
    public void join(
            ShardEnv surroundings,
            Supplier<? extends Collection<NodeId>> nodes,
            Function<PeerService, PeerChannel> carry) {
        env = surroundings;
        others = nodes;
        carriage = carry.apply(this);
        askedNanos = surroundings.monotonicNanos() - ASK_NANOS;
        surroundings.schedule(ASK_NANOS, this::askFirst);
        beginAnnouncing();
    }

    /// Has changes of libraries committed to the cluster's log. Called once, after [#join].
    public void commitLibraries(LibraryRequests requests) {
        clusterLibraries = new ClusterLibraries(libraries.get(), this, requests, Objects.requireNonNull(env));
        requests.onChange(clusterLibraries::follow);
    }

    /// The way to change the cluster's libraries; null on a single node.
    @Nullable
    ClusterLibraries clusterLibraries() {
        return clusterLibraries;
    }

    private void askFirst() {
        if (env == null) return;
        if (others.get().isEmpty()) env.schedule(ASK_NANOS, this::askFirst);
        else ask();
    }

    // ---- Orders ----

    /// Brings a script to all nodes.
    ///
    /// @param mayWait whether the reply may come later, once the others have the script
    Reply load(Script script, Reply reply, boolean mayWait) {
        return order(sink -> sink.putBytes(script.source()), SCRIPT, reply, mayWait);
    }

    /// Has all nodes forget their scripts.
    Reply flush(boolean mayWait) {
        return order(_ -> {}, FLUSH, Reply.OK, mayWait);
    }

    /// Brings this node's libraries to all nodes.
    ///
    /// @param then as for [#catchUpWithMajority]
    void share(Consumer<Boolean> then) {
        long version = libraries.get().version();
        byte[] dump = libraries.get().dump();
        beginAnnouncing();
        orderMajority(sink -> putLibraries(sink, version, dump), LIBRARIES, then);
    }

    /// Gets the libraries of the other nodes that can be reached, if they are newer.
    ///
    /// @param then runs afterwards, perhaps inside the call
    public void catchUp(Runnable then) {
        catchUpWithMajority(_ -> then.run());
    }

    /// As [#catchUp].
    ///
    /// @param then learns whether a majority of the nodes has answered
    void catchUpWithMajority(Consumer<Boolean> then) {
        orderMajority(sink -> sink.putVarint(libraries.get().version()), VERSION, then);
    }

    private void orderMajority(Consumer<ByteSink> body, int kind, Consumer<Boolean> then) {
        if (!isMinority(silent)) silent.clear(); // the order needs some of them, and they may be back
        if (order(body, kind, Reply.OK, true) instanceof Reply.Later later) {
            Set<NodeId> missing = Objects.requireNonNull(orders.get(lastOrder)).missing();
            later.whenComplete(() -> then.accept(isMinority(missing)));
        } else {
            then.accept(true);
        }
    }

    private boolean isMinority(Set<NodeId> nodes) {
        return 2 * nodes.size() <= others.get().size();
    }

    /// Ends the script that runs on this node or, if there is none, on another one.
    ///
    /// @param isForFunctions as for [LongScript#kill]
    Reply kill(boolean isForFunctions, boolean mayWait) {
        Reply here = longScript.get().kill(isForFunctions);
        boolean hasOthers = env != null && !others.get().isEmpty();
        if (!LongScript.isNotBusy(here) || !mayWait || !hasOthers) return here;
        kills.put(lastOrder + 1, here);
        return order(sink -> sink.putByte(isForFunctions ? 1 : 0), KILL, here, true);
    }

    private static void putLibraries(ByteSink sink, long version, byte[] dump) {
        sink.putVarint(version);
        sink.putBytes(dump);
    }

    private Reply order(Consumer<ByteSink> body, int kind, Reply reply, boolean mayWait) {
        if (env == null || others.get().isEmpty()) return reply;
        long number = ++lastOrder;
        Consumer<ByteSink> message = sink -> {
            sink.putByte(kind);
            sink.putVarint(number);
            body.accept(sink);
        };
        var answer = new Reply.Later();
        var order = new Order(message, new TreeSet<>(others.get()), env.monotonicNanos(), reply, answer);
        orders.put(number, order);
        for (NodeId node : order.missing()) send(node, message);
        boolean isWaiting = mayWait && !silent.containsAll(order.missing());
        if (!isWaiting) answer.complete(reply);
        if (!isTicking) env.schedule(REPEAT_NANOS, this::tick);
        isTicking = true;
        return isWaiting ? answer : reply;
    }

    private void send(NodeId to, Consumer<ByteSink> message) {
        if (carriage != null) carriage.send(to, message);
    }

    private void tick() {
        if (env == null) return;
        isTicking = !orders.isEmpty();
        if (!isTicking) return;
        env.schedule(REPEAT_NANOS, this::tick);
        long now = env.monotonicNanos();
        for (Map.Entry<Long, Order> each : List.copyOf(orders.entrySet())) {
            Order order = each.getValue();
            if (now - order.sinceNanos() < WAIT_NANOS) {
                if (kills.containsKey(each.getKey())) continue; // it might end the next script as well
                for (NodeId node : order.missing()) send(node, order.message());
            } else {
                silent.addAll(order.missing());
                end(each.getKey(), order);
            }
        }
    }

    private void end(long number, Order order) {
        orders.remove(number);
        answer(number, order);
        kills.remove(number);
    }

    private void answer(long number, Order order) {
        if (!order.answer().isComplete()) order.answer().complete(kills.getOrDefault(number, order.reply()));
    }

    /// Asks the other nodes for their scripts, though not often.
    void ask() {
        if (env == null || env.monotonicNanos() - askedNanos < ASK_NANOS) return;
        askedNanos = env.monotonicNanos();
        for (NodeId node : others.get()) send(node, sink -> sink.putByte(WANTED));
    }

    /// Starts the timer that names the version, and that saves libraries which the disk has refused.
    void beginAnnouncing() {
        if (env == null || isAnnouncing || libraries.get().version() == 0) return;
        isAnnouncing = true;
        env.scheduleTick(ANNOUNCE_NANOS, this::announce);
    }

    private void announce() {
        if (env != null) env.scheduleTick(ANNOUNCE_NANOS, this::announce);
        libraries.get().save(); // the disk may have been full
        if (!libraries.get().areInLog()) others.get().forEach(this::sendVersion);
    }

    private void sendVersion(NodeId to) {
        send(to, sink -> {
            sink.putByte(VERSION);
            sink.putVarint(0);
            sink.putVarint(libraries.get().version());
        });
    }

    private void sendLibraries(NodeId to) {
        Libraries mine = libraries.get();
        if (mine.areInLog()) return;
        send(to, sink -> {
            sink.putByte(LIBRARIES);
            sink.putVarint(0);
            putLibraries(sink, mine.version(), mine.dump());
        });
    }

    // ---- What other nodes say ----

    @Override
    public MessageKind kind() {
        return MessageKind.SCRIPTS;
    }

    @Override
    public void receive(NodeId from, ByteSource message) {
        silent.remove(from);
        switch (message.getByte()) {
            case SCRIPT -> {
                long number = message.getVarint();
                add(message.getBytes(message.remaining()));
                take(from, number);
            }
            case FLUSH -> {
                long number = message.getVarint();
                forgetAll.run();
                take(from, number);
            }
            case TAKEN -> {
                long number = message.getVarint();
                Order order = orders.get(number);
                if (order == null) return;
                taken(from, number, order);
            }
            case KILL -> {
                long number = message.getVarint();
                Reply outcome = longScript.get().kill(message.getByte() == 1);
                String refusal = outcome instanceof Reply.Error(String why) ? why : "";
                send(from, sink -> {
                    sink.putByte(KILLED);
                    sink.putVarint(number);
                    sink.putText(refusal);
                });
            }
            case KILLED -> {
                long number = message.getVarint();
                String refusal = message.getText();
                Order order = orders.get(number);
                if (order == null) return;
                Reply outcome = refusal.isEmpty() ? Reply.OK : Reply.error(refusal);
                boolean isBetter = LongScript.isNotBusy(kills.getOrDefault(number, order.reply()));
                if (isBetter || refusal.isEmpty()) kills.put(number, outcome);
                if (refusal.isEmpty()) answer(number, order);
                taken(from, number, order);
            }
            case LIBRARIES -> {
                long number = message.getVarint();
                long version = message.getVarint();
                libraries.get().take(version, message.getBytes(message.remaining()));
                beginAnnouncing();
                take(from, number);
            }
            case VERSION -> {
                long number = message.getVarint();
                long its = message.getVarint();
                if (its < libraries.get().version()) sendLibraries(from);
                else if (its > libraries.get().version() && !libraries.get().areInLog()) sendVersion(from);
                take(from, number);
            }
            case WANTED -> {
                if (libraries.get().version() > 0) sendLibraries(from);
                for (Script script : new ArrayList<>(cache.loaded())) {
                    send(from, sink -> {
                        sink.putByte(SCRIPT);
                        sink.putVarint(0);
                        sink.putBytes(script.source());
                    });
                }
            }
            default -> {} // sent by a newer version
        }
    }

    private void taken(NodeId by, long number, Order order) {
        order.missing().remove(by);
        if (silent.containsAll(order.missing())) answer(number, order);
        if (order.missing().isEmpty()) end(number, order);
    }

    private void add(byte[] source) {
        Script known = cache.withSource(source);
        try {
            cache.addLoaded(known == null ? Script.of(source) : known);
        } catch (Refusal invalid) {
            // A newer version may know more flags. This node says that it lacks the script.
        }
    }

    private void take(NodeId from, long number) {
        if (number == 0) return;
        send(from, sink -> {
            sink.putByte(TAKEN);
            sink.putVarint(number);
        });
    }
}
