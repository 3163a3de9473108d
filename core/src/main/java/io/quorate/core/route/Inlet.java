package io.quorate.core.route;

import io.quorate.core.command.Reply;
import io.quorate.core.rule.Fault;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.env.ReplyMemory;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The receiving end of a [Link]: carries out each request once, those of a session in order. Each session has a
/// connection of its own to the shard.
///
/// A closed inlet is kept, since frames of its link may still arrive.
final class Inlet {
    /// Most sessions of a link: see [Link].
    private static final int SESSIONS_MAX = 65_536;
    /// After this silence, the time of six signs of life, the other process is held to be gone.
    private static final long SILENCE_NANOS = 60_000_000_000L;

    /// Requests and answers that wait here may take this many times the bytes that may be under way.
    private static final int KEPT_TIMES = 4;

    private static final Reply TOO_MANY =
            Reply.error("OVERLOADED " + SESSIONS_MAX + " clients are served for one node: nothing was done");

    private final LinkName name;
    private final RouteConfig config;
    private final Router router;
    private final Shard shard;
    private final Rules rules;
    private final Outflow outflow;
    private final Inflow inflow;
    /// Sessions with answers that wait for room, served in turn, so that a small answer does not wait for all large
    /// ones of another session. Answers are encoded when they are sent: until then they share their bytes with the
    /// rows.
    private final ArrayDeque<RemoteSession> queue = new ArrayDeque<>();

    private final SortedMap<Long, RemoteSession> sessions = new TreeMap<>();
    private final PresenceQuestions questions = new PresenceQuestions(this::askForPresence);
    private final LinkScripts.Decoder scripts = new LinkScripts.Decoder();
    private long keptBytes;
    /// Size of the answers that are not sent yet.
    private long unsaidBytes;
    /// Size of the unsent and unacknowledged answers, as the shard's memory for replies knows it.
    private long countedBytes;
    /// Number in `outflow` of the newest published message; 0 if there is none.
    private long publishedNumber;

    private boolean isSaying;
    private long heardNanos;
    private boolean isClosed;

    Inlet(LinkName name, RouteConfig config, Router router, Shard shard, Rules rules) {
        this.name = name;
        this.config = config;
        this.router = router;
        this.shard = shard;
        this.rules = rules;
        heardNanos = router.nowNanos();
        outflow = new Outflow(this::say, rules);
        inflow = new Inflow(rules);
    }

    LinkName name() {
        return name;
    }

    /// False if the other process would get no message, as far as is known.
    boolean isInReach() {
        return !isClosed && !router.isLost(name.origin()) && !questions.isOverdue(router.nowNanos());
    }

    /// See [io.quorate.core.shard.request.Client#isPresent].
    boolean isPresent(long moment, Runnable then) {
        return !rules.hold(Rule.WAITER_IS_PRESENT) || questions.isAnswered(moment, router.nowNanos(), then);
    }

    private void askForPresence() {
        outflow.say(Answer.askAgain(PresenceQuestions.SESSION).encoded(), router.nowNanos());
    }

    /// See [io.quorate.core.shard.request.Client#takesBack]. A message does not wait for room, as answers do.
    boolean takesBack(byte[] message) {
        if (!rules.hold(Rule.MESSAGE_RETURNS_WITH_REPLIES)) return false;
        boolean fits = outflow.bytes() + message.length <= Math.min(bytesMax(), config.messageBytesMax() / 2);
        if (isClosed || !fits) return false;
        outflow.say(Answer.published(message).encoded(), router.nowNanos());
        publishedNumber = outflow.lastNumber();
        return true;
    }

    /// Most bytes under way at a time.
    long bytesMax() {
        return router.linkBytesMax();
    }

    boolean isClosed() {
        return isClosed;
    }

    void receive(RouteMessage.Asking message) {
        heardNanos = router.nowNanos();
        outflow.taken(message.taken(), heardNanos);
        sayWhatMay();
        if (message.number() > 0 && !inflow.arrived(message.number(), message.body())) {
            router.happened(RouteEvent.DOUBLE_DROPPED);
            if (!rules.hold(Rule.FORWARDED_ONCE)) take(message.body());
        }
        takeWhatMay();
    }

    /// Requests wait while too many bytes are kept for the sessions, and while the thread has other work.
    void takeWhatMay() {
        while (!isClosed && keptBytes < KEPT_TIMES * router.linkBytesMax() && router.hasTime()) {
            byte[] next = inflow.take();
            if (next == null) return;
            long began = router.nowNanos();
            take(next);
            router.spent(router.nowNanos() - began);
        }
    }

    private void take(byte[] body) {
        Ask ask = Ask.decode(body, scripts);
        if (ask.session() == PresenceQuestions.SESSION) {
            questions.answered(router.nowNanos());
            return;
        }
        RemoteSession session = sessions.get(ask.session());
        if (session == null) {
            if (ask.isEnd()) return;
            // A session whose first request was refused takes no later one, which would overtake it.
            if (sessions.size() >= SESSIONS_MAX || ask.number() > 1 || rules.strikes(Fault.FULL_INLET)) {
                var refusal = new Answer(ask.session(), ask.number(), true, TOO_MANY, Optional.empty());
                outflow.say(refusal.encoded(), router.nowNanos());
                return;
            }
            session = new RemoteSession(ask.session(), this, shard, rules);
            sessions.put(ask.session(), session);
        }
        session.ask(ask, ask.scripts().isEmpty() ? ask.bytes() : body.length);
    }

    /// Counts bytes that are kept for a session: waiting requests and unsent answers.
    void keeps(long moreBytes) {
        keptBytes += moreBytes;
    }

    /// As [#keeps], for an unsent answer.
    void keepsAnswer(long moreBytes) {
        keptBytes += moreBytes;
        unsaidBytes += moreBytes;
        count();
    }

    private void count() {
        long bytes = isClosed ? 0 : unsaidBytes + outflow.bytes();
        shard.replyMemory().hold(bytes - countedBytes);
        countedBytes = bytes;
    }

    /// Queues a session that has its first unsent answer.
    void enqueue(RemoteSession session) {
        if (isClosed) return;
        queue.add(session);
        sayWhatMay();
    }

    /// Ends a session: its client has left, and all of its requests were carried out.
    void forget(RemoteSession session) {
        sessions.remove(session.id());
        session.end();
    }

    /// Sends answers up to the bound: the connection would drop more, and the loss would be noticed late.
    private void sayWhatMay() {
        if (isSaying) return; // a session that goes on here may get an answer at once
        isSaying = true;
        while (!queue.isEmpty() && outflow.bytes() < router.linkBytesMax()) {
            RemoteSession next = queue.remove();
            outflow.say(next.nextAnswer().encoded(config.messageBytesMax()), router.nowNanos());
            if (next.hasAnswers()) queue.add(next);
            else next.goOn();
        }
        isSaying = false;
        count();
    }

    /// Repeats messages that may be lost.
    ///
    /// @return false if the other process has been silent for too long
    boolean tick(long nowNanos) {
        outflow.tick(nowNanos, router.nanosTo(name.origin().node()));
        if (inflow.isTellingDue()) say(0, new byte[0]);
        // The answers for a paused process must not keep those for all other clients waiting.
        boolean isInTheWay =
                countedBytes > ReplyMemory.SMALL_BYTES && shard.replyMemory().isCrowded();
        long silenceNanos =
                isInTheWay ? config.silence().toNanos() + Outflow.transferNanos(outflow.bytes()) : SILENCE_NANOS;
        return sessions.isEmpty() && outflow.isEmpty() || nowNanos - heardNanos <= silenceNanos;
    }

    void forgive(long nowNanos) {
        heardNanos = nowNanos;
    }

    /// True if a message is to be sent or expected soon.
    boolean isBusy() {
        return !outflow.isEmpty() || inflow.isTellingDue();
    }

    boolean hasSessions() {
        return !sessions.isEmpty();
    }

    /// Ends all sessions: their process has gone, or has given the link up.
    void close() {
        if (!isClosed && !outflow.isTaken(publishedNumber)) shard.keyEvents().mayBeLost();
        isClosed = true;
        sessions.values().forEach(RemoteSession::end);
        sessions.clear();
        queue.clear();
        if (outflow.bytes() > ReplyMemory.SMALL_BYTES) outflow.drop(); // they would stay without being counted
        count();
    }

    private void say(long number, byte[] body) {
        router.say(name.from(), new RouteMessage.Answering(name, inflow.tell(), number, body));
    }
}
