package io.quorate.client;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// The meaning of replies to writes (docs/guides/guarantees.md).
final class Outcomes {
    /// Errors that mean *not applied*, and that may pass.
    private static final Set<String> TRANSIENT =
            Set.of("TRYAGAIN", "CLUSTERDOWN", "NOQUORUM", "OVERLOADED", "MOVED", "MISCONF", "LOADING", "BUSY");

    /// The refusal of a connection above `maxclients`, or above the limit of an address or a user.
    static final String FULL = "ERR max number of clients reached";

    static final Set<String> SCRIPTS = Set.of("EVAL", "EVALSHA", "FCALL");

    /// Errors with which a node refuses a script before it runs. The code alone proves nothing: a script may answer
    /// with any error, after it has written.
    private static final Pattern BEFORE_SCRIPTS = Pattern.compile(
            "(TRYAGAIN|CLUSTERDOWN|NOQUORUM|OVERLOADED|MISCONF|FENCED|SESSIONLOST) .*nothing was (done|written).*|MOVED \\d+ \\S+"
                    + "|(BUSY Redis is busy|LOADING Quorate|NOSCRIPT No matching|CROSSSLOT Keys|NOAUTH Authentication).*"
                    + "|NOPERM (User \\S+ has no permissions to run|No permissions to access a) .*"
                    + "|(ERR ONCE cannot cover|ERR nothing was done: the token|TRYAGAIN the cluster has no (locks|causal)).*");

    private Outcomes() {}

    static Outcome of(Request request, Reply reply) {
        if (reply.error().isEmpty()) return new Outcome.Applied(reply);
        String error = reply.error().get();
        if (isUncertain(error)) return new Outcome.Uncertain(error);
        // A script that fails keeps what it has written until then.
        boolean mayHaveWritten = SCRIPTS.contains(request.modifiedCommand())
                && !BEFORE_SCRIPTS.matcher(error).matches();
        return mayHaveWritten ? new Outcome.Uncertain(error) : new Outcome.NotApplied(error, isTransient(error));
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
        return TRANSIENT.contains(codeOf(error)) || error.startsWith(FULL);
    }

    static boolean isUncertain(String error) {
        return codeOf(error).equals("UNCERTAIN");
    }

    private static String codeOf(String error) {
        int space = error.indexOf(' ');
        return space < 0 ? error : error.substring(0, space);
    }
}
