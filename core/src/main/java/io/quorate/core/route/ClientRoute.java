package io.quorate.core.route;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Reply;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.partition.PartitionTable;
import io.quorate.core.rule.Fault;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.forwarding.Route;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Forwards the requests of one client to the leaders of their partitions.
///
/// A refused request was certainly not carried out: it is sent again, in its old order, to the leader of that
/// time, until patience ends. A request to a process that has stopped answering may have been carried out: a
/// write is reported as uncertain, a read is sent again.
final class ClientRoute implements Route {
    /// Delay before the same leader is tried again after it refused: it may be ready by then.
    private static final long AGAIN_NANOS = 20_000_000;
    /// Number of leaders for which a read that gets no answer waits with full patience each.
    private static final int LOST_MAX = 3;

    private final long id;
    private final Router router;
    private final RouteConfig config;
    /// Requests that are not sent yet, in order.
    private final ArrayDeque<Pending> waiting = new ArrayDeque<>();

    private final List<Session> sessions = new ArrayList<>();
    /// Number of unanswered requests for each partition.
    private final PartitionTable<Integer> underWay = new PartitionTable<>();
    /// The session with watched keys; null if there are none.
    private @Nullable Session watchedIn;
    /// True if keys were watched in a session that has ended.
    private boolean isWatchLost;

    private BooleanSupplier touchesKeys = () -> true;

    /// Learns what becomes of a request that waits for data.
    private @Nullable Waiter waiter;

    private boolean isClosed;

    /// True while the router counts this route among the busy ones.
    boolean isListed;

    ClientRoute(long id, Router router, RouteConfig config) {
        this.id = id;
        this.router = router;
        this.config = config;
    }

    long id() {
        return id;
    }

    // ---- What comes in ----

    @Override
    public void ask(Asked asked) {
        var pending = new Pending(asked, router.nowNanos() + router.patienceNanos());
        long messageBytes = pending.messageBytesMax();
        if (messageBytes > config.messageBytesMax()) {
            router.later(() -> asked.then().accept(new Answered(tooLong(messageBytes))));
            return;
        }
        if (!router.admit(pending.bytes)) {
            router.later(() -> asked.then().accept(new Answered(router.overloaded())));
            return;
        }
        underWay.put(asked.partition(), underWay.getOr(asked.partition(), 0) + 1);
        router.happened(asked.requests().size() == 1 ? RouteEvent.FORWARDED : RouteEvent.TRANSACTION_FORWARDED);
        waiting.add(pending);
        router.becameBusy(this);
        drain();
    }

    /// A longer message would be dropped by the connection, and sent again for ever.
    private Reply tooLong(long messageBytes) {
        return Reply.error("ERR nothing was done: the request takes up to " + messageBytes + " bytes, and nodes send "
                + config.messageBytesMax() + " to each other at most; send less at a time");
    }

    @Override
    public boolean isUnderWay(int partition) {
        return underWay.get(partition) != null;
    }

    @Override
    public byte[] name() {
        return router.nameOf(id);
    }

    @Override
    public void onWait(Waiter its) {
        waiter = its;
    }

    @Override
    public void beforePresence(Runnable task) {
        if (isClosed) return;
        router.beforePresence(this, link -> {
            if (sessions.stream().anyMatch(session -> session.link().equals(link))) task.run();
        });
    }

    /// Takes an answer about a request that was told to wait.
    void told(Answer answer) {
        Waiter its = waiter;
        if (isClosed || its == null) return;
        Optional<byte[]> ticket = answer.ticket();
        if (ticket.isEmpty()) {
            router.later(its::askAgain);
        } else {
            var answered = new Answered(answer.unaskedReply(), answer.receipt());
            router.later(() -> its.carriedOut(ticket.get(), answered));
        }
    }

    @Override
    public void unwatch() {
        if (isClosed) return;
        waiting.add(Pending.unwatching());
        drain();
    }

    @Override
    public void close() {
        isClosed = true;
        for (Session session : sessions) {
            session.refused().forEach(this::forget);
            session.unanswered().forEach(this::forget);
            session.link().end(session);
        }
        sessions.clear();
        waiting.forEach(this::forget);
        waiting.clear();
        router.closed(this);
    }

    private void forget(Pending pending) {
        if (!pending.isUnwatching()) router.release(pending.bytes);
    }

    // ---- What is sent ----

    private void drain() {
        for (Pending first; (first = waiting.peek()) != null && isSent(first); ) waiting.remove();
    }

    /// Sends a request, or answers it here.
    ///
    /// @return false if it has to wait
    private boolean isSent(Pending pending) {
        if (pending.isUnwatching()) {
            forgetWatches();
            return true;
        }
        if (pending.is(Watch.REQUIRED) && isWatchOver()) {
            isWatchLost = false;
            finish(pending, WATCH_LOST);
            return true;
        }
        if (hasMoved(pending)) {
            giveBack(pending);
            return true;
        }
        pending.spanVersion = router.spanVersion(pending.asked.partition());
        Optional<Leaders.Leadership> copy = pending.asked.mayBeStale() && !pending.needsLeader
                ? router.nearerCopy(pending.asked.partition())
                : Optional.empty();
        pending.isAtCopy = copy.isPresent();
        Leaders.Leadership leads =
                copy.or(() -> router.leader(pending.asked.partition())).orElse(null);
        if (leads == null) return false;
        long now = router.nowNanos();
        if (leads.epoch() <= pending.refusedEpoch && now < pending.againNanos) return false;
        if (router.seemsEnded(leads.process())) { // if it were sent, a write would be uncertain
            pending.refusal = notWritten(router.name(leads.process().node()) + " has gone");
            return false;
        }
        Link link = router.linkTo(leads);
        if (link == null || !link.hasRoom(pending.bytes)) return false;
        Session session = null;
        boolean isAlone = underWay.getOr(pending.asked.partition(), 0) == 1;
        for (Session other : sessions) {
            if (other.link() == link) session = other;
            else if (!isAlone && other.awaits(pending.asked.partition())) return false;
        }
        if (session != null && session.isBroken()) return false;
        if (session == null) {
            session = link.open(this);
            sessions.add(session);
        }
        if (pending.is(Watch.REQUIRED)) {
            boolean isWatched = watchedIn == session && !isWatchLost;
            watchedIn = null;
            isWatchLost = false;
            if (!isWatched && router.rules().hold(Rule.WATCH_ENDS_WITH_LEADER)) {
                router.happened(RouteEvent.WATCH_LOST);
                finish(pending, WATCH_LOST);
                return true;
            }
        }
        if (pending.is(Watch.BEGINS)) {
            if (watchedIn == null) watchedIn = session;
            else if (watchedIn != session) isWatchLost = true;
        }
        session.send(pending, leads.epoch(), now);
        return true;
    }

    /// True if keys have moved since a request was routed. It is then routed anew, however long a leader has kept it.
    private boolean hasMoved(Pending pending) {
        long routed = pending.asked.spanVersion();
        return routed != ANY_SPAN && routed != router.spanVersion(pending.asked.partition());
    }

    /// Has a request routed anew.
    private void giveBack(Pending pending) {
        if (pending.is(Watch.REQUIRED)) {
            forgetWatches();
            finish(pending, WATCH_LOST);
        } else {
            finish(pending, MOVED);
        }
    }

    private boolean isWatchOver() {
        boolean isOver = isWatchLost || watchedIn == null || watchedIn.isBroken();
        if (!isOver || !router.rules().hold(Rule.WATCH_ENDS_WITH_LEADER)) return false;
        router.happened(RouteEvent.WATCH_LOST);
        watchedIn = null;
        return true;
    }

    /// Forgets the watched keys. The other node learns of it with the next request of this client.
    private void forgetWatches() {
        watchedIn = null;
        isWatchLost = false;
    }

    // ---- What is answered ----

    /// Takes the answer to the oldest request of a session.
    void answered(Session session, Pending pending, Answer answer) {
        if (answer.isNotDone()) {
            router.happened(RouteEvent.REFUSED);
            pending.refusal = answer.reply();
            session.refused().add(pending);
        } else {
            session.answered(pending, Errors.isUncertain(answer.reply()));
            finish(pending, new Answered(answer.reply(), answer.receipt()));
        }
        if (session.isBroken() && session.unanswered().isEmpty()) {
            router.happened(RouteEvent.REIGN_ENDED);
            end(session);
            askAgain(session, session.refused());
        }
        drain();
    }

    /// Gives a session up: its unanswered requests will get no answer.
    ///
    /// A read waits for a new leader with full patience again. While no new leader is known, only the rest of
    /// the patience is left: a client that waited for one silent node after another would time out before it got
    /// a reply.
    ///
    /// @param why reason for the clients, with the name of the silent node
    void giveUp(Session session, String why) {
        end(session);
        boolean isRepeated = !router.rules().hold(Rule.UNCERTAIN_IS_NOT_REPEATED);
        List<Pending> again = new ArrayList<>(session.refused());
        for (Pending pending : session.unanswered()) {
            if (pending.asked.mayWrite() && !isRepeated) {
                router.happened(RouteEvent.UNCERTAIN);
                session.answered(pending, true);
                finish(pending, Reply.error("UNCERTAIN the write may or may not be applied: " + why));
            } else {
                pending.refusal = notWritten(why);
                if (isLedAnew(pending) && ++pending.lostCount < LOST_MAX) {
                    pending.untilNanos = router.nowNanos() + router.patienceNanos();
                }
                again.add(pending);
            }
        }
        askAgain(session, again);
        drain();
    }

    private static Reply notWritten(String why) {
        return Reply.error("TRYAGAIN nothing was written: " + why);
    }

    /// True if the partition has a newer epoch than the one for which a request was sent.
    private boolean isLedAnew(Pending pending) {
        return router.leader(pending.asked.partition())
                .filter(leads -> leads.epoch() > pending.sentEpoch)
                .isPresent();
    }

    private void end(Session session) {
        sessions.remove(session);
        session.link().end(session);
        if (waiter != null) router.later(waiter::askAgain); // no leader may know the waiting request any more
        if (watchedIn == session) {
            watchedIn = null;
            isWatchLost = true;
        }
    }

    /// Puts refused requests to the front again, except those that would now be carried out of order.
    private void askAgain(Session session, List<Pending> refused) {
        long now = router.nowNanos();
        boolean isWatchOver = false;
        for (Pending pending : refused.reversed()) {
            boolean isTransaction = pending.is(Watch.REQUIRED) && router.rules().hold(Rule.WATCH_ENDS_WITH_LEADER);
            if (isTransaction) {
                router.happened(RouteEvent.WATCH_LOST);
                finish(pending, WATCH_LOST);
                isWatchOver = true;
            } else if (session.isOvertaken(pending)
                    || isWatchOver && pending.is(Watch.BEGINS)
                    || now >= pending.untilNanos && !hasMoved(pending)) {
                finish(pending, pending.refusal);
            } else {
                router.happened(RouteEvent.ASKED_AGAIN);
                pending.needsLeader |= pending.isAtCopy;
                pending.refusedEpoch = pending.isAtCopy ? 0 : pending.sentEpoch;
                pending.againNanos = now + AGAIN_NANOS;
                waiting.addFirst(pending);
            }
        }
    }

    private void finish(Pending pending, Reply reply) {
        finish(pending, new Answered(reply));
    }

    /// True if a request is not answered.
    boolean isBusy() {
        return underWay.size() > 0;
    }

    private void finish(Pending pending, Answered answered) {
        router.release(pending.bytes);
        int partition = pending.asked.partition();
        int left = underWay.getOr(partition, 0) - 1;
        if (left > 0) underWay.put(partition, left);
        else underWay.remove(partition);

        router.later(() -> pending.asked.then().accept(answered));
    }

    // ---- What is due ----

    /// Sends requests that had to wait, and gives up those that have waited for too long.
    void tick(long nowNanos) {
        drain();
        for (Iterator<Pending> all = waiting.iterator(); all.hasNext(); ) {
            Pending pending = all.next();
            if (nowNanos < pending.untilNanos) continue;
            all.remove();
            finish(pending, pending.refusal);
        }
        for (Session session : List.copyOf(sessions)) {
            for (Pending pending : session.unanswered()) {
                String why = whyLost(session, pending, nowNanos);
                if (why == null) continue;
                giveUp(session, why);
                break;
            }
        }
    }

    /// The reason why no answer to a request is expected any more; null if one still is.
    private @Nullable String whyLost(Session session, Pending pending, long nowNanos) {
        String node = router.name(session.link().name().target().node());
        if (nowNanos - pending.sentNanos > config.answerWithin().toNanos()
                || router.rules().strikes(Fault.OVERDUE_ANSWER)) {
            return node + " has not answered for " + config.answerWithin().toSeconds() + " s";
        }
        ProcessId target = session.link().name().target();
        if (pending.isAtCopy && router.isLost(target)) return node + " has gone";
        if (!isLedAnew(pending)) return null;
        if (router.seemsEnded(target)) return node + " has gone";
        if (pending.overNanos == 0) pending.overNanos = nowNanos;
        boolean isLost =
                nowNanos - pending.overNanos > config.reignOverAfter().toNanos() + router.nanosTo(target.node());
        return isLost ? node + " leads no more and has not answered" : null;
    }

    @Override
    public void touchKeysIf(BooleanSupplier condition) {
        touchesKeys = condition;
    }

    boolean touchesKeys() {
        return touchesKeys.getAsBoolean();
    }
}
