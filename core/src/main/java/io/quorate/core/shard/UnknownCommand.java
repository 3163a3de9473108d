package io.quorate.core.shard;

import io.quorate.core.command.Command;
import io.quorate.core.command.Reply;
import io.quorate.core.command.Secrets;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.Shortcut;
import io.quorate.core.shard.request.Verdict;
import java.nio.charset.StandardCharsets;

/// The reply to a command that does not exist, in Redis's words.
final class UnknownCommand {
    /// Most characters of the name, and of all arguments together, that the reply repeats.
    private static final int REPEATED_CHARACTERS_MAX = 128;

    /// Stands for the command of such a request.
    static final Command COMMAND = Command.named("").internal().does(new Shortcut(UnknownCommand::refuse));

    private UnknownCommand() {}

    static Verdict refuse(Request request) {
        return new Verdict.Refuse(reply(request.arguments()));
    }

    private static Reply reply(byte[][] request) {
        byte[][] arguments = Secrets.hiddenInUnknown(request);
        var beginning = new StringBuilder();
        for (int i = 1; i < arguments.length && beginning.length() < REPEATED_CHARACTERS_MAX; i++) {
            beginning
                    .append('\'')
                    .append(printable(arguments[i], REPEATED_CHARACTERS_MAX - beginning.length()))
                    .append("' ");
        }
        return Reply.error("ERR unknown command '" + printable(arguments[0], REPEATED_CHARACTERS_MAX)
                + "', with args beginning with: " + beginning);
    }

    /// The first bytes as text; a line break would end the reply.
    private static String printable(byte[] bytes, int lengthMax) {
        return new String(bytes, 0, Math.min(bytes.length, lengthMax), StandardCharsets.UTF_8)
                .replace('\r', ' ')
                .replace('\n', ' ');
    }
}
