package io.quorate.core.command.key;

import static io.quorate.core.command.Command.Flag.LOADING;
import static io.quorate.core.command.Command.Flag.READONLY;
import static io.quorate.core.command.Command.Flag.STALE;

import io.quorate.core.command.Command;
import io.quorate.core.command.Command.Trait;
import io.quorate.core.command.Encodings;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Numbers;
import io.quorate.core.command.Reply;
import io.quorate.core.store.Head;
import java.util.ArrayList;
import java.util.List;

/// `OBJECT`: the internal encoding of a value.
public final class ObjectCommand {
    /// Longest string that Redis stores together with its header, bytes.
    private static final int EMBEDDED_BYTES_MAX = 44;

    private static final List<String> HELP = List.of(
            "OBJECT <subcommand> [<arg> [value] [opt] ...]. Subcommands are:",
            "ENCODING <key>",
            "    The encoding that Redis would use for the value.",
            "FREQ <key>",
            "    Refused: access frequencies are not tracked.",
            "IDLETIME <key>",
            "    The seconds since the key was last read or written.",
            "REFCOUNT <key>",
            "    1: values are not shared.",
            "HELP",
            "    Print this help.");

    private ObjectCommand() {}

    public static Command command(Encodings encodings) {
        return Command.named("object")
                .arity(-2)
                .group("generic")
                .since("2.2.3")
                .complexity("Depends on subcommand")
                .summary("Shows how a value is stored.")
                .subcommand(asking("encoding", "2.2.3", "Returns the encoding that Redis would use for the value.")
                        .leaderless(Way.DESCRIBE)
                        .does(about((run, head) -> encoding(run, head, encodings))))
                .subcommand(asking("freq", "4.0.0", "Refused: access frequencies are not tracked.")
                        .leaderless(Way.DESCRIBE)
                        .does(about((_, _) -> frequency())))
                .subcommand(asking("idletime", "2.2.3", "Returns the seconds since the key was last read or written.")
                        .needsLeader(Reason.USES)
                        .does(about((run, _) -> idleTime(run))))
                .subcommand(asking("refcount", "2.2.3", "Returns 1: values are not shared.")
                        .leaderless(Way.DESCRIBE)
                        .does(about((_, _) -> Reply.ONE)))
                .subcommand(Command.named("object|help")
                        .arity(2)
                        .flags(LOADING, STALE)
                        .categories(Command.Category.KEYSPACE)
                        .group("generic")
                        .since("6.2.0")
                        .summary("Returns helpful text about the different subcommands.")
                        .does(run -> help()))
                .does(run -> Reply.error(Errors.unknownSubcommand("object", run.argument(1))));
    }

    private interface Answer {
        Reply about(Execution execution, Head head);
    }

    private static Command.Declaration asking(String name, String since, String summary) {
        return Command.named("object|" + name)
                .arity(3)
                .flags(READONLY)
                .keys(KeyRange.one(2, KeyRange.Use.RO))
                .categories(Command.Category.KEYSPACE)
                .tips("nondeterministic_output")
                .group("generic")
                .since(since)
                .summary(summary)
                .syntax("key")
                .examples("%key")
                .traits(Trait.LOOKS_ONLY);
    }

    private static Command.Body about(Answer answer) {
        return run -> {
            Head head = run.readHead(run.key(2));
            return head == null ? Reply.NULL : answer.about(run, head);
        };
    }

    /// The encoding that Redis would report. Quorate itself stores strings as they are, and collections in its own
    /// formats.
    private static Reply encoding(Execution execution, Head head, Encodings encodings) {
        if (head.type() == Head.STRING) return ofString(head);
        return Reply.bulk(encodings.of(execution, execution.key(2), head));
    }

    private static Reply ofString(Head head) {
        if (head.generation() != Head.NO_GENERATION) return Reply.bulk("raw");
        if (Numbers.isInteger(head.row(), head.valueOffset(), head.row().length)) return Reply.bulk("int");
        return Reply.bulk(head.valueLength() <= EMBEDDED_BYTES_MAX ? "embstr" : "raw");
    }

    private static Reply frequency() {
        return Reply.error("ERR An LFU maxmemory policy is not selected, access frequency not tracked. Please note "
                + "that when switching between policies at runtime LRU and LFU data will take some time to adjust.");
    }

    private static Reply idleTime(Execution execution) {
        return Reply.integer(execution.transaction().keyUses().idleSeconds(execution.key(2)));
    }

    private static Reply help() {
        List<Reply> lines = new ArrayList<>(HELP.size());
        for (String line : HELP) lines.add(new Reply.Simple(line));
        return Reply.array(lines);
    }
}
