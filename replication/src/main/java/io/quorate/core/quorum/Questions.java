package io.quorate.core.quorum;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.quorum.QuorumMessage.Answer;
import io.quorate.core.quorum.QuorumMessage.Ask;
import io.quorate.core.quorum.QuorumMessage.Question;
import io.quorate.core.quorum.QuorumMessage.Reply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// The questions to other replicas that have no answer yet. Each is sent again from time to time, because frames may be
/// lost; the receivers do no harm when they answer one twice.
final class Questions {
    private static final class Open {
        final NodeId to;
        final Question question;
        final Consumer<Optional<Reply>> then;
        final long deadlineNanos;
        long sentNanos;

        Open(NodeId to, Question question, Consumer<Optional<Reply>> then, long nowNanos, long deadlineNanos) {
            this.to = to;
            this.question = question;
            this.then = then;
            this.sentNanos = nowNanos;
            this.deadlineNanos = deadlineNanos;
        }
    }

    private final QuorumEnv env;
    private final long resendNanos;
    private final long answerNanos;
    private final Map<Long, Open> open = new LinkedHashMap<>();
    private long lastId;

    /// @param self distinguishes the questions of this process from those of earlier ones
    /// @param copyNumber distinguishes them from those of earlier copies in this process
    Questions(ProcessId self, long copyNumber, QuorumEnv env, QuorumConfig config) {
        this.env = env;
        resendNanos = config.resendTime().toNanos();
        answerNanos = config.answerTime().toNanos();
        // Start and copy share the bits 40 to 62: one grows upwards, the other downwards.
        lastId = self.start() << 40 | Long.reverse(copyNumber) >>> 1;
    }

    /// Asks a node.
    ///
    /// @param version version of the replica sets that this node knows
    /// @param isPatient whether the question may leave a little later
    /// @param then takes the answer, or nothing if there is none in time
    void ask(NodeId to, long version, Ask ask, boolean isPatient, Consumer<Optional<Reply>> then) {
        long now = env.monotonicNanos();
        var question = new Question(++lastId, version, ask);
        open.put(question.id(), new Open(to, question, then, now, now + answerNanos));
        if (isPatient) env.sendPatiently(to, question);
        else env.send(to, question);
    }

    void answered(NodeId from, Answer answer) {
        Open asked = open.get(answer.id());
        if (asked == null || !asked.to.equals(from)) return;
        open.remove(answer.id());
        asked.then.accept(Optional.of(answer.reply()));
    }

    /// Sends again what has waited for long, and ends what has waited too long.
    void tick() {
        long now = env.monotonicNanos();
        List<Open> late = new ArrayList<>();
        for (Open each : open.values()) {
            if (now >= each.deadlineNanos) {
                late.add(each);
            } else if (now - each.sentNanos >= resendNanos + env.distances().nanosTo(each.to)
                    && env.isReachable(each.to)) {
                each.sentNanos = now;
                env.send(each.to, each.question);
            }
        }
        for (Open each : late) {
            open.remove(each.question.id());
            each.then.accept(Optional.empty());
        }
    }
}
