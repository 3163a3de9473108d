package io.quorate.core.shard;

import io.quorate.core.command.Command;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.RequestOptions;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.ReadLevel;
import io.quorate.core.table.Table;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Decides when and where a request at level `causal` may run: on a copy that has all positions of its session.
///
/// 1. The request waits for earlier requests of its connection whose positions it needs.
/// 2. A read on a follower that is behind waits for [#CATCH_UP_NANOS], once.
/// 3. If the copy is still behind, the request goes to the leader, with its partition's part of the session.
/// 4. A copy that knows a position to be cut off refuses the request.
final class CausalRequests {
    /// Time that a follower gets to catch up. A question to the leader takes about as long.
    static final long CATCH_UP_NANOS = 1_000_000;

    /// The refusal of a copy that lacks a part of the session.
    static final Reply BEHIND =
            Reply.error("TRYAGAIN no node that has all of this session has answered: nothing was done");

    private final ShardEnv env;
    private final Partitions partitions;
    private final Waiting waiting;
    private final Rules rules;

    CausalRequests(ShardEnv env, Partitions partitions, Waiting waiting, Rules rules) {
        this.env = env;
        this.partitions = partitions;
        this.waiting = waiting;
        this.rules = rules;
    }

    /// The refusal of a table without leaders.
    static Refusal withoutLeaders(Table table) {
        return new Refusal("ERR table '" + table.name() + "' has no leaders, and causal reads and session tokens need"
                + " one: use AT one, quorum or all, or a table with replication=log");
    }

    // ---- Before a request begins ----

    /// Adds the token of `AFTER` to the session of a client.
    ///
    /// @throws Refusal if the token is invalid
    void admit(Connection connection, RequestOptions terms) {
        if (terms.after().isEmpty()) return;
        ClientSession session = connection.session;
        if (connection.isNode() || session == null)
            SessionToken.decode(terms.after().get());
        else if (rules.hold(Rule.TOKEN_JOINS_SESSION))
            session.merge(terms.after().get());
    }

    /// True if the parts of a split command are causal.
    ///
    /// @throws Refusal if a table or the cluster cannot give that level
    boolean isCausalSplit(Connection connection, Command command, byte[][] arguments, RequestOptions terms) {
        if (command.keys().isEmpty()
                || terms.count().isPresent() && terms.after().isEmpty()) return false;
        Optional<ReadLevel> level = connection.levelOf(terms);
        boolean isAsked = connection.asksForCausal(terms);
        if (!isAsked && level.isPresent()) return false;
        boolean isCausal = isAsked;
        for (byte[] key : command.keysOf(arguments)) {
            Table table = partitions.tableOf(key);
            if (table.quorum().isEmpty()) isCausal |= table.read() == ReadLevel.CAUSAL;
            else if (isAsked) throw withoutLeaders(table);
        }
        if (isCausal) partitions.admitSessions();
        return isCausal;
    }

    /// Has a request wait until all earlier replies of its connection have left, if there are any.
    ///
    /// @param again begins the request anew
    /// @return whether the request waits
    boolean awaitsEarlier(Connection connection, Runnable again) {
        if (connection.held.isEmpty() || !rules.hold(Rule.SESSION_AWAITS_EARLIER)) return false;
        Runnable wake = pause(connection, again);
        connection.whenAnswered = () -> env.schedule(0, wake);
        return true;
    }

    /// Has a causal request wait, for earlier requests or for this node's copy.
    ///
    /// @param again begins the request anew
    /// @return whether the request waits
    boolean awaits(Connection connection, Target target, Runnable again) {
        ClientSession session = connection.session;
        if (connection.isNode() || session == null) return false;
        boolean isHeldUp = connection.away.holdUp(target) || session.isForgetting();
        if (isHeldUp && awaitsEarlier(connection, again)) return true;
        PartitionLog log = target.partition().log();
        if (log.epoch() != 0) {
            // A deposed leader passes the request on, with the positions of the writes that it still acknowledges.
            return !connection.held.isEmpty()
                    && standingOf(log, session.needs(target.number())) == PartitionLog.Standing.BEHIND
                    && awaitsEarlier(connection, again);
        }
        if (!target.mayBeStale() || connection.hasAwaitedCopy) return false;
        if (log.shownOffset(target.demand()) == Request.NEWEST) return false;
        SessionMark needs = session.needs(target.number());
        if (needs.isOpen() || standingOf(log, needs) != PartitionLog.Standing.BEHIND) return false;
        env.schedule(CATCH_UP_NANOS, pause(connection, () -> {
            connection.hasAwaitedCopy = true;
            again.run();
            connection.hasAwaitedCopy = false;
        }));
        return true;
    }

    /// Keeps the later requests of a connection back.
    ///
    /// @return the end of the pause
    Runnable pause(Connection connection, Runnable again) {
        var over = new Reply.Later();
        waiting.awaitReply(connection, Waiting.Reason.REPLY, over, () -> {
            if (!connection.isClosed()) again.run();
        });
        return () -> over.complete(Reply.OK);
    }

    // ---- Attempts ----

    /// The positions that a causal request needs; they are fixed for one attempt.
    static SessionMark needs(Connection connection, Request request) {
        if (request.needs != null) return request.needs;
        int partition = request.target.number();
        SessionMark needs = SessionMark.NONE;
        if (!connection.isNode() && connection.session != null) {
            needs = connection.session.needs(partition);
        } else if (request.terms.after().isPresent()) {
            SessionToken token =
                    SessionToken.decode(request.terms.after().get()).getFirst();
            needs = token.marks().getOrDefault(partition, needs);
        }
        request.needs = needs;
        return needs;
    }

    /// Decides on which state a causal request runs.
    ///
    /// @return as [PartitionLog#shownOffset]
    long shownOffset(Connection connection, Request request) {
        if (!connection.isNode()) request.needs = null; // earlier requests may have ended while this one waited
        SessionMark needs = needs(connection, request);
        if (needs.isOpen() && !request.target.mayWrite()) request.target = request.target.confirmed();
        Target target = request.target;
        PartitionLog log = target.partition().log();
        if (!target.mayBeStale() || request.isLong || needs.isOpen()) return Request.NEWEST;
        // A leader's newest state has the writes of this connection that are not answered yet.
        if (log.epoch() != 0) {
            boolean isAtOnce = log.isAllApplied() && standingOf(log, needs) == PartitionLog.Standing.COMMITTED;
            return isAtOnce ? Long.MAX_VALUE : Request.NEWEST;
        }
        boolean isBehind = standingOf(log, needs) == PartitionLog.Standing.BEHIND && rules.hold(Rule.COPY_HAS_SESSION);
        return isBehind ? Request.NEWEST : log.shownOffset(target.demand());
    }

    /// The reason why a causal request must not run on a copy that would serve it otherwise; null if it may.
    ///
    /// @return [#BEHIND] if a newer leader may carry it out
    @Nullable
    Reply refusal(Connection connection, Request request) {
        if (request.mayBeDone) return null; // it has passed this check before, and may have taken effect
        if (request.target.mayWrite() && !rules.hold(Rule.WRITE_FOLLOWS_SESSION)) return null;
        SessionMark needs = needs(connection, request);
        return switch (standingOf(request.target.partition().log(), needs)) {
            case COMMITTED, APPENDED -> null;
            case BEHIND -> request.shownOffset == Request.NEWEST && rules.hold(Rule.LEADER_HAS_SESSION) ? BEHIND : null;
            case LOST -> {
                if (!rules.hold(Rule.CUT_SESSION_IS_REFUSED)) yield null;
                if (connection.session != null) connection.session.foundLost(request.target.number(), needs);
                yield ClientSession.CUT_OFF;
            }
        };
    }

    /// The worst standing of a mark's positions.
    private static PartitionLog.Standing standingOf(PartitionLog log, SessionMark mark) {
        PartitionLog.Standing worst = PartitionLog.Standing.COMMITTED;
        for (SessionMark.Point point : mark.points()) {
            PartitionLog.Standing its = log.standingOf(point);
            if (its.compareTo(worst) > 0) worst = its;
        }
        return worst;
    }
}
