package io.quorate.core.shard.blocking;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.forwarding.Forwarding;
import io.quorate.core.shard.forwarding.Route;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Attachments.Tag;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.PendingReply;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.Scheduler;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.request.Ticket;
import io.quorate.core.shard.request.Verdict;
import io.quorate.core.shard.request.WaitReason;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/// The client's side of blocking commands whose keys another node leads.
///
/// If the leader finds nothing, the request waits here for the reply that comes once there are data, or until there is
/// another leader. Its [Ticket] keeps the leaders from carrying it out twice.
public record ForwardedWaits(ShardContext shard, BlockingRequests blocking, Forwarding forwarding) {
    private static final Tag<Sender> STATE = new Tag<>();
    private static final Reply UNKNOWN =
            Reply.error("UNCERTAIN the time is over, and the leader that knows whether data"
                    + " were taken for this request does not answer");
    private static final byte[][] END_OF_WAIT = {RemoteWaiters.END_OF_WAIT.getBytes(StandardCharsets.US_ASCII)};
    /// Delay before a waiting request is offered to the leader again after that one has refused it.
    private static final long RETRY_NANOS = 500_000_000;

    /// The state of a client's connection.
    private static final class Sender {
        private long ticketCount;
        /// True if the client has closed its sending side, or is about to be disconnected.
        private boolean isLeaving;
    }

    private static Sender senderOf(Connection connection) {
        return connection.state(STATE, Sender::new);
    }

    /// Has the leader run a blocking command.
    ///
    /// @param refusal the reply if no node carries the request out
    public Verdict forward(Request request, Reply refusal) {
        BlockingState.of(request).refusal = refusal;
        return new Verdict.Wait(WaitReason.ELSEWHERE, () -> {
            ask(request);
            if (senderOf(request.connection()).isLeaving) leaves(request.connection()); // the route may be new
        });
    }

    /// Forwards a request again that was forwarded before, even if this node leads now.
    public Verdict stayForwarded(Request request) {
        BlockingState state = request.find(BlockingState.TAG);
        return state != null && state.isForwarded ? forward(request, state.refusal) : CONTINUE;
    }

    /// Takes a request whose keys have moved. If they lie in several partitions now, it becomes a transaction, which
    /// knows no tickets. So a leader is first asked whether data were taken for the request.
    ///
    /// @param before the former target
    /// @return empty if the request goes on as a new one would
    public Optional<Verdict> moved(Request request, Target before) {
        Ticket ticket = request.ticket();
        if (ticket == null) return Optional.empty();
        if (!request.target().spans()) return Optional.of(CONTINUE);
        Target now = request.target();
        request.routeTo(before); // if no leader answers, the next run finds the move again
        return Optional.of(new Verdict.Wait(
                WaitReason.ELSEWHERE,
                () -> endWait(request, ticket, held -> {
                    if (!held.reply().equals(Reply.OK)) {
                        answered(request, held);
                        return;
                    }
                    request.stayHere();
                    BlockingState.of(request).isForwarded = false;
                    request.routeTo(now);
                    shard.scheduler().wake(request, null);
                })));
    }

    private void ask(Request request) {
        BlockingState state = BlockingState.of(request);
        state.askedEpoch = epochOf(request);
        Route route = forwarding.open(request.connection());
        if (route == null) {
            answered(request, PendingReply.released(state.refusal));
            return;
        }
        route.onWait(new Waiter(this, request.connection()));
        Ticket last = request.ticket();
        // A request that has waited may have been carried out by an earlier leader, also if that was this node.
        long first = state.keyWait == null ? 1 : 2;
        Ticket ticket = last == null
                ? new Ticket(route.name(), ++senderOf(request.connection()).ticketCount, first)
                : last.again();
        if (state.isLastRun) ticket = ticket.forLastRun();
        request.forwardAs(ticket);
        state.isForwarded = shard.rules().hold(Rule.WAIT_STAYS_FORWARDED);
        // With such a ticket a request is carried out once, however often it is sent.
        boolean isUncertainIfLost = request.target().mayWrite() && !ticket.isAgain();
        long spanVersion = shard.partitions().spanVersion(request.target().number());
        send(
                request,
                ticket.on(forwarding.wordsOf(request)),
                isUncertainIfLost,
                spanVersion,
                held -> answered(request, held));
    }

    private void answered(Request request, PendingReply held) {
        BlockingState state = BlockingState.of(request);
        Scheduler scheduler = shard.scheduler();
        if (held.reply() instanceof Reply.Blocked blocked) {
            BlockingRequests.lacks(request, blocked);
            scheduler.park(request, blocking.awaitData(request));
            if (epochOf(request) != state.askedEpoch
                    || request.target().version() != shard.partitions().version())
                askAgain(request.connection()); // a new leader knows no wait
        } else if (Route.isMoved(held.reply())) {
            followMove(request);
        } else if (state.isLastRun && mayAskAgain(held.reply())) {
            scheduler.wake(request, request.target().mayWrite() ? UNKNOWN : held.reply());
        } else if (state.keyWait != null && mayAskAgain(held.reply())) {
            scheduler.park(request, blocking.awaitData(request));
            shard.env().schedule(RETRY_NANOS, () -> askAgain(request.connection()));
        } else {
            scheduler.finish(request, held);
        }
    }

    /// Routes a request anew once the earlier ones are answered: the move may have sent them back, too.
    private void followMove(Request request) {
        Connection connection = request.connection();
        Runnable wake = () -> {
            if (!connection.isClosed() && request.isParked()) shard.scheduler().wake(request, null);
        };
        if (connection.heldCount() == 0 || !shard.rules().hold(Rule.CONNECTION_TURNS_IN_ORDER)) wake.run();
        else connection.whenAnswered(() -> shard.env().schedule(0, wake));
    }

    private void askAgain(Connection connection) {
        KeyWaits.Wait wait = BlockingState.waitOf(connection.parked());
        if (wait != null && connection.lacksData()) blocking.runAgain(wait);
    }

    /// Ends the wait of a request with a reply, unless a leader has carried it out.
    ///
    /// @return false if no leader can have taken data for it: the request ends at once
    boolean stopWaiting(Request request, Reply reply) {
        Ticket ticket = request.ticket();
        if (ticket == null) return false;
        endWait(request, ticket, held -> {
            boolean isUnserved = held.reply().equals(Reply.OK) || !shard.rules().hold(Rule.WAIT_ENDS_AT_LEADER);
            if (isUnserved) shard.scheduler().wake(request, reply);
            else if (mayAskAgain(held.reply())) shard.scheduler().wake(request, UNKNOWN);
            else shard.scheduler().finish(request, held);
        });
        return request.command().mayWrite();
    }

    /// Ends a wait at the leader of its first key. The partition that was asked may have ended, but it takes no data
    /// after a move, and its stored replies go along with any of its keys.
    ///
    /// @param then receives `OK`, the reply if the request was carried out, or an error
    private void endWait(Request request, Ticket ticket, Consumer<PendingReply> then) {
        if (request.target().version() != shard.partitions().version()) followFirstKey(request);
        send(request, ticket.on(END_OF_WAIT), false, Route.ANY_SPAN, then);
    }

    private void followFirstKey(Request request) {
        Target asked = request.target();
        try {
            Target owner =
                    shard.partitions().targetOf(MultiState.keysOf(request).getFirst());
            boolean isSameTable =
                    Target.withTable(asked.tables(), owner.tables()).equals(asked.tables());
            if (isSameTable) request.routeTo(asked.inPartitionOf(owner));
        } catch (Refusal _) {
            // The table is being created or dropped, which moves no reply.
        }
    }

    /// Sends words to the leader, outside of the connection's line of replies.
    ///
    /// @param then receives the answer if the request still waits
    private static void send(
            Request request, byte[][] words, boolean isUncertainIfLost, long spanVersion, Consumer<PendingReply> then) {
        Connection connection = request.connection();
        Consumer<Route.Answered> take = answered -> {
            PendingReply held = replyOf(request, answered);
            if (!connection.isClosed() && request.isParked()) then.accept(held);
        };
        Reply refusal = BlockingState.of(request).refusal;
        Route route = Objects.requireNonNull(Forwarding.routeOf(connection));
        route.ask(Route.Asked.of(
                        connection.client().user(), request.target().number(), words, isUncertainIfLost, refusal, take)
                .inSpan(spanVersion));
    }

    private static PendingReply replyOf(Request request, Route.Answered answered) {
        // The answers "wait" and "the wait is over" come with the receipt of an earlier request.
        boolean hasRun = !(answered.reply() instanceof Reply.Blocked)
                && !answered.reply().equals(Reply.OK);
        var held = PendingReply.released(answered.reply());
        Forwarding.take(request, answered, held, hasRun);
        return held;
    }

    private long epochOf(Request request) {
        return forwarding.leaders().epochOf(request.target().number());
    }

    private static boolean mayAskAgain(Reply reply) {
        return Errors.isNothingDone(reply) || Errors.isUncertain(reply);
    }

    /// Receives the outcome of a connection's request that a leader has told to wait.
    private record Waiter(ForwardedWaits waits, Connection connection) implements Route.Waiter {
        @Override
        public void askAgain() {
            waits.askAgain(connection);
        }

        @Override
        public void carriedOut(byte[] ticket, Route.Answered answered) {
            Request request = connection.parked();
            // A reply to an earlier attempt comes too late: the leader that was asked since gives it again.
            if (request == null
                    || request.ticket() == null
                    || !Arrays.equals(request.ticket().encoded(), ticket)) return;
            waits.shard.scheduler().finish(request, replyOf(request, answered));
        }
    }

    // ---- Clients that leave ----

    /// Learns that a client has closed its sending side, or is about to be disconnected: its pop takes nothing.
    public static void leaves(Connection connection) {
        if (connection.isClosed()) return;
        senderOf(connection).isLeaving = true;
        Route route = Forwarding.routeOf(connection);
        if (route != null) route.beforePresence(() -> dropIfPopping(connection));
    }

    /// A client in the middle of a pipeline stays: it may have closed only its sending side, and expect its replies.
    private static void dropIfPopping(Connection connection) {
        boolean isAbandoned = connection.lacksData()
                || connection.waitsFor() == WaitReason.ELSEWHERE
                        && connection.incoming().isEmpty();
        if (isAbandoned && connection.heldCount() == 0 && isPopOfLeaver(connection))
            connection.client().drop();
    }

    static boolean isPopOfLeaver(Connection connection) {
        Request parked = connection.parked();
        return senderOf(connection).isLeaving && parked != null && BlockingRequests.isPop(parked.command());
    }
}
