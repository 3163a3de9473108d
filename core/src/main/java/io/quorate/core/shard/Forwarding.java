package io.quorate.core.shard;

import io.quorate.core.command.Databases;
import io.quorate.core.command.Modified;
import io.quorate.core.command.Reply;
import io.quorate.core.control.PartitionId;
import io.quorate.core.identity.User;
import io.quorate.core.partition.HashSlot;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Forwards requests whose partitions another node leads, or tells their clients which node leads.
///
/// Each [Held] returned here takes the request's place in its connection's line of replies. The caller puts it
/// there at once.
final class Forwarding {
    private static final Reply BEHIND_ANOTHER =
            Reply.error("TRYAGAIN a request before this one was refused: nothing was done");
    static final Reply NOT_YET =
            Reply.error("TRYAGAIN nobody has carried out a request before this one: nothing was done");

    private final Elsewhere elsewhere;
    private final Partitions partitions;
    private final TransactionCommands transactionCommands;
    private final ReplyGate gate;
    private final Rules rules;

    Forwarding(
            Elsewhere elsewhere,
            Partitions partitions,
            TransactionCommands transactionCommands,
            ReplyGate gate,
            Rules rules) {
        this.elsewhere = elsewhere;
        this.partitions = partitions;
        this.transactionCommands = transactionCommands;
        this.gate = gate;
        this.rules = rules;
    }

    /// True if a request must go to another node, whichever node leads: behind earlier requests that are on
    /// their way, or to the node that watches its keys.
    boolean mustFollow(Connection connection, Request request) {
        if (connection.route == null || request.target.number() < 0) return false;
        return connection.route.isUnderWay(request.target.number())
                || transactionCommands.isExec(request.command) && !connection.watchedElsewhere.isEmpty();
    }

    /// Forwards a request by the same route as those before it: see [#mustFollow].
    Held follow(Connection connection, Request request) {
        return forward(connection, request, NOT_YET);
    }

    /// Answers or forwards a request, because this node does not lead its partition or is not ready to serve
    /// it.
    ///
    /// @param refusal the reason
    Held sendAway(Connection connection, Request request, Reply refusal) {
        PartitionLog log = request.target.partition().log();
        boolean isOverloaded = log.epoch() != 0 && request.epoch == 0;
        return switch (connection.kind()) {
            case PLAIN -> isOverloaded ? known(refusal) : forward(connection, request, refusal);
            case DIRECT -> {
                if (isOverloaded) yield known(refusal);
                // A client's map shows only the leaders of `default`. If redirected for another table, the
                // client would send its request here again for ever.
                boolean isOnMap = partitions.isOnMap(request.target.number()) && !BulkTargets.hasToken(request.command);
                yield isOnMap ? known(moved(connection, request, refusal)) : forward(connection, request, refusal);
            }
            case REMOTE -> refuse(connection, request, refusal);
        };
    }

    /// Has another replica carry out a request, because this one must not, although it serves others.
    Held pass(Connection connection, Request request, Reply refusal) {
        return connection.kind() == Connection.Kind.REMOTE
                ? refuse(connection, request, refusal)
                : forward(connection, request, refusal);
    }

    private static Held refuse(Connection connection, Request request, Reply refusal) {
        if (!request.isUnasked) connection.breakOff(); // nothing that was sent behind the request may overtake it
        return notDone(refusal);
    }

    /// The reply to a request of another node that arrived behind a refused one.
    static Held refusedBehindAnother() {
        return notDone(BEHIND_ANOTHER);
    }

    private static Held known(Reply reply) {
        return Held.released(reply);
    }

    private static Held notDone(Reply refusal) {
        return known(refusal).refuse(refusal);
    }

    /// Redirects a client that keeps a map of the cluster, if the leader is known.
    private Reply moved(Connection connection, Request request, Reply refusal) {
        List<byte[]> keys = request.command.keysOf(request.arguments);
        if (keys.isEmpty()) return refusal; // a transaction: its commands were redirected when they were queued
        int partition = request.target.number();
        int slot = HashSlot.of(keys.getFirst());
        boolean isTls = connection.client().isTls();
        Optional<String> address = elsewhere.addressOfLeader(partition, isTls);
        if (address.isPresent()) return Reply.error("MOVED " + slot + " " + address.get());
        if (elsewhere.addressOfLeader(partition, !isTls).isEmpty()) return refusal;
        return Reply.error("CLUSTERDOWN the leader of slot " + slot + " has no " + (isTls ? "tls-" : "")
                + "direct-port: nothing was done");
    }

    /// True if another node may carry out a request that this one refuses: the client is not told to go there.
    boolean isForwarded(Connection connection, Request request) {
        PartitionLog log = request.target.partition().log();
        if (log.epoch() != 0 && request.epoch == 0) return false;
        return switch (connection.kind()) {
            case PLAIN -> true;
            case DIRECT -> !partitions.isOnMap(request.target.number());
            case REMOTE -> false;
        };
    }

    /// The newest known epoch of a request's partition.
    long epochOf(Request request) {
        return elsewhere.epochOf(request.target.number());
    }

    /// Has another node run a blocking command, outside of the connection's line of replies.
    ///
    /// @param waiter learns the outcome if that node tells the request to wait
    /// @param then receives the reply, perhaps [Reply.Blocked]
    void ask(Connection connection, Request request, Route.Waiter waiter, Consumer<Held> then) {
        if (connection.route == null) connection.route = elsewhere.open().orElse(null);
        Route route = connection.route;
        if (route == null) {
            then.accept(known(request.refusal));
            return;
        }
        route.onWait(waiter);
        Ticket last = request.ticket;
        // A request that has waited may have been carried out by an earlier leader, also if that was this node.
        long first = request.keyWait == null ? 1 : 2;
        Ticket ticket = last == null ? new Ticket(route.name(), ++connection.ticketCount, first) : last.again();
        if (request.isLastRun) ticket = ticket.forLastRun();
        request.ticket = ticket;
        request.mayBeDone = true;
        request.isForwarded = rules.hold(Rule.WAIT_STAYS_FORWARDED);
        // With such a ticket a request is carried out once, however often it is sent.
        boolean isUncertainIfLost = request.target.mayWrite() && !ticket.isAgain();
        ask(connection, request, ticket.on(withTerms(connection, request)), isUncertainIfLost, then);
    }

    /// Has the leader forget a request that it, or an earlier leader, has told to wait.
    ///
    /// @param then receives `OK`, or the reply to the request if it was carried out before
    void endWait(Connection connection, Request request, Ticket ticket, Consumer<Held> then) {
        Consumer<Held> told = rules.hold(Rule.WAIT_ENDS_AT_LEADER) ? then : _ -> then.accept(known(Reply.OK));
        ask(connection, request, ticket.on(Waiting.END_REQUEST), false, told);
    }

    private void ask(
            Connection connection, Request request, byte[][] asked, boolean isUncertainIfLost, Consumer<Held> then) {
        Route route = connection.route;
        if (route == null) {
            then.accept(known(request.refusal));
            return;
        }
        int partition = request.target.number();
        List<byte[][]> requests = List.<byte[][]>of(asked);
        User user = connection.client().user();
        Route.Watch watch = Route.Watch.NONE;
        route.ask(new Route.Asked(
                user,
                partition,
                requests,
                isUncertainIfLost,
                watch,
                request.refusal,
                answered -> then.accept(held(connection, request, answered))));
    }

    /// The reply of another node, with its receipt.
    static Held held(Connection connection, Request request, Route.Answered answered) {
        Held held = known(answered.reply());
        Target target = request.target;
        answered.receipt().ifPresent(its -> {
            held.got(its, request.terms.wantsReceipt());
            connection.wrote(target.number(), its, target.demand().isSynced());
        });
        // The answers "wait" and "the wait is over" come with the receipt of an earlier request.
        boolean hasRun = !(answered.reply() instanceof Reply.Blocked)
                && !answered.reply().equals(Reply.OK);
        if (hasRun) addToSession(connection, request, answered);
        return held;
    }

    private static void addToSession(Connection connection, Request request, Route.Answered answered) {
        if (connection.session == null) return;
        Target target = request.target;
        // A leader that knows newer tables may have acknowledged on other terms.
        boolean isCommitted = !target.demand().isEarly()
                && answered.receipt().isPresent()
                && answered.receipt().get().table().equals(target.tables());
        connection.session.answered(target.number(), answered, isCommitted, !target.mayWrite(), request.needs);
    }

    /// Has another node carry out a request.
    private Held forward(Connection connection, Request request, Reply refusal) {
        if (connection.route == null) connection.route = elsewhere.open().orElse(null);
        Route route = connection.route;
        if (route == null) return known(refusal);
        boolean isExec = transactionCommands.isExec(request.command);
        // Another node may have written the watched keys since this node was deposed.
        if (isExec && !connection.watched.isEmpty()) return known(Reply.NULL_ARRAY);
        List<byte[]> keys = isExec ? TransactionCommands.keysOf(connection) : request.command.keysOf(request.arguments);
        byte[][] last = withTerms(connection, request);
        List<byte[][]> requests = isExec ? TransactionCommands.whole(connection, last) : List.<byte[][]>of(last);
        Route.Watch watch = Route.Watch.NONE;
        if (transactionCommands.isWatch(request.command)) {
            watch = Route.Watch.BEGINS;
            connection.watchedElsewhere.addAll(keys);
        } else if (isExec && !connection.watchedElsewhere.isEmpty()) {
            watch = Route.Watch.REQUIRED;
            connection.watchedElsewhere.clear();
        }
        int before = connection.database();
        int behind = isExec && connection.queue != null ? connection.queue.database() : before;
        connection.select(behind);
        // If this shard stops, the outcome is unknown here.
        var held = Held.waiting(refusal, request.target.mayWrite());
        Target target = request.target;
        connection.away.add(target, 1);
        route.ask(new Route.Asked(
                connection.client().user(), target.number(), requests, target.mayWrite(), watch, refusal, answered -> {
                    held.replaceWith(answered.reply());
                    // A transaction that was not carried out has selected nothing.
                    boolean isUndone = !(answered.reply() instanceof Reply.Array) && connection.database() == behind;
                    if (isUndone) connection.select(before);
                    answered.receipt().ifPresent(its -> {
                        held.got(its, request.terms.wantsReceipt());
                        connection.wrote(target.number(), its, target.demand().isSynced());
                    });
                    addToSession(connection, request, answered);
                    connection.away.add(target, -1);
                    gate.deliver(connection);
                }));
        return held;
    }

    /// Adds the guards, and the database, level and session of the connection, which the other node does not know. The
    /// level is not for tables without leaders.
    private byte[][] withTerms(Connection connection, Request request) {
        byte[][] words = withLevel(connection, request);
        if (request.target.isCausal()) {
            SessionMark needs = CausalRequests.needs(connection, request);
            words = Modified.after(
                    SessionToken.of(partitions.origin(), request.target.number(), needs)
                            .encoded(),
                    words);
        }
        return Databases.in(request.terms.database(), request.terms.guards().on(words));
    }

    private static byte[][] withLevel(Connection connection, Request request) {
        if (request.terms.count().isPresent())
            return Modified.at(request.terms.count().get(), request.arguments);
        if (PartitionId.of(request.target.number()).isLeaderless()) return request.arguments;
        if (BulkTargets.hasToken(request.command)) return request.arguments; // the token has the level
        return connection
                .levelOf(request.terms)
                .map(level -> Modified.at(level, request.arguments))
                .orElse(request.arguments);
    }
}
