package io.quorate.core.log;

import io.quorate.core.rule.Rules;
import io.quorate.core.table.Demand;
import java.util.List;
import java.util.function.Consumer;

/// Held replies that are texts.
final class HeldTexts {
    private static final class Text extends HeldReply {
        private final String text;

        Text(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return done() > 0 ? text + " (may take effect)" : text;
        }
    }

    private final HeldReplies<Text> replies;

    HeldTexts(Replica replica, Rules rules, Consumer<String> leave) {
        replies = new HeldReplies<>(replica, rules, reply -> leave.accept(reply.text));
    }

    HeldReplies<?> replies() {
        return replies;
    }

    void hold(String text, Demand demand, long seen, long done, boolean mayWrite) {
        replies.hold(new Text(text), demand, seen, done, mayWrite);
    }

    void release() {
        replies.release();
    }

    boolean isEmpty() {
        return replies.isEmpty();
    }

    /// Drops all replies; those of writes that may yet take effect say so.
    List<String> drop() {
        return replies.drop().stream().map(Text::toString).toList();
    }
}
