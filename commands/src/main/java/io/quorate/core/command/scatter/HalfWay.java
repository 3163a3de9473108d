package io.quorate.core.command.scatter;

import io.quorate.core.command.Errors;
import io.quorate.core.command.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Replies to a command that only some partitions have carried out.
public final class HalfWay {
    /// Most names that an error lists.
    private static final int NAMES_MAX = 8;

    private HalfWay() {}

    /// The first error among the replies, if there is one: the reply to a read.
    public static List<Reply> firstError(List<Reply> replies) {
        return replies.stream().filter(Reply.Error.class::isInstance).limit(1).toList();
    }

    /// The reply to a write that some partitions have refused, or may not have applied.
    ///
    /// @param command name of the command
    /// @param names the keys or slots of each part, for people
    /// @param replies to the parts, at least one of them an error
    /// @return a refusal if certainly nothing was applied, else `UNCERTAIN` and the keys or slots in question
    static Reply of(String command, List<List<String>> names, List<Reply> replies) {
        List<String> refused = new ArrayList<>();
        List<String> uncertain = new ArrayList<>();
        boolean isDone = false;
        for (int i = 0; i < replies.size(); i++) {
            if (Errors.isUncertain(replies.get(i))) uncertain.addAll(names.get(i));
            else if (replies.get(i) instanceof Reply.Error) refused.addAll(names.get(i));
            else isDone = true;
        }
        Reply why = firstError(replies).getFirst();
        if (!isDone && uncertain.isEmpty() || !(why instanceof Reply.Error(String text))) return why;
        var words = new StringBuilder("UNCERTAIN ").append(command.toUpperCase(Locale.ROOT));
        words.append(isDone ? " was partly applied: " : " may be partly applied: ");
        if (!refused.isEmpty()) words.append("not applied for ").append(listed(refused));
        if (!refused.isEmpty() && !uncertain.isEmpty()) words.append("; ");
        if (!uncertain.isEmpty()) words.append("possibly applied for ").append(listed(uncertain));
        if (isDone) words.append("; applied for all others");
        return Reply.error(words.append(" (").append(text).append(')').toString());
    }

    private static String listed(List<String> names) {
        String first = String.join(", ", names.subList(0, Math.min(names.size(), NAMES_MAX)));
        return names.size() <= NAMES_MAX ? first : first + " and " + (names.size() - NAMES_MAX) + " more";
    }
}
