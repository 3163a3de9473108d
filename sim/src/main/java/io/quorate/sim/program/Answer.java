package io.quorate.sim.program;

import io.quorate.core.command.Reply;
import io.quorate.sim.workload.Replies;
import java.util.List;
import java.util.stream.Collectors;

/// A reply as a client of RESP2 sees it.
///
/// @param text `+OK`, `-ERR ...`, `:1`, `nil` or a value; `*` for an array
record Answer(String text, List<Answer> elements) {
    static final String ARRAY = "*";
    static final String NIL = "nil";

    private static final int SHOWN_ELEMENTS_MAX = 12;
    private static final int SHOWN_CHARACTERS_MAX = 60;

    static Answer of(Reply reply) {
        return switch (reply) {
            case Reply.Array _, Reply.Pairs _, Reply.Couples _, Reply.Members _ ->
                new Answer(
                        ARRAY, Replies.elements(reply).stream().map(Answer::of).toList());
            // Programs have only whole scores.
            case Reply.Real(double score) -> new Answer(Long.toString((long) score), List.of());
            default -> new Answer(Replies.toString(reply), List.of());
        };
    }

    boolean isError() {
        return text.startsWith("-");
    }

    boolean isArray() {
        return text.equals(ARRAY);
    }

    List<String> texts() {
        return elements.stream().map(Answer::text).toList();
    }

    @Override
    public String toString() {
        if (!isArray()) return isError() ? text : text.substring(0, Math.min(text.length(), SHOWN_CHARACTERS_MAX));
        String end = elements.size() > SHOWN_ELEMENTS_MAX ? " ... (" + elements.size() + ")]" : "]";
        return elements.stream()
                .limit(SHOWN_ELEMENTS_MAX)
                .map(Answer::toString)
                .collect(Collectors.joining(" ", "[", end));
    }
}
