package io.quorate.core.shard.session;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;
import static io.quorate.core.shard.request.Verdict.Signal.TAKEN;

import io.quorate.core.command.Command;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.log.Position;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.partition.PartitionLog;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.table.ReadLevel;
import io.quorate.core.table.Table;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Decides when and where a request at level `causal` may run: on a copy that has all positions of its session.
///
/// 1. The request waits for earlier requests of its connection whose positions it needs.
/// 2. A read on a follower that is behind waits for [#CATCH_UP_NANOS], once.
/// 3. If the copy is still behind, the request goes to the leader, with its partition's part of the session.
/// 4. A copy that knows a position to be cut off refuses the request.
public record CausalRequests(ShardContext shard) {
    private static final Tag<Causal> STATE = new Tag<>();
    /// Time that a follower gets to catch up. A question to the leader takes about as long.
    public static final long CATCH_UP_NANOS = 1_000_000;

    /// The refusal of a copy that lacks a part of the session.
    public static final Reply BEHIND =
            Reply.error("TRYAGAIN no node that has all of this session has answered: nothing was done");

    /// The state of a causal request.
    private static final class Causal {
        /// The positions that its session has in its partition; null before they are fixed for an attempt.
        private @Nullable SessionMark needs;

        private boolean hasAwaitedCopy;
    }

    /// The refusal of a table without leaders.
    public static Refusal withoutLeaders(Table table) {
        return new Refusal("ERR table '" + table.name() + "' has no leaders, and causal reads and session tokens need"
                + " one: use AT one, quorum or all, or a table with replication=log");
    }

    /// The session of a request's client; null if another node keeps it.
    private static @Nullable ClientSession sessionOf(Request request) {
        return request.connection().isNode() ? null : SessionState.of(request.connection()).session;
    }

    // ---- Before a request begins ----

    /// Adds the token of `AFTER` to the session of a client.
    ///
    /// @throws Refusal if the token is invalid
    public void joinToken(Request request) {
        byte[] after = request.options().find(SessionCommands.TOKEN);
        if (after == null) return;
        ClientSession session = sessionOf(request);
        if (session == null) SessionToken.decode(after);
        else if (shard.rules().hold(Rule.TOKEN_JOINS_SESSION)) session.merge(after);
    }

    /// True if the level of a connection applies to the parts of a split command.
    public boolean hasLevels(Command command) {
        return command.readsRange() || !command.keys().isEmpty();
    }

    /// True if the parts of a split command are causal.
    ///
    /// @throws Refusal if a table or the cluster cannot give that level
    public boolean isCausalSplit(Request request) {
        boolean isCounted = request.options().find(LevelCommands.COUNT) != null && !SessionState.hasToken(request);
        if (!hasLevels(request.command()) || isCounted) return false;
        boolean isAsked = SessionState.asksForCausal(request);
        if (!isAsked && SessionState.levelOf(request).isPresent()) return false;
        boolean isCausal = isAsked;
        for (byte[] key : request.command().keysOf(request.arguments())) {
            Table table = shard.partitions().tableOf(key);
            if (table.quorum().isEmpty()) isCausal |= table.read() == ReadLevel.CAUSAL;
            else if (isAsked) throw withoutLeaders(table);
        }
        return isCausal;
    }

    /// Pauses a request until all earlier replies of its connection have left, if there are any.
    public Verdict awaitEarlier(Request request) {
        Connection connection = request.connection();
        if (connection.heldCount() == 0 || !shard.rules().hold(Rule.SESSION_AWAITS_EARLIER)) return CONTINUE;
        shard.scheduler().awaitEarlier(request);
        return TAKEN;
    }

    /// Pauses a causal request for earlier requests, or for this node's copy.
    public Verdict awaitSession(Request request) {
        Target target = request.target();
        ClientSession session = target.isCausal() && !target.spans() ? sessionOf(request) : null;
        return session == null ? CONTINUE : awaitSession(request, target, session);
    }

    private Verdict awaitSession(Request request, Target target, ClientSession session) {
        boolean isHeldUp = SessionState.of(request.connection()).away().holdUp(target) || session.isForgetting();
        if (isHeldUp && !awaitEarlier(request).goesOn()) return TAKEN;
        if (!request.mayBeDone() && session.findsLossBeforeMove(target.number()))
            return new Verdict.Refuse(ClientSession.CUT_OFF);
        PartitionLog log = request.log();
        if (log.epoch()
                != 0) { // A deposed leader passes the request on, with the positions of the writes that it still
            // acknowledges.
            boolean waits = request.connection().heldCount() > 0 && isBehind(log, session.needs(target.number()));
            return waits ? awaitEarlier(request) : CONTINUE;
        }
        if (!target.mayBeStale() || log.shownOffset(target.demand()) == PartitionLog.NEWEST) return CONTINUE;
        Causal state = request.state(STATE, Causal::new);
        SessionMark needs = session.needs(target.number());
        if (state.hasAwaitedCopy || needs.isOpen() || !isBehind(log, needs)) return CONTINUE;
        state.hasAwaitedCopy = true;
        shard.env().schedule(CATCH_UP_NANOS, shard.scheduler().pause(request));
        return TAKEN;
    }

    // ---- Attempts ----

    /// The positions that a causal request needs; they are fixed for one attempt.
    public static SessionMark needs(Request request) {
        Causal state = request.state(STATE, Causal::new);
        if (state.needs != null) return state.needs;
        int partition = request.target().number();
        ClientSession session = sessionOf(request);
        byte[] after = request.options().find(SessionCommands.TOKEN);
        if (session != null) state.needs = session.needs(partition);
        else if (after == null) state.needs = SessionMark.NONE;
        else state.needs = SessionToken.decode(after).getFirst().marks().getOrDefault(partition, SessionMark.NONE);
        return state.needs;
    }

    /// Visits the positions that a causal request over several partitions needs in one of them.
    ///
    /// @param visitor takes each position, and false if a failover may have cut it off
    public static void forEachPosition(Request request, int partition, BiConsumer<Position, Boolean> visitor) {
        ClientSession session = sessionOf(request);
        if (session == null) return; // the partition that another node has asked was checked before
        for (SessionMark.Point point : session.needs(partition).points())
            visitor.accept(point.position(), point.isCommitted());
    }

    /// The reply to such a request if the log of a partition has lost one of these positions.
    public static Reply lost(Request request, int partition) {
        ClientSession session = Objects.requireNonNull(sessionOf(request));
        session.foundLost(partition, session.needs(partition));
        return ClientSession.CUT_OFF;
    }

    /// The positions that a request was checked against; null unless it is causal.
    public static @Nullable SessionMark needed(Request request) {
        Causal state = request.find(STATE);
        return state == null ? null : state.needs;
    }

    /// Decides on which state a causal request runs.
    ///
    /// @return as [PartitionLog#shownOffset]
    public long shownOffset(Request request) {
        // Earlier requests may have ended while this one waited.
        if (!request.connection().isNode()) request.state(STATE, Causal::new).needs = null;
        SessionMark needs = needs(request);
        if (needs.isOpen() && !request.target().mayWrite())
            request.routeTo(request.target().confirmed());
        if (!request.mayBeStale() || needs.isOpen()) return PartitionLog.NEWEST;
        PartitionLog log = request.log();
        // A leader's newest state has the writes of this connection that are not answered yet.
        if (log.epoch() != 0) {
            boolean isAtOnce = log.isAllApplied() && standingOf(log, needs) == PartitionLog.Standing.COMMITTED;
            return isAtOnce ? Long.MAX_VALUE : PartitionLog.NEWEST;
        }
        boolean isBehind =
                (isBehind(log, needs) || !log.hasAllDrops()) && shard.rules().hold(Rule.COPY_HAS_SESSION);
        return isBehind ? PartitionLog.NEWEST : log.shownOffset(request.target().demand());
    }

    /// The reason why a causal request must not run on a copy that would serve it otherwise; null if it may.
    ///
    /// @return [#BEHIND] if a newer leader may carry it out
    @Nullable
    public Reply refusal(Request request) {
        Rules rules = shard.rules();
        if (request.mayBeDone()) return null; // it has passed this check before, and may have taken effect
        if (request.target().mayWrite() && !rules.hold(Rule.WRITE_FOLLOWS_SESSION)) return null;
        SessionMark needs = needs(request);
        return switch (standingOf(request.log(), needs)) {
            case COMMITTED, APPENDED -> null;
            case BEHIND -> request.readsNewest() && rules.hold(Rule.LEADER_HAS_SESSION) ? BEHIND : null;
            case LOST -> {
                if (!rules.hold(Rule.CUT_SESSION_IS_REFUSED)) yield null;
                ClientSession session = SessionState.of(request.connection()).session;
                if (session != null) session.foundLost(request.target().number(), needs);
                yield ClientSession.CUT_OFF;
            }
        };
    }

    private static boolean isBehind(PartitionLog log, SessionMark mark) {
        return standingOf(log, mark) == PartitionLog.Standing.BEHIND;
    }

    /// The worst standing of a mark's positions.
    private static PartitionLog.Standing standingOf(PartitionLog log, SessionMark mark) {
        PartitionLog.Standing worst = PartitionLog.Standing.COMMITTED;
        for (SessionMark.Point point : mark.points()) {
            PartitionLog.Standing its = point.standingIn(log);
            if (its.compareTo(worst) > 0) worst = its;
        }
        return worst;
    }
}
