package io.quorate.core.shard.forwarding;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;
import static io.quorate.core.shard.request.Verdict.Signal.TAKEN;

import io.quorate.core.command.Command;
import io.quorate.core.command.Reply;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.bulk.BulkRequests;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.multi.TransactionCommands;
import io.quorate.core.shard.multi.Watches;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Address;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Invocation;
import io.quorate.core.shard.request.PendingReply;
import io.quorate.core.shard.request.Receipt;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.session.AwayCounts;
import io.quorate.core.shard.session.CausalRequests;
import io.quorate.core.shard.session.ClientSession;
import io.quorate.core.shard.session.LevelCommands;
import io.quorate.core.shard.session.Receipts;
import io.quorate.core.shard.session.SessionCommands;
import io.quorate.core.shard.session.SessionState;
import io.quorate.core.shard.slots.SlotMap;
import io.quorate.core.table.ReadLevel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Forwards requests whose partitions another node leads, or tells their clients which node leads.
///
/// A parameter `refusal` is the reason why this node does not carry a request out. It is the reply if no other node
/// does, either.
public record Forwarding(ShardContext shard, RemoteLeaders leaders, Watches watches, AwaitedWatches awaited) {
    private static final Tag<ForwardingState> STATE = new Tag<>();
    public static final Reply NOT_YET =
            Reply.error("TRYAGAIN nobody has carried out a request before this one: nothing was done");
    private static final Reply OTHER_SPAN =
            Reply.error("TRYAGAIN keys are moving between partitions: nothing was done");
    private static final byte[][] MULTI = {"MULTI".getBytes(StandardCharsets.US_ASCII)};
    private static final Reply BEHIND_ANOTHER =
            Reply.error("TRYAGAIN a request before this one was refused: nothing was done");

    private static final class ForwardingState {
        /// The connection's route to other nodes; null before its first forwarded request.
        private @Nullable Route route;
        /// True if a request of another node was sent back. It will come again, and no later one may overtake it.
        private boolean isBroken;

        /// `Partitions#spansIndex` when the connection's requests that are under way were routed.
        private long spansIndex;

        /// Null until a request has come back because its keys have moved.
        private @Nullable Redo redo;
    }

    private static ForwardingState stateOf(Connection connection) {
        return connection.state(STATE, ForwardingState::new);
    }

    /// The route of a connection; null if it has forwarded nothing.
    public static @Nullable Route routeOf(Connection connection) {
        ForwardingState state = connection.find(STATE);
        return state == null ? null : state.route;
    }

    /// The route of a connection, which is opened if need be; null if there are no other nodes.
    @Nullable
    public Route open(Connection connection) {
        ForwardingState state = stateOf(connection);
        if (state.route != null) return state.route;
        state.route = leaders.open().orElse(null);
        if (state.route != null) state.route.touchKeysIf(connection.client()::touchesKeys);
        return state.route;
    }

    /// Closes the route of a disconnected client.
    ///
    /// @param disconnect closes a connection that stands in for it
    public static void forget(Connection connection, Consumer<Connection> disconnect) {
        ForwardingState state = connection.find(STATE);
        if (state != null && state.route != null) state.route.close();
        if (state != null && state.redo != null) disconnect.accept(state.redo.connection());
    }

    // ---- Decisions ----

    public OwnWriteReads ownWrites() {
        return new OwnWriteReads(shard, leaders);
    }

    /// Refuses the next request of another node if an earlier one was sent back, or if it was routed by another span.
    ///
    /// @return whether the request was refused
    public boolean refuses(Connection connection, Address address) {
        if (!connection.isNode()) return false;
        ForwardingState state = stateOf(connection);
        if (!state.isBroken && isInSpan(address)) return false;
        Reply refusal = state.isBroken ? BEHIND_ANOTHER : OTHER_SPAN;
        breakOff(connection);
        shard.gate().answer(connection, notDone(refusal));
        return true;
    }

    /// Takes no more requests of another node's client on a connection.
    private void breakOff(Connection connection) {
        stateOf(connection).isBroken = true;
        if (MultiState.isWatching(connection)) watches.detach(connection);
    }

    private boolean isInSpan(Address address) {
        return address.spanVersion() == shard.partitions().spanVersion(address.partition())
                || !shard.rules().hold(Rule.REQUEST_NAMES_SPAN);
    }

    /// Sends a request of another node back if keys have moved while it waited.
    public Verdict refuseIfMoved(Request request) {
        return isInSpan(request.address()) ? CONTINUE : sendBack(request, OTHER_SPAN);
    }

    /// Pauses a request until the earlier ones are answered, if keys have moved since they were routed. One of them
    /// may come back, and must then reach its new partition first.
    public Verdict followMoves(Request request) {
        long index = shard.partitions().spansIndex();
        Connection connection = request.connection();
        if (index == 0 || connection.isNode() || stateOf(connection).spansIndex == index) return CONTINUE;
        if (connection.heldCount() == 0 || !shard.rules().hold(Rule.CONNECTION_TURNS_IN_ORDER)) {
            stateOf(connection).spansIndex = index;
            return CONTINUE;
        }
        shard.scheduler().awaitEarlier(request);
        return TAKEN;
    }

    /// Carries out a part of a split request as a request of its own, because its keys have moved.
    public void redo(Request request, byte[][] words, Consumer<Reply> then) {
        Connection connection = request.connection();
        redoOf(connection)
                .add(
                        Redo.Terms.of(connection),
                        List.<byte[][]>of(request.options().sent(words)),
                        answered -> then.accept(answered.reply()));
    }

    private Redo redoOf(Connection connection) {
        ForwardingState state = stateOf(connection);
        if (state.redo == null) state.redo = new Redo(shard, connection);
        return state.redo;
    }

    /// A request as its client has sent it; for `EXEC` the whole transaction.
    private static List<byte[][]> sent(Request request, List<Invocation> parts) {
        List<byte[][]> all = new ArrayList<>();
        if (request.isExec()) all.add(MULTI);
        for (Invocation part : parts) all.add(part.options().sent(part.arguments()));
        all.add(request.options().sent(request.arguments()));
        return all;
    }

    /// True if a request must go to another node, whichever node leads: behind earlier requests that are on
    /// their way, or to the node that watches its keys.
    public static boolean mustFollow(Request request) {
        Route route = routeOf(request.connection());
        Target target = request.target();
        if (route == null || target.number() < 0 || request.mayBeStale()) return false;
        return route.isUnderWay(target.number())
                || request.isExec() && MultiState.of(request.connection()).watchesElsewhere();
    }

    /// True if a request that this node refuses is forwarded; false if it is [sent back][#sendBack].
    public boolean isForwarded(Request request) {
        Target target = request.target();
        if (isOverloaded(request)) return false;
        return switch (request.connection().kind()) {
            case PLAIN -> true;
            // A client's map shows only the leaders of `default`: redirected for another table, the client would come
            // back for ever. A causal reader would leave its session behind.
            case DIRECT ->
                !shard.partitions().isOnMap(target.number(), MultiState.keysOf(request))
                        || BulkRequests.hasToken(request.command())
                        || target.isCausal() && target.mayBeStale()
                        || isOnOtherShard(target);
            case REMOTE -> false;
        };
    }

    private boolean isOnOtherShard(Target target) {
        SlotMap map = shard.partitions().map().orElse(null);
        return map != null && map.isOnOtherShard(target.number(), target.mayBeStale());
    }

    private static boolean isOverloaded(Request request) {
        return request.log().epoch() != 0 && request.epoch() == 0;
    }

    /// Refuses a request, or redirects its client to the leader.
    public Verdict sendBack(Request request, Reply refusal) {
        if (!request.connection().isNode())
            return new Verdict.Refuse(isOverloaded(request) ? refusal : moved(request, refusal));
        if (!request.isUnasked()) breakOff(request.connection());
        return new Verdict.Answer(notDone(refusal));
    }

    /// Has another replica carry out a request, because this one must not, although it serves others.
    public Verdict pass(Request request, Reply refusal) {
        return request.connection().isNode() ? sendBack(request, refusal) : forward(request, refusal);
    }

    private static PendingReply notDone(Reply refusal) {
        return PendingReply.released(refusal).refuse(refusal);
    }

    /// Redirects a client that keeps a map of the cluster, if the leader is known.
    private Reply moved(Request request, Reply refusal) {
        List<byte[]> keys = request.command().keysOf(request.arguments());
        if (keys.isEmpty()) return refusal; // a transaction: its commands were redirected when they were queued
        int partition = request.target().number();
        int slot = HashSlot.of(keys.getFirst());
        boolean isTls = request.connection().client().isTls();
        Optional<String> address = leaders.addressOfLeader(partition, isTls);
        if (address.isPresent()) return Reply.error("MOVED " + slot + " " + address.get());
        if (leaders.addressOfLeader(partition, !isTls).isEmpty()) return refusal;
        return Reply.error("CLUSTERDOWN the leader of slot " + slot + " has no " + (isTls ? "tls-" : "")
                + "direct-port: nothing was done");
    }

    // ---- The way there and back ----

    /// Has another node carry out a request. The connection goes on meanwhile, unless watches are involved.
    public Verdict forward(Request request, Reply refusal) {
        Connection connection = request.connection();
        Route route = open(connection);
        if (route == null) return new Verdict.Refuse(refusal);
        MultiState multi = MultiState.of(connection);
        if (TransactionCommands.isWatch(request.command()))
            return new ForwardedWatch(this, route, request).begin(refusal);
        // The leader does not have all watches, and no transaction over partitions can ask for them.
        if (request.isExec() && multi.keepsWatches()) return Verdict.answer(Reply.NULL_ARRAY);
        if (request.isExec() && multi.watchesElsewhere()) return new ForwardedWatch(this, route, request).exec(refusal);
        List<byte[][]> requests =
                request.isExec() ? multi.handOver(wordsOf(request)) : List.<byte[][]>of(wordsOf(request));
        int before = connection.database();
        Redo.Terms terms = Redo.Terms.of(connection);
        List<Invocation> parts = request.isExec() ? List.copyOf(multi.queued()) : List.of();
        int behind = request.isExec() ? multi.databaseAfter(before) : before;
        connection.select(behind);
        Target target = request.target();
        var held = PendingReply.waiting(refusal, target.mayWrite()); // if this shard stops, the outcome is unknown
        AwayCounts away = SessionState.of(connection).away();
        away.add(target, 1);
        Runnable done = () -> {
            // A transaction that was not carried out has selected nothing.
            boolean isUndone = !(held.reply() instanceof Reply.Array) && connection.database() == behind;
            if (isUndone) connection.select(before);
            away.add(target, -1);
            shard.gate().deliver(connection);
        };
        Consumer<Route.Answered> then = answered -> {
            if (!Route.isMoved(answered.reply())) {
                take(request, answered, held, true);
                done.run();
                return;
            }
            held.whenFirst(() -> redoOf(connection).add(terms, sent(request, parts), again -> {
                held.replaceWith(again.reply());
                again.receipt().ifPresent(receipt -> held.got(receipt, false));
                done.run();
            }));
            shard.gate().deliver(connection);
        };
        route.ask(asked(request, requests, Route.Watch.NONE, refusal, then));
        return new Verdict.Answer(held);
    }

    /// The question that has the leader of a request's partition carry it out.
    Route.Asked asked(
            Request request, List<byte[][]> requests, Route.Watch watch, Reply refusal, Consumer<Route.Answered> then) {
        Target target = request.target();
        boolean publishes = request.isExec() && publishes(MultiState.partsOf(request));
        return new Route.Asked(
                request.connection().client().user(),
                target.number(),
                requests,
                target.mayWrite() || publishes && shard.rules().hold(Rule.MESSAGE_IS_NOT_REPEATED),
                watch,
                refusal,
                then,
                shard.partitions().spanVersion(target.number()),
                request.mayBeStale(),
                shard.rules().hold(Rule.REQUEST_BRINGS_SCRIPTS) ? request.scripts() : List.of());
    }

    /// True if a transaction has a message. Like a write, it is not sent again after a silence.
    private static boolean publishes(List<Invocation> parts) {
        for (int i = 0; i < parts.size(); i++) {
            Command command = parts.get(i).command();
            if (command.is(Command.Flag.PUBSUB) && command.is(Command.Flag.MAY_REPLICATE)) return true;
        }
        return false;
    }

    /// Has the leaders of several partitions each watch their keys of a `WATCH`.
    public Verdict watchApart(Request request) {
        return new ForwardedWatch(this, Objects.requireNonNull(open(request.connection())), request).beginApart();
    }

    /// The words for another node: with the prefixes, and the database, level and session of the connection.
    public byte[][] wordsOf(Request request) {
        int partition = request.target().number();
        byte[][] checked = request.mayBeStale() && !request.target().isCausal()
                ? ownWrites().withPosition(request, partition, request.arguments())
                : null;
        if (checked != null) return request.options().forwarded(checked);
        // Leaderless tables have no levels, and the token of a bulk read has its own.
        boolean hasLevel = !PartitionId.of(partition).isLeaderless() && !BulkRequests.hasToken(request.command());
        byte[][] words = LevelCommands.at(request, hasLevel ? levelOf(request) : Optional.empty(), request.arguments());
        if (request.target().isCausal()) {
            words = SessionCommands.after(shard.partitions().origin(), partition, CausalRequests.needs(request), words);
        }
        return request.options().forwarded(words);
    }

    /// The level of a request. Another shard's copy does not know that the connection has sent `READONLY`.
    private Optional<ReadLevel> levelOf(Request request) {
        Optional<ReadLevel> level = SessionState.levelOf(request);
        Target target = request.target();
        boolean readsCopy = level.isEmpty()
                && target.mayBeStale()
                && !target.isCausal()
                && SessionState.of(request.connection()).readsCopies()
                && isOnOtherShard(target);
        return readsCopy ? Optional.of(ReadLevel.EVENTUAL) : level;
    }

    /// Releases a reply with the answer of another node, and takes note of its receipt.
    ///
    /// @param hasRun false if the receipt is that of an earlier request
    public static void take(Request request, Route.Answered answered, PendingReply held, boolean hasRun) {
        Target target = request.target();
        SessionState state = SessionState.of(request.connection());
        Receipt receipt = answered.receipt().orElse(null);
        held.replaceWith(answered.reply());
        if (receipt != null) held.got(receipt, Receipts.isWanted(request));
        state.wrote(target.number(), receipt, target.demand().isSynced(), target.mayWrite());
        if (receipt != null && !receipt.parts().isEmpty()) {
            receipt.parts()
                    .forEach((partition, part) ->
                            state.saw(partition, part, !part.acknowledgedBy().isEmpty(), target.mayWrite()));
        }
        ClientSession session = state.session();
        if (session == null || !hasRun) return;
        // A leader that knows newer tables may have acknowledged on other terms.
        boolean isCommitted =
                !target.demand().isEarly() && receipt != null && receipt.table().equals(target.tables());
        session.answered(
                target.number(),
                answered.reply(),
                receipt,
                isCommitted,
                !target.mayWrite(),
                CausalRequests.needed(request));
    }
}
