package io.quorate.client;

import java.util.List;
import java.util.Set;

/// The meaning of replies to writes (docs/guarantees.md).
final class Outcomes {
    /// Errors that mean *not applied*, and that may pass.
    private static final Set<String> TRANSIENT =
            Set.of("TRYAGAIN", "CLUSTERDOWN", "NOQUORUM", "OVERLOADED", "MOVED", "MISCONF", "LOADING", "BUSY");

    private static final Set<String> SCRIPTS = Set.of("EVAL", "EVALSHA", "FCALL");

    /// Errors with which a script is refused before it runs.
    private static final Set<String> BEFORE_SCRIPTS = Set.of("NOSCRIPT", "CROSSSLOT", "NOAUTH");

    private Outcomes() {}

    static Outcome of(Request request, Reply reply) {
        if (reply.error().isEmpty()) return new Outcome.Applied(reply);
        String error = reply.error().get();
        if (isUncertain(error)) return new Outcome.Uncertain(error);
        if (isTransient(error)) return new Outcome.NotApplied(error, true);
        // A script that fails keeps what it has written until then.
        boolean mayHaveWritten = SCRIPTS.contains(request.command()) && !BEFORE_SCRIPTS.contains(codeOf(error));
        return mayHaveWritten ? new Outcome.Uncertain(error) : new Outcome.NotApplied(error, false);
    }

    /// @param replies those of `MULTI`, of each command, and of `EXEC`
    static Outcome ofTransaction(List<Reply> replies) {
        Reply last = replies.get(replies.size() - 1);
        if (replies.get(0).error().isPresent()) {
            // Without MULTI each command has run alone.
            boolean hasRun = replies.stream().anyMatch(reply -> reply.error().isEmpty());
            if (hasRun) return new Outcome.Uncertain("MULTI was refused, and commands ran alone: " + replies.get(0));
        }
        if (last.error().isEmpty()) return new Outcome.Applied(last);
        // EXECABORT does not say why. The first refused command does.
        List<String> errors =
                replies.stream().flatMap(reply -> reply.error().stream()).toList();
        if (errors.stream().anyMatch(Outcomes::isUncertain)) return new Outcome.Uncertain(last.toString());
        return new Outcome.NotApplied(errors.get(0), isTransient(errors.get(0)));
    }

    static boolean isTransient(String error) {
        return TRANSIENT.contains(codeOf(error));
    }

    static boolean isUncertain(String error) {
        return codeOf(error).equals("UNCERTAIN");
    }

    private static String codeOf(String error) {
        int space = error.indexOf(' ');
        return space < 0 ? error : error.substring(0, space);
    }
}
