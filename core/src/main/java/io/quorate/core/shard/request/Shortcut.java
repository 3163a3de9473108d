package io.quorate.core.shard.request;

import static io.quorate.core.shard.request.Verdict.Signal.CONTINUE;

import io.quorate.core.command.Command;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Reply;
import java.util.function.Function;

/// The body of a command that may be answered at admission, because it is about its connection and needs no run.
///
/// @param step the verdict for an admitted request
/// @param body runs if the request goes on
public record Shortcut(Function<Request, Verdict> step, Command.Body body) implements Command.Body {
    /// The body of a command whose run, if any, has nothing to do.
    public Shortcut(Function<Request, Verdict> step) {
        this(step, _ -> Reply.OK);
    }

    /// The step of a request's command; `CONTINUE` if it has none.
    public static Verdict take(Request request) {
        return request.command().body() instanceof Shortcut its ? its.step.apply(request) : CONTINUE;
    }

    @Override
    public Reply execute(Execution execution) {
        return body.execute(execution);
    }
}
