package io.quorate.core.command;

import java.util.Optional;

/// Ends a command with an error reply, from any call depth: invalid arguments, a wrong type, a limit.
///
/// Has no stack trace: a refusal is a reply to the client, not a fault of the node.
public final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient Reply reply;

    /// @param text the error as in [Reply.Error]
    public Refusal(String text) {
        super(text, null, false, false);
        this.reply = Reply.error(text);
    }

    /// Refuses the running command if there is a reason.
    public static void ifPresent(Optional<String> why) {
        if (why.isPresent()) throw new Refusal(why.get());
    }

    /// The error reply.
    public Reply reply() {
        return reply;
    }
}
