package io.quorate.core.script;

import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ReplyCodec;
import io.quorate.core.identity.ShardId;
import io.quorate.core.node.admin.LibraryRequests;
import io.quorate.core.rpc.MessageKind;
import io.quorate.core.rpc.PeerCalls;
import io.quorate.core.rpc.PeerChannel;
import io.quorate.core.rpc.PeerService;
import io.quorate.core.rpc.RequestId;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.request.ScriptSource;
import io.quorate.core.shard.script.LongScript;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Brings the scripts of `SCRIPT LOAD` to all nodes of a cluster, and `SCRIPT FLUSH` as well.
///
/// The command is answered when all nodes that can be reached have the script. A node that starts asks the others for
/// theirs, and so does one that is asked for a script that it lacks.
///
/// Libraries of functions are in the log of `system`. Until it has any, a node asks a majority for the newest file
/// `FUNCTIONS` before it changes them ([ClusterLibraries]).
///
/// `SCRIPT KILL` and `FUNCTION KILL` end a script on any node, and `FUNCTION STATS` asks all nodes, because clients do
/// not know which one runs it. The scripts of `EVAL` do not spread: a shard that lacks one [asks][#seek] for it.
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
    private static final int SOURCES = 9;
    private static final int RUNNING = 10;
    private static final int ANSWER = 11;

    /// Most hashes in one question. The cache keeps no more of the answers.
    private static final int SOUGHT_MAX = ScriptCache.EVALUATED_MAX;

    /// Time after which an order is sent again.
    private static final long REPEAT_NANOS = 100_000_000;

    /// Longest wait of a client for the other nodes.
    private static final long WAIT_NANOS = 1_000_000_000;

    /// Least time between two questions for all scripts.
    private static final long ASK_NANOS = 1_000_000_000;

    /// The start number in all request ids: these messages carry none.
    private static final long NO_START = 0;

    private final ScriptCache cache;
    private final Runnable forgetAll;
    private final Supplier<Libraries> libraries;
    private final Supplier<LongScript> longScript;

    /// Nodes that did not take the last order in time. Clients do not wait for them.
    private final Set<ShardId> silent = new TreeSet<>();

    private @Nullable PeerChannel channel;
    private @Nullable ShardEnv env;
    private @Nullable ClusterLibraries clusterLibraries;
    private Supplier<? extends Collection<ShardId>> others = List::of;
    private @Nullable PeerCalls<Reply> orders;
    /// Kills are sent once: a repetition might end the next script as well.
    private @Nullable PeerCalls<Reply> kills;

    private long askedNanos;

    private long flushCount;
    private long flushedNanos;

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
    ///     [io.quorate.core.node.host.Replicas#carry]
    public void join(
            ShardEnv surroundings,
            Supplier<? extends Collection<ShardId>> nodes,
            Function<PeerService, PeerChannel> carry) {
        env = surroundings;
        others = nodes;
        channel = carry.apply(this);
        orders = new PeerCalls<>(NO_START, surroundings, WAIT_NANOS, REPEAT_NANOS);
        kills = new PeerCalls<>(NO_START, surroundings, WAIT_NANOS);
        askedNanos = surroundings.monotonicNanos() - ASK_NANOS;
        surroundings.schedule(ASK_NANOS, this::askFirst);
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
        flushed();
        return order(_ -> {}, FLUSH, Reply.OK, mayWait);
    }

    private void flushed() {
        flushCount++;
        if (env != null) flushedNanos = env.monotonicNanos();
    }

    private boolean hasFlushedWithin(long nanos) {
        return flushCount > 0 && env != null && env.monotonicNanos() - flushedNanos < nanos;
    }

    /// Asks the other shards for some scripts. Right after a flush only those answer that have flushed, too.
    ///
    /// @param found receives each source once
    /// @param pause as for [SentScripts.Search#begin]
    public boolean seek(Set<String> hashes, Consumer<byte[]> found, Supplier<Runnable> pause) {
        List<String> asked = hashes.stream().limit(SOUGHT_MAX).toList();
        Set<String> lacking = new TreeSet<>(asked);
        long flushes = flushCount;
        boolean followsFlush = hasFlushedWithin(WAIT_NANOS);
        var over = new Reply.Later();
        Consumer<ByteSink> question = sink -> {
            sink.putByte(followsFlush ? 1 : 0);
            asked.forEach(sink::putText);
        };
        Consumer<Reply> each = answer -> {
            if (flushes != flushCount || !(answer instanceof Reply.Array(List<Reply> sources))) return;
            for (Reply source : sources)
                if (source instanceof Reply.Bulk bulk && lacking.remove(Script.hash(bulk.bytes())))
                    found.accept(bulk.bytes());
            if (lacking.isEmpty()) complete(over, Reply.OK);
        };
        order(orders, question, SOURCES, each, _ -> complete(over, Reply.OK));
        if (over.isComplete()) return false;
        over.whenComplete(pause.get());
        return true;
    }

    private Reply sources(ByteSource question) {
        boolean isBehind = question.getByte() == 1 && !hasFlushedWithin(2 * WAIT_NANOS);
        List<Reply> sources = new ArrayList<>();
        for (long bytes = 0; !isBehind && question.remaining() > 0 && bytes < HeldScripts.BYTES_MAX; ) {
            ScriptSource source = cache.sent().known(question.getText());
            if (source == null) continue;
            sources.add(Reply.bulk(source.bytes()));
            bytes += source.memoryBytes();
        }
        return Reply.array(sources);
    }

    /// Answers with the script that runs on this shard or, if there is none, on another one.
    ///
    /// @param reply makes the reply from a result of [FunctionCommands#running]
    Reply running(UnaryOperator<Reply> reply, boolean mayWait) {
        Reply here = FunctionCommands.running(longScript.get());
        if (!here.equals(Reply.NULL) || !mayWait) return reply.apply(here);
        var answer = new Reply.Later();
        Consumer<Reply> each = there -> {
            if (!there.equals(Reply.NULL)) complete(answer, reply.apply(there));
        };
        order(orders, _ -> {}, RUNNING, each, _ -> complete(answer, reply.apply(here)));
        return answer.isComplete() ? reply.apply(here) : answer;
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
        if (!isMinority(silent)) silent.clear(); // the order needs some of them, and they may be back
        long version = libraries.get().version();
        order(orders, sink -> sink.putVarint(version), VERSION, _ -> {}, missing -> then.accept(isMinority(missing)));
    }

    private boolean isMinority(Set<ShardId> nodes) {
        return 2 * nodes.size() <= others.get().size();
    }

    /// Ends the script that runs on this node or, if there is none, on another one.
    ///
    /// @param isForFunctions as for [LongScript#kill]
    Reply kill(boolean isForFunctions, boolean mayWait) {
        Reply here = longScript.get().kill(isForFunctions);
        if (!LongScript.isNotBusy(here) || !mayWait) return here;
        var answer = new Reply.Later();
        List<Reply> refusals = new ArrayList<>();
        order(
                kills,
                sink -> sink.putByte(isForFunctions ? 1 : 0),
                KILL,
                outcome -> {
                    if (outcome.equals(Reply.OK)) complete(answer, outcome);
                    else if (!LongScript.isNotBusy(outcome)) refusals.add(outcome);
                },
                _ -> complete(answer, refusals.isEmpty() ? here : refusals.getFirst()));
        return answer.isComplete() ? here : answer;
    }

    private static void complete(Reply.Later answer, Reply reply) {
        if (!answer.isComplete()) answer.complete(reply);
    }

    private Reply order(Consumer<ByteSink> body, int kind, Reply reply, boolean mayWait) {
        var answer = new Reply.Later();
        order(orders, body, kind, _ -> {}, _ -> answer.complete(reply));
        return mayWait && !answer.isComplete() ? answer : reply;
    }

    /// Sends an order to all other nodes.
    ///
    /// @param each receives the answer of each node
    /// @param then receives the nodes that are missing, once none of them is waited for; perhaps inside the call
    private void order(
            @Nullable PeerCalls<Reply> calls,
            Consumer<ByteSink> body,
            int kind,
            Consumer<Reply> each,
            Consumer<Set<ShardId>> then) {
        if (calls == null) {
            then.accept(new TreeSet<>());
            return;
        }
        var call = calls.call(others.get(), (node, id) -> send(node, kind, id.number(), body));
        var over = new Reply.Later();
        over.whenComplete(() -> then.accept(call.silent()));
        call.onAnswer((_, outcome) -> {
            each.accept(outcome);
            if (silent.containsAll(call.silent())) complete(over, Reply.OK);
        });
        call.onEnd(missing -> {
            silent.addAll(missing);
            complete(over, Reply.OK);
        });
        if (silent.containsAll(call.silent())) complete(over, Reply.OK);
    }

    /// @param number of the order; 0 for a message that wants no answer
    private void send(ShardId to, int kind, long number, Consumer<ByteSink> body) {
        send(to, sink -> {
            sink.putByte(kind);
            sink.putVarint(number);
            body.accept(sink);
        });
    }

    private void send(ShardId to, Consumer<ByteSink> message) {
        if (channel != null) channel.send(to, message);
    }

    /// Asks the other nodes for their scripts, though not often.
    void ask() {
        if (env == null || env.monotonicNanos() - askedNanos < ASK_NANOS) return;
        askedNanos = env.monotonicNanos();
        for (ShardId node : others.get()) send(node, sink -> sink.putByte(WANTED));
    }

    private void sendLibraries(ShardId to) {
        Libraries mine = libraries.get();
        if (mine.areInLog()) return;
        send(to, LIBRARIES, 0, sink -> {
            sink.putVarint(mine.version());
            sink.putBytes(mine.dump());
        });
    }

    // ---- What other nodes say ----

    @Override
    public MessageKind kind() {
        return MessageKind.SCRIPTS;
    }

    @Override
    public void receive(ShardId from, ByteSource message) {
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
                flushed();
                take(from, number);
            }
            case SOURCES -> answer(from, message.getVarint(), sources(message));
            case RUNNING -> answer(from, message.getVarint(), FunctionCommands.running(longScript.get()));
            case ANSWER -> {
                var id = new RequestId(NO_START, message.getVarint());
                if (orders != null) orders.answered(from, id, ReplyCodec.decode(message));
            }
            case TAKEN -> answered(orders, from, message.getVarint(), "");
            case KILL -> {
                long number = message.getVarint();
                Reply outcome = longScript.get().kill(message.getByte() == 1);
                String refusal = outcome instanceof Reply.Error(String why) ? why : "";
                send(from, KILLED, number, sink -> sink.putText(refusal));
            }
            case KILLED -> answered(kills, from, message.getVarint(), message.getText());
            case LIBRARIES -> {
                long number = message.getVarint();
                long version = message.getVarint();
                libraries.get().take(version, message.getBytes(message.remaining()));
                if (clusterLibraries != null) clusterLibraries.look();
                take(from, number);
            }
            case VERSION -> {
                long number = message.getVarint();
                long its = message.getVarint();
                long own = libraries.get().version();
                if (its < own) sendLibraries(from);
                else if (its > own && !libraries.get().areInLog()) send(from, VERSION, 0, sink -> sink.putVarint(own));
                take(from, number);
            }
            case WANTED -> {
                for (Script script : new ArrayList<>(cache.loaded())) {
                    send(from, SCRIPT, 0, sink -> sink.putBytes(script.source()));
                }
            }
            default -> {} // sent by a newer version
        }
    }

    private void answer(ShardId to, long number, Reply answer) {
        send(to, ANSWER, number, sink -> ReplyCodec.encode(answer, sink));
    }

    private static void answered(@Nullable PeerCalls<Reply> calls, ShardId from, long number, String refusal) {
        Reply outcome = refusal.isEmpty() ? Reply.OK : Reply.error(refusal);
        if (calls != null) calls.answered(from, new RequestId(NO_START, number), outcome);
    }

    private void add(byte[] source) {
        Script known = cache.withSource(source);
        try {
            cache.addLoaded(known == null ? Script.of(source) : known);
        } catch (Refusal invalid) {
            // A newer version may know more flags. This node says that it lacks the script.
        }
    }

    private void take(ShardId from, long number) {
        if (number != 0) send(from, TAKEN, number, _ -> {});
    }
}
