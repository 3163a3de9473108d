package io.quorate.core.shard.blocking;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;
import static io.quorate.core.shard.request.Verdict.Signal.ROUTED;
import static io.quorate.core.shard.request.Verdict.Signal.TAKEN;

import io.quorate.core.command.Command;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Reply;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.gc.WaiterReplies;
import io.quorate.core.shard.multi.Watches;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.PendingReply;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Shortcut;
import io.quorate.core.shard.request.Ticket;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The leader's side of blocking commands that other nodes have forwarded.
///
/// A request without data is told to wait, and is promised its place. It runs here as soon as there are data
/// (`Client#runsUnasked`), so that nobody takes them first. A pop is never undone, so the client's node is asked before
/// whether the client is still there.
public final class RemoteWaiters {
    private static final Tag<Promise> STATE = new Tag<>();

    private static final Reply NO_ROOM = Reply.error("OVERLOADED the leader of these keys has no memory for more waits"
            + " (limits.clients-bytes), so wait for fewer keys: nothing was done");
    /// The command by which a node says that its client does not wait any more.
    static final String END_OF_WAIT = "endofwait";

    /// The state of another node's connection.
    private static final class Promise {
        /// The request that was told to wait; null if there is none.
        private KeyWaits.@Nullable Wait wait;
    }

    private final ShardContext shard;
    private final BlockingRequests blocking;
    private final KeyWaits keyWaits;
    private final PresenceChecks checks;
    private final PassedOver passedOver;

    RemoteWaiters(ShardContext shard, BlockingRequests blocking, KeyWaits keyWaits, PresenceChecks checks) {
        this.shard = shard;
        this.blocking = blocking;
        this.keyWaits = keyWaits;
        this.checks = checks;
        passedOver = new PassedOver(keyWaits);
    }

    public Command command() {
        return Command.named(END_OF_WAIT).arity(1).internal().does(new Shortcut(this::endWait));
    }

    public static boolean isEndOfWait(Request request) {
        return request.ticket() != null && request.command().name().equals(END_OF_WAIT);
    }

    // ---- Promises ----

    private static Promise promiseOf(Connection connection) {
        return connection.state(STATE, Promise::new);
    }

    static boolean isPromised(KeyWaits.Wait wait) {
        return wait.equals(promiseOf(wait.connection()).wait);
    }

    /// Tells a request to wait, and keeps its place.
    Verdict promise(Request request, Reply.Blocked blocked) {
        Connection connection = request.connection();
        request.mayBeDone(false);
        if (request.ticket() == null) return Verdict.answer(blocked.nothing()); // its outcome could not be told
        if (lacksRoom(request, blocked)) return Verdict.answer(NO_ROOM);
        request.releaseRows();
        long now = shard.env().monotonicNanos();
        KeyWaits.Wait wait = keyWaits.await(request, blocked, now);
        endCheck(wait);
        promiseOf(connection).wait = wait;
        shard.scheduler().unpark(connection);
        shard.scheduler().wakeSoon(keyWaits.released());
        if (wait.isOver(now)) forget(connection);
        else blocking.setTimer();
        shard.gate().answer(connection, PendingReply.released(blocked));
        blocking.serveKeys();
        return TAKEN;
    }

    private boolean lacksRoom(Request request, Reply.Blocked blocked) {
        return BlockingState.waitOf(request) == null
                && !Watches.hasRoom(
                        blocked.rows().size(), keyWaits.bytes(), shard.gate().memory());
    }

    /// Gives a request the place that its client has kept, if it is the same one; else that client waits no more.
    public void recall(Request request) {
        Connection connection = request.connection();
        KeyWaits.Wait wait = connection.isNode() ? promiseOf(connection).wait : null;
        if (wait == null) return;
        Request former = wait.request();
        if (former.options().database() != request.options().database()
                || !Arrays.deepEquals(former.arguments(), request.arguments())) {
            forget(connection);
            return;
        }
        endPromise(wait);
        // Another leader that was asked meanwhile may have carried it out.
        if (ticketOf(wait).again().isSame(request.ticket())) request.mayBeDone(false);
        keyWaits.resume(wait, request);
    }

    /// Ends the wait of a client. If this node does not know the wait, an earlier leader may have carried the request
    /// out: then the answer is its reply.
    private Verdict endWait(Request request) {
        KeyWaits.Wait wait = promiseOf(request.connection()).wait;
        forget(request.connection());
        if (request.ticket() == null || wait != null && ticketOf(wait).isSame(request.ticket()))
            return Verdict.answer(Reply.OK);
        request.routeTo(shard.partitions().targetIn(request.partition(), request.command()));
        request.mayBeDone(true);
        return ROUTED;
    }

    /// Removes the promised request of a connection, if it has one.
    public void forget(Connection connection) {
        KeyWaits.Wait wait = promiseOf(connection).wait;
        if (wait == null) return;
        endPromise(wait);
        keyWaits.leave(wait.request());
        blocking.serveKeysSoon();
    }

    private void endPromise(KeyWaits.Wait wait) {
        promiseOf(wait.connection()).wait = null;
        passedOver.remove(wait);
        endCheck(wait);
    }

    /// Lets the requests go on that wait for the check of a client, if there is one.
    void endCheck(KeyWaits.Wait wait) {
        if (checks.end(wait)) shard.env().schedule(0, () -> keyWaits.serve(blocking::runReady));
    }

    private static Ticket ticketOf(KeyWaits.Wait promised) {
        return Objects.requireNonNull(promised.request().ticket());
    }

    // ---- Clients that may have left ----

    /// Has a client expect a reply for which it has not asked again.
    ///
    /// @return false if the request cannot run now: then others go on, and it keeps its place
    boolean beginUnasked(KeyWaits.Wait wait) {
        Connection connection = wait.connection();
        if (!connection.incoming().isEmpty()) {
            keyWaits.passOver(wait); // the client's next message, which is here, ends the wait or runs the request
            return false;
        }
        if (!PassedOver.mayRun(wait)) {
            passedOver.add(wait);
            return false;
        }
        passedOver.remove(wait);
        if (wait.request().command().mayWrite() && !connection.client().isPresent(wait.moment(), () -> checked(wait))) {
            checks.begin(wait);
            return false;
        }
        promiseOf(connection).wait = null;
        wait.request().runUnasked();
        connection.client().runsUnasked(ticketOf(wait).encoded());
        return true;
    }

    /// Lets others go on, because the node of a request's client has not answered in time.
    void overdue(KeyWaits.Wait wait) {
        if (isPromised(wait)) checked(wait);
        else if (checks.end(wait)) stepAside(wait);
    }

    /// Continues a promised request. One that was sent again meanwhile waits for the answer to its own question.
    private void checked(KeyWaits.Wait wait) {
        if (!isPromised(wait) || !checks.end(wait)) return;
        keyWaits.serve(() -> {
            blocking.runAgain(wait);
            blocking.runReady();
        });
    }

    /// The requests that were passed over, and may run now.
    List<KeyWaits.Wait> backInReach() {
        return passedOver.back();
    }

    /// Drops the run of a pop that has found data at once, until its client is known to be there. The client may have
    /// left while its request was on its way, and before the data came.
    public Verdict awaitPresence(Request request, Execution execution, Reply reply) {
        if (request.ticket() == null || request.isUnasked() || !takesData(request, execution, reply)) return CONTINUE;
        BlockingState state = BlockingState.of(request);
        if (state.isPresenceAsked) return CONTINUE;
        state.isPresenceAsked = true;
        if (request.connection().client().isPresent(keyWaits.nextMoment(), () -> confirmed(request))) return CONTINUE;
        KeyWaits.Wait wait = state.keyWait;
        if (wait != null) { // sent again: its client has been waiting, so the data are not for others
            if (PassedOver.mayRun(wait)) checks.begin(wait);
            else stepAside(wait);
        }
        return new Verdict.Wait(WaitReason.CLIENT);
    }

    /// Continues a pop whose client is known to be there. If an earlier waiter may still take the data, the pop waits
    /// for that one, and then asks again: the data that it finds may be newer than this answer.
    private void confirmed(Request request) {
        BlockingState state = BlockingState.of(request);
        KeyWaits.Wait wait = state.keyWait;
        if (wait == null || !wait.isCurrent() || isPromised(wait) || !checks.isAnyBefore(wait)) {
            resume(request);
            return;
        }
        state.isPresenceAsked = false;
        keyWaits.stepBack(wait);
        checks.defer(wait, () -> resume(request));
    }

    private void resume(Request request) {
        KeyWaits.Wait wait = BlockingState.waitOf(request);
        if (wait != null) {
            if (!isPromised(wait)) endCheck(wait);
            keyWaits.stepBack(wait);
        }
        shard.scheduler().wake(request, null);
    }

    /// Takes a request that was sent again out of its lines until its node answers, which may never happen.
    private void stepAside(KeyWaits.Wait wait) {
        keyWaits.stepAsideRunning(wait);
        shard.env().schedule(0, () -> keyWaits.serve(blocking::runReady));
    }

    private static boolean takesData(Request request, Execution execution, Reply reply) {
        boolean hasNone = !isResult(reply) || reply instanceof Reply.Null || reply instanceof Reply.NullArray;
        return !hasNone
                && BlockingRequests.isPop(request.command())
                && execution.transaction().hasWrittenBesideExpiry();
    }

    private static boolean isResult(Reply reply) {
        return !(reply instanceof Reply.Blocked || reply instanceof Reply.Error);
    }

    // ---- Replies that may be lost ----

    /// The reply to a request that a leader has carried out already; null if none has.
    @Nullable
    public Reply knownReply(Request request, Execution execution) {
        Ticket ticket = request.ticket();
        if (ticket == null || !request.mayBeDone()) return null;
        return WaiterReplies.find(execution.transaction(), ticket.client(), ticket.number());
    }

    /// Stores a reply with the writes of its run if it must be found again: the client's node does not know that the
    /// request runs now, or has asked more than one leader.
    public void keepReply(Request request, Execution execution, Reply reply) {
        Ticket ticket = request.ticket();
        if (ticket == null || !request.connection().isNode() || !request.isUnasked() && !ticket.isAgain()) return;
        if (request.command().mayWrite() && isResult(reply) && shard.rules().hold(Rule.WAITER_REPLY_IS_STORED)) {
            WaiterReplies.keep(execution.transaction(), ticket.client(), ticket.number(), reply);
        }
    }
}
