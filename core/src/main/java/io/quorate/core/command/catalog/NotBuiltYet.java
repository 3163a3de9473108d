package io.quorate.core.command.catalog;

import io.quorate.core.command.Command;
import io.quorate.core.command.Reply;
import java.util.List;
import java.util.Locale;

/// Names reserved for commands that are not built yet. They reply so, and `COMMAND` does not list them.
///
/// Otherwise the reply would be that the command is unknown, and a client could not tell a mistake from a node that is
/// too old.
final class NotBuiltYet {
    /// A reserved name and its purpose.
    private record Word(String name, String purpose) {}

    private static final List<Word> WORDS = List.of(
            new Word("hotkeys", "the keys that are used most"), new Word("range", "reads in the order of keys"));

    private NotBuiltYet() {}

    static List<Command> commands() {
        return WORDS.stream().map(NotBuiltYet::command).toList();
    }

    /// The reserved names, upper case.
    static List<String> names() {
        return WORDS.stream().map(word -> word.name().toUpperCase(Locale.ROOT)).toList();
    }

    private static Command command(Word word) {
        Reply reply = Reply.error("ERR '" + word.name().toUpperCase(Locale.ROOT)
                + "' is not built yet: it is reserved for " + word.purpose());
        return Command.named(word.name()).arity(-1).unlisted().does(_ -> reply);
    }
}
