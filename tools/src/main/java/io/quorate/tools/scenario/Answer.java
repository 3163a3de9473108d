package io.quorate.tools.scenario;

import io.quorate.core.command.Reply;
import io.quorate.sim.workload.Replies;
import io.quorate.tools.report.Figure;
import java.util.List;

/// The replies that a client has got to some requests.
///
/// @param replies fewer than the requests if the client has given up
/// @param nanos the time from sending to the last reply, or to giving up
public record Answer(List<Reply> replies, boolean isComplete, long nanos) {
    /// True if all replies have come, and none is an error.
    public boolean isDone() {
        return isComplete && replies.stream().noneMatch(Reply.Error.class::isInstance);
    }

    /// The last reply.
    ///
    /// @throws IllegalStateException unless the requests are done
    Reply reply() {
        if (!isDone()) throw new IllegalStateException("a request has failed: " + this);
        return replies.getLast();
    }

    long number() {
        return Replies.number(reply());
    }

    /// The value; empty for nil.
    String text() {
        return Replies.value(reply()).orElse("");
    }

    /// A field of the receipt that `WITHRECEIPT` has added.
    Reply receipt(String field) {
        List<Reply> pairs = Replies.elements(Replies.elements(reply()).getLast());
        for (int i = 0; i < pairs.size(); i += 2)
            if (Replies.toString(pairs.get(i)).equals(field)) return pairs.get(i + 1);
        throw new IllegalStateException("no " + field + " in " + this);
    }

    static Figure median(List<Answer> answers) {
        long[] nanos = answers.stream().mapToLong(Answer::nanos).sorted().toArray();
        return Figure.nanos(nanos.length == 0 ? 0 : nanos[nanos.length / 2]);
    }

    static Figure longest(List<Answer> answers) {
        return Figure.nanos(answers.stream().mapToLong(Answer::nanos).max().orElse(0));
    }

    static long doneCount(List<Answer> answers) {
        return answers.stream().filter(Answer::isDone).count();
    }

    @Override
    public String toString() {
        return replies.stream().map(Replies::toString).toList() + (isComplete ? "" : ", then silence");
    }
}
