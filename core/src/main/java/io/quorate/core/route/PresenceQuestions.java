package io.quorate.core.route;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/// The questions of an [Inlet] to the other process: are its clients still there?
///
/// Question and answer are empty messages of the session 0, which no client has. The link keeps their order, so the
/// end of each session whose client had left before a question arrives before the answer.
final class PresenceQuestions {
    /// The session of questions and answers.
    static final long SESSION = 0;

    /// Requests for a key wait this long for a silent node: many round trips, and less than the failure detector takes.
    private static final long PATIENCE_NANOS_MIN = 200_000_000;
    /// A distant or busy node gets twice the time of its last answer, up to this.
    private static final long PATIENCE_NANOS_MAX = 2_000_000_000;

    private record Question(long moment, long askedNanos, List<Runnable> waiting) {}

    private final Runnable send;
    private final ArrayDeque<Question> open = new ArrayDeque<>();
    private long answeredMoment;
    private long patienceNanos = PATIENCE_NANOS_MIN;

    /// @param send sends a question
    PresenceQuestions(Runnable send) {
        this.send = send;
    }

    /// See [io.quorate.core.shard.request.Client#isPresent].
    boolean isAnswered(long moment, long nowNanos, Runnable then) {
        if (moment <= answeredMoment) return true;
        if (open.isEmpty() || open.getLast().moment() < moment) {
            open.add(new Question(moment, nowNanos, new ArrayList<>()));
            send.run();
        }
        open.getLast().waiting().add(then);
        return false;
    }

    /// Takes the answer to the oldest question.
    void answered(long nowNanos) {
        Question question = open.poll();
        if (question == null) return;
        answeredMoment = question.moment();
        patienceNanos = Math.clamp(2 * (nowNanos - question.askedNanos()), PATIENCE_NANOS_MIN, PATIENCE_NANOS_MAX);
        question.waiting().forEach(Runnable::run);
    }

    boolean isOverdue(long nowNanos) {
        return !open.isEmpty() && nowNanos - open.getFirst().askedNanos() > patienceNanos;
    }
}
