package io.quorate.core.shard;

import io.quorate.core.command.Command;
import io.quorate.core.command.Reply;
import io.quorate.core.store.Key;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The requests that wait: which ones, for what, and what wakes them.
///
/// A connection waits for one thing at a time, and its later requests stay in [Connection#incoming]. When a waiting
/// request wakes, it runs again from the start, or does its next piece. Only [Reason#REPLY] and [Reason#PARTS] stand
/// for requests that do not run again.
///
/// To add a reason:
/// 1. Add a constant to [Reason], and return it from [Runs#run] where the request has to wait.
/// 2. Register the request with its waker in [#begin]. The waker calls [#wake], with a reply if the time is over.
/// 3. If the waker has to forget the clients that disconnect, add that to [#forget].
final class Waiting {
    /// The reasons for a request to wait.
    enum Reason {
        /// Rows that are read from the store. [Fetches] wakes the request, or answers that they are unreadable.
        ROWS,
        /// The next leader of the partition. [PartitionLog#park] wakes the request when a leader is known, or
        /// after a time limit.
        LEADER,
        /// Room in the commit log, or in the memory for records that the store lacks. The line is in
        /// [Backpressure]; see [#retryForRoom].
        ROOM,
        /// A higher feature level of the cluster, which the request has asked for ([FirstUses]). A timer wakes it.
        LEVEL,
        /// The place of the one request that runs in pieces. The line is in [LongRun].
        PLACE,
        /// Keys that another request keeps for itself: the one in pieces, or one that has waited for their data and
        /// is about to take them. [LongRun], [KeyWaits] and [PresenceChecks] have the lines.
        KEYS,
        /// The end of a long script that keeps the partition for itself, or the place of the one long script. The line
        /// is in [LongScript]; see [#refuseLate].
        SCRIPT,
        /// The request's own run, which goes on beside the shard's thread ([LongScript]).
        ASIDE,
        /// Data in the keys of a blocking command. The lines are in [KeyWaits]; see [#serveKeys].
        DATA,
        /// The answer of another node to a blocking command. It may be that the keys have no data: then the request
        /// waits for [#DATA] here.
        ELSEWHERE,
        /// The answer of another node that its client is still there, before a pop for it: see [#isPresent].
        CLIENT,
        /// The next turn, in which the request runs its next piece.
        TURN,
        /// A reply that the command completes later. The request has been carried out.
        REPLY,
        /// The replies of several partitions, each to its part of the request ([ScatterGather]).
        PARTS
    }

    /// Continues the requests of a connection after a wait.
    interface Woken {
        /// Runs a request again from the start, or answers it.
        ///
        /// @param answer the reply if the request need not run again; else null
        /// @return the next reason to wait; null if the request has ended
        @Nullable
        Reason run(Connection connection, Request request, @Nullable Reply answer);

        /// Starts the next requests of a connection, unless it waits.
        void goOn(Connection connection);

        /// Learns that a request waits for rows.
        void fetches(Connection connection, Request request);

        /// Has another node run a blocking command.
        void ask(Connection connection, Request request);

        /// Ends the wait of a request with a reply, unless another node has carried it out.
        ///
        /// @return false if no other node can have carried it out: the request ends at once
        boolean stopWaiting(Connection connection, Request request, Reply reply);
    }

    /// Sent by a node behind a request that was told to wait for data: its client does not wait any more.
    static final Command END = Command.named("endofwait").arity(1).unlisted().does(_ -> Reply.OK);

    static final byte[][] END_REQUEST = {END.name().getBytes(StandardCharsets.US_ASCII)};

    /// Delay before a request that waits for data is offered to the leader again after that one has refused it.
    private static final long RETRY_NANOS = 500_000_000;

    private static final Reply UNBLOCKED = Reply.error("UNBLOCKED client unblocked via CLIENT UNBLOCK");

    private final ShardEnv env;
    private final Backpressure backpressure;
    private final LongRun longRun;
    private final LongScript longScript;
    private final KeyWaits keyWaits;
    private final ScatterGather scatterGather;
    private final InternalErrors internalErrors;
    private final Woken woken;
    /// Number of connections that wait for each reason; none if missing.
    private final Map<Reason, Integer> counts = new EnumMap<>(Reason.class);

    private final PassedOver passedOver;
    private final PresenceChecks checks = new PresenceChecks();

    /// When the timer for the first timeout is due; [Long#MAX_VALUE] if there is none.
    private long timerDueNanos = Long.MAX_VALUE;
    /// Numbers the timers: only the newest runs.
    private long timerNumber;

    Waiting(
            ShardEnv env,
            Backpressure backpressure,
            LongRun longRun,
            LongScript longScript,
            KeyWaits keyWaits,
            ScatterGather scatterGather,
            InternalErrors internalErrors,
            Woken woken) {
        this.env = env;
        this.backpressure = backpressure;
        this.longRun = longRun;
        this.longScript = longScript;
        this.keyWaits = keyWaits;
        passedOver = new PassedOver(keyWaits);
        this.scatterGather = scatterGather;
        this.internalErrors = internalErrors;
        this.woken = woken;
    }

    /// Number of connections that wait for a reason.
    int count(Reason reason) {
        return counts.getOrDefault(reason, 0);
    }

    // ---- One request ----

    /// Has a request wait, and tells its waker.
    ///
    /// @param reason neither `REPLY` nor `PARTS`: see [#awaitReply]
    void begin(Connection connection, Request request, Reason reason) {
        become(connection, reason);
        connection.parked = request;
        if (request.keyWait != null) keyWaits.reads(request.keyWait, reason == Reason.ROWS);
        Partition partition = request.target.partition();
        switch (reason) {
            case ROWS -> {
                partition
                        .fetches()
                        .fetch(
                                request,
                                Objects.requireNonNull(request.missing),
                                error -> wake(connection, request, error == null ? null : Reply.error(error)));
                woken.fetches(connection, request);
            }
            case LEADER -> partition.log().park(() -> wake(connection, request, null));
            case ROOM -> {
                // Fetched rows keep newer writes in the overlay, which must shrink before there is room.
                partition.fetches().release(request);
                backpressure.await(connection);
            }
            // The connection was put in line when it was refused the place or the keys.
            case PLACE, KEYS, SCRIPT -> partition.fetches().release(request);
            case CLIENT -> {} // its node was asked by isPresent
            case ASIDE -> longScript.start(() -> wake(connection, request, null));
            case DATA -> awaitData(connection, request);
            case ELSEWHERE -> {
                partition.fetches().release(request);
                woken.ask(connection, request);
                if (connection.isLeaving) leaves(connection); // the route may be new
            }
            case LEVEL -> env.schedule(FirstUses.PAUSE_NANOS, () -> wake(connection, request, null));
            case TURN -> env.schedule(0, () -> wake(connection, request, null));
            case REPLY, PARTS -> throw new IllegalArgumentException("a request that waits for its " + reason);
        }
        wakeAll(keyWaits.released());
    }

    /// Has the later requests of a connection wait for a reply.
    ///
    /// @param reason `REPLY` or `PARTS`
    /// @param answer runs when the reply is complete
    void awaitReply(Connection connection, Reason reason, Reply.Later reply, Runnable answer) {
        become(connection, reason);
        reply.whenComplete(() -> {
            become(connection, null);
            answer.run();
            woken.goOn(connection);
        });
    }

    /// Starts the next requests of a connection, because one that they had to follow is done.
    void goOn(Connection connection) {
        woken.goOn(connection);
    }

    /// Runs a waiting request again, and then the requests behind it. Has no effect on a request that is answered.
    ///
    /// @param answer the reply if the request need not run again; else null
    @SuppressWarnings("ReferenceEquality") // the same request, not an equal one
    void wake(Connection connection, Request request, @Nullable Reply answer) {
        if (connection.parked != request && !connection.isClosed()) return;
        internalErrors.passOn(() -> {
            Reason reason = woken.run(connection, request, answer);
            if (reason != null) begin(connection, request, reason);
            return true;
        });
        woken.goOn(connection);
    }

    /// Learns that a request does not wait any more, or has run without a wait. Its fetched rows are released.
    void end(Connection connection, Request request) {
        request.target.partition().fetches().release(request);
        if (request.keyWait != null) keyWaits.leave(request);
        connection.parked = null;
        if (connection.waitsFor != null) become(connection, null);
        wakeAll(keyWaits.released());
    }

    private void become(Connection connection, @Nullable Reason reason) {
        if (connection.waitsFor != null) counts.merge(connection.waitsFor, -1, Integer::sum);
        if (reason != null) counts.merge(reason, 1, Integer::sum);
        connection.waitsFor = reason;
    }

    // ---- Requests in pieces, and the long script ----

    /// Frees the place of the request that runs in pieces, or of the long script, if a connection has it, and wakes
    /// those that it has held up.
    void leavePlace(Connection connection) {
        wakeSoon(longRun.leave(connection));
        longScript.leave(connection).forEach((request, held) -> env.schedule(0, () -> wakeHeldUp(held, request, null)));
    }

    /// Answers the requests that have waited for the long script for too long.
    private void refuseLate() {
        for (LongScript.Refused late : longScript.refused())
            wakeHeldUp(late.connection(), late.request(), late.answer());
    }

    private void wakeHeldUp(Connection connection, Request request, @Nullable Reply answer) {
        if (connection.waitsFor == Reason.SCRIPT) wake(connection, request, answer);
    }

    private void wakeAll(List<Connection> next) {
        for (Connection each : next) {
            Request request = each.parked;
            if (request != null) env.schedule(0, () -> wake(each, request, null));
        }
    }

    private void wakeSoon(List<Connection> next) {
        wakeAll(next);
        if (!next.isEmpty() && longRun.isInRecess()) env.schedule(0, () -> wakeSoon(longRun.resume()));
    }

    // ---- Requests that wait for data in their keys ----

    private void awaitData(Connection connection, Request request) {
        request.target.partition().fetches().release(request);
        KeyWaits.Wait wait =
                keyWaits.await(connection, request, Objects.requireNonNull(request.blocked), env.monotonicNanos());
        if (request.isForwarded) keyWaits.stepAside(wait); // its place is in the leader's line
        Reply answer = wait.answer();
        if (answer != null) env.schedule(0, () -> end(wait, answer));
        else setTimer();
    }

    /// Runs the requests whose keys have data now. Called after each request that may have written, and before the
    /// next one, so that no later request of any client takes the data first.
    void serveKeys() {
        if (keyWaits.isAnyReady()) keyWaits.serve(this::runReady);
    }

    private void runReady() {
        for (KeyWaits.Wait next; (next = keyWaits.next()) != null; ) runAgain(next);
        wakeAll(checks.released());
    }

    /// Holds a request up if it may write to a key that the request in pieces protects.
    ///
    /// @return whether the request has to wait for [Reason#KEYS]
    boolean keepsFromWriting(Connection connection, Supplier<List<Key>> written) {
        return longRun.holdsUp(connection, written);
    }

    /// Holds a request up while another one, which has waited for data in one of its keys, is about to take them: it
    /// reads rows first, or its client's node is asked.
    ///
    /// @param named the keys of the request
    /// @return whether the request has to wait for [Reason#KEYS]
    boolean holdsUp(Connection connection, Request request, Supplier<List<Key>> named) {
        boolean isHeld = checks.holdsUp(connection, request, named)
                || !request.hasGivenWay && keyWaits.holdsUp(connection, named);
        request.hasGivenWay |= isHeld;
        return isHeld;
    }

    /// Runs a request again. Those behind it on its connection follow when all waiting requests are served.
    private void runAgain(KeyWaits.Wait wait) {
        if (!wait.equals(wait.request().keyWait)) return; // ended by the reply to another one
        wait.runs();
        Connection connection = wait.connection();
        if (connection.lacksData() && isPopOfLeaver(connection)) {
            keyWaits.passOver(wait);
            return;
        }
        if (wait.equals(connection.promised) && !beginUnasked(connection, wait)) return;
        internalErrors.passOn(() -> {
            Reason reason = woken.run(connection, wait.request(), null);
            if (reason != null) begin(connection, wait.request(), reason);
            return true;
        });
        if (!connection.incoming.isEmpty()) env.schedule(0, () -> woken.goOn(connection));
    }

    /// Has the client of another node expect a reply for which it has not asked again.
    ///
    /// @return false if the request cannot run now: then others go on, and it keeps its place
    private boolean beginUnasked(Connection connection, KeyWaits.Wait wait) {
        if (!connection.incoming.isEmpty()) {
            keyWaits.passOver(wait); // the client's next message, which is here, ends the wait or runs the request
            return false;
        }
        if (!PassedOver.mayRun(wait)) {
            passedOver.add(wait);
            return false;
        }
        passedOver.remove(wait);
        if (wait.request().command.mayWrite() && !connection.client().isPresent(wait.moment(), () -> checked(wait))) {
            checks.begin(wait);
            return false;
        }
        connection.promised = null;
        wait.request().isUnasked = true;
        connection
                .client()
                .runsUnasked(Objects.requireNonNull(wait.request().ticket).encoded());
        return true;
    }

    /// True if a blocking command that has found data at once may take them. The client of another node may have left
    /// while its request was on its way, and before the data came.
    ///
    /// @return false if the request has to wait for [Reason#CLIENT]
    boolean isPresent(Connection connection, Request request) {
        if (request.isUnasked || request.isPresenceAsked) return true;
        request.isPresenceAsked = true;
        Runnable answered = () -> {
            if (request.keyWait != null) keyWaits.stepBack(request.keyWait);
            wake(connection, request, null);
        };
        if (connection.client().isPresent(keyWaits.nextMoment(), answered)) return true;
        KeyWaits.Wait wait = request.keyWait;
        if (wait != null) { // sent again: the line must not wait for a node that may stay silent
            keyWaits.stepAside(wait);
            wait.runs();
            env.schedule(0, this::serveKeys);
        }
        return false;
    }

    /// Continues a request whose client's node has answered, or has not answered in time.
    private void checked(KeyWaits.Wait wait) {
        if (!checks.end(wait)) return;
        keyWaits.serve(() -> {
            runAgain(wait);
            runReady();
        });
    }

    /// Learns that a request of another node does not wait for its node any more.
    private void endChecks(KeyWaits.Wait wait) {
        passedOver.remove(wait);
        if (checks.end(wait)) env.schedule(0, () -> keyWaits.serve(this::runReady));
    }

    /// Asks the leader about the waiting request of a connection again.
    void dataReady(Connection connection) {
        Request request = connection.parked;
        KeyWaits.Wait wait = request == null ? null : request.keyWait;
        if (wait != null && connection.waitsFor == Reason.DATA) runAgain(wait);
    }

    /// As [#dataReady], after a while.
    void retryLater(Connection connection) {
        env.schedule(RETRY_NANOS, () -> dataReady(connection));
    }

    // ---- Requests of other nodes that wait for data ----

    @SuppressWarnings("ReferenceEquality") // a command is declared once
    static boolean isEnd(Command command) {
        return command == END;
    }

    /// Keeps the place of a request of another node, which is told to wait. The request runs here as soon as there are
    /// data ([Client#runsUnasked]), so that nobody takes them first.
    void promise(Connection connection, Request request) {
        request.target.partition().fetches().release(request);
        long now = env.monotonicNanos();
        KeyWaits.Wait wait = keyWaits.await(connection, request, Objects.requireNonNull(request.blocked), now);
        connection.promised = wait;
        connection.parked = null;
        if (connection.waitsFor != null) become(connection, null);
        wakeAll(keyWaits.released());
        if (wait.isOver(now)) forgetPromise(connection);
        else setTimer();
    }

    /// Gives a request the place that its client has kept, if it is the same one; else that client waits no more.
    void recall(Connection connection, Request request) {
        KeyWaits.Wait wait = connection.promised;
        boolean isSame = wait != null
                && wait.request().terms.database() == request.terms.database()
                && Arrays.deepEquals(wait.request().arguments, request.arguments);
        if (wait != null && isSame) {
            connection.promised = null;
            endChecks(wait);
            // Another leader that was asked meanwhile may have carried it out.
            if (isNext(wait.request().ticket, request.ticket)) request.mayBeDone = false;
            keyWaits.resume(wait, request);
        } else {
            forgetPromise(connection);
        }
    }

    private static boolean isNext(@Nullable Ticket former, @Nullable Ticket ticket) {
        return former != null && ticket != null && former.again().isSame(ticket);
    }

    /// True if a request of another node waits here, and no other leader was asked since.
    boolean hasPromised(Connection connection, Ticket ticket) {
        Ticket its = connection.promised == null ? null : connection.promised.request().ticket;
        return its != null && its.isSame(ticket);
    }

    /// Removes the waiting request of another node's client.
    void forgetPromise(Connection connection) {
        KeyWaits.Wait wait = connection.promised;
        if (wait == null) return;
        connection.promised = null;
        endChecks(wait);
        keyWaits.leave(wait.request());
        if (keyWaits.isAnyReady()) env.schedule(0, this::serveKeys);
    }

    // ---- Clients that leave ----

    /// See [Shard#leaves].
    void leaves(Connection connection) {
        if (connection.isClosed()) return;
        connection.isLeaving = true;
        if (connection.route != null) connection.route.beforePresence(() -> dropIfPopping(connection));
    }

    /// A client in the middle of a pipeline stays: it may have closed only its sending side, and expect its replies.
    private static void dropIfPopping(Connection connection) {
        boolean isAbandoned =
                connection.lacksData() || connection.waitsFor == Reason.ELSEWHERE && connection.incoming.isEmpty();
        if (isAbandoned && connection.held.isEmpty() && isPopOfLeaver(connection)) {
            connection.client().drop();
        }
    }

    private static boolean isPopOfLeaver(Connection connection) {
        return connection.isLeaving && connection.parked != null && GuardedRuns.isPop(connection.parked.command);
    }

    // ---- The end of a wait ----

    /// Ends the wait of a connection for data in keys, if it waits.
    void unblock(Connection connection, boolean asError) {
        Request request = connection.parked;
        KeyWaits.Wait wait = request == null ? null : request.keyWait;
        if (wait != null) end(wait, asError ? UNBLOCKED : wait.nothing());
    }

    private void end(KeyWaits.Wait wait, Reply reply) {
        boolean isWaiting = wait.equals(wait.request().keyWait);
        if (!isWaiting || !keyWaits.end(wait, reply)) return;
        Connection connection = wait.connection();
        Request request = wait.request();
        if (!(reply instanceof Reply.Error) && !request.isLastRun && GuardedRuns.keepsNil(request)) {
            request.isLastRun = true;
            wait.runs();
            keyWaits.end(wait, reply); // for an older leader, which tells the request to wait on
            wake(connection, request, null);
        } else if (woken.stopWaiting(connection, wait.request(), reply)) {
            keyWaits.leave(wait.request());
            become(connection, Reason.ELSEWHERE);
            if (keyWaits.isAnyReady()) env.schedule(0, this::serveKeys);
        } else {
            wake(connection, wait.request(), reply);
        }
    }

    private void setTimer() {
        long due = keyWaits.firstDeadlineNanos();
        if (due >= timerDueNanos) return;
        timerDueNanos = due;
        long number = ++timerNumber;
        env.schedule(Math.max(0, due - env.monotonicNanos()), () -> {
            if (number != timerNumber) return;
            timerDueNanos = Long.MAX_VALUE;
            for (KeyWaits.Wait wait : keyWaits.due(env.monotonicNanos())) {
                Connection connection = wait.connection();
                if (connection.kind() != Connection.Kind.REMOTE) end(wait, wait.nothing());
                else if (wait.equals(connection.promised)) forgetPromise(connection);
            }
            setTimer();
        });
    }

    /// Wakes requests that no write would wake: because another node leads, or has led meanwhile, or because tables
    /// have changed.
    ///
    /// @param version [Partitions#version()]
    void tick(long version) {
        longScript.look();
        refuseLate();
        checks.overdue().forEach(this::checked);
        for (KeyWaits.Wait wait : keyWaits.mayHaveData(keyWaits.outdated(version))) runAgain(wait);
        for (KeyWaits.Wait wait : keyWaits.mayHaveData(passedOver.back())) runAgain(wait);
        serveKeys();
    }

    // ---- Many requests ----

    /// Runs the requests that wait for room again, in order, until one of them still finds none. Called whenever
    /// there may be room.
    void retryForRoom() {
        backpressure.retry(this::isOutOfLine);
    }

    /// @return false if the request still waits for room, and so keeps its place in line
    private boolean isOutOfLine(Connection connection) {
        Request request = connection.parked;
        if (request == null) return true;
        boolean isOut = internalErrors.passOn(() -> {
            Reason reason = woken.run(connection, request, null);
            if (reason == Reason.ROOM) {
                request.target.partition().fetches().release(request);
                return false;
            }
            if (reason != null) begin(connection, request, reason);
            return true;
        });
        if (isOut) woken.goOn(connection);
        return isOut;
    }

    /// Wakes requests that wait for room in partitions that this node does not serve any more. Those that wait for
    /// another reason notice it when they wake.
    void wakeRefused(Predicate<Request> isRefused) {
        for (Connection connection : backpressure.waiting()) {
            Request request = connection.parked;
            if (request == null || !isRefused.test(request)) continue;
            backpressure.forget(connection);
            wake(connection, request, null);
        }
    }

    /// Wakes all requests that wait for room or data, because the shard has stopped and there will be none. Those
    /// that wait for another reason notice it when they wake.
    void stopped() {
        longScript.look();
        for (Connection connection : backpressure.giveUp()) {
            Request request = connection.parked;
            if (request != null) wake(connection, request, null);
        }
        for (KeyWaits.Wait wait : keyWaits.all())
            if (wait.request().equals(wait.connection().parked)) wake(wait.connection(), wait.request(), null);
    }

    /// Forgets the connection of a disconnected client. Wakers without a case here may still call [#wake], which
    /// has no effect then.
    void forget(Connection connection) {
        forgetPromise(connection);
        if (longScript.isOf(connection)) return; // as in Redis, a script goes on without its client
        longScript.forget(connection);
        Reason reason = connection.waitsFor;
        if (connection.parked != null) end(connection, connection.parked);
        else if (reason != null) become(connection, null);
        if (reason == Reason.ROOM) backpressure.forget(connection);
        if (reason == Reason.PARTS) scatterGather.forget(connection);
        keyWaits.forget(connection);
        // The place is kept while the request in pieces waits for another reason.
        wakeSoon(longRun.forget(connection));
        if (keyWaits.isAnyReady()) env.schedule(0, this::serveKeys); // those that the request has held up
    }
}
