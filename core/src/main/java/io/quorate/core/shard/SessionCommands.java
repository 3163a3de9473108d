package io.quorate.core.shard;

import static io.quorate.core.command.Command.Flag.FAST;
import static io.quorate.core.command.Command.Flag.MOVABLEKEYS;
import static io.quorate.core.command.Command.Flag.NOSCRIPT;
import static io.quorate.core.command.Command.Flag.NO_MULTI;
import static io.quorate.core.command.Command.Flag.PREFIX;

import io.quorate.core.command.Command;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// `SESSION` and `AFTER`: take a session from one connection to another.
final class SessionCommands {
    private static final Command SESSION = named("session")
            .arity(-1)
            .flags(NOSCRIPT, FAST, NO_MULTI)
            .complexity("O(N) where N is the number of partitions that the session has used")
            .summary("Answers a token for all that the connection has written and seen. Tokens that are given are"
                    + " added first; RESET begins an empty session.")
            .syntax("[RESET | token [token ...]]")
            .does(SessionCommands::session);

    private SessionCommands() {}

    /// True for `SESSION`, which covers the requests before it. With arguments it waits for their replies.
    @SuppressWarnings("ReferenceEquality") // a command is declared once
    static boolean isSession(Command command) {
        return command == SESSION;
    }

    static List<Command> commands() {
        return List.of(
                named("after")
                        .arity(-3)
                        .flags(NOSCRIPT, MOVABLEKEYS, PREFIX)
                        .keys(KeyRange.one(3, KeyRange.Use.RW, KeyRange.Use.ACCESS, KeyRange.Use.VARIABLE_FLAGS))
                        .complexity("That of the command")
                        .summary("Adds a session token to the connection's session, and runs a command on a copy that"
                                + " has all of the session.")
                        .syntax("token command [arg [arg ...]]")
                        .does(_ -> Reply.error(Errors.wrongArity("after"))),
                SESSION);
    }

    private static Command.Declaration named(String name) {
        return Command.named(name)
                .group("levels")
                .categories(Command.Category.CONNECTION)
                .since("0.1.0");
    }

    private static Reply session(Execution execution) {
        ClientSession session = Objects.requireNonNull(((Connection) execution.caller()).session);
        if (execution.count() == 2 && execution.says(1, "RESET")) {
            session.reset();
        } else {
            List<SessionToken> tokens = new ArrayList<>();
            long bytes = 0;
            for (int place = 1; place < execution.count(); place++) {
                bytes += execution.argument(place).length;
                SessionToken.checkLength(bytes);
                tokens.addAll(SessionToken.decode(execution.argument(place)));
            }
            session.merge(tokens);
        }
        return Reply.bulk(session.token());
    }
}
