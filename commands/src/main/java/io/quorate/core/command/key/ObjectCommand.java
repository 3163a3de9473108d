package io.quorate.core.command.key;

import static io.quorate.core.command.Command.Flag.READONLY;

import io.quorate.core.command.Command;
import io.quorate.core.command.Command.Trait;
import io.quorate.core.command.Encodings;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Execution;
import io.quorate.core.command.HelpText;
import io.quorate.core.command.KeyRange;
import io.quorate.core.command.Leaderless.Reason;
import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Reply;
import io.quorate.core.command.ValueType;
import io.quorate.core.command.ValueTypes;
import io.quorate.core.store.Head;
import java.util.function.BiFunction;

/// `OBJECT`: the internal encoding of a value.
public final class ObjectCommand {
    private static final String HELP = """
        ENCODING <key>
            The encoding that Redis would use for the value.
        FREQ <key>
            Refused: access frequencies are not tracked.
        IDLETIME <key>
            The seconds since the key was last read or written.
        REFCOUNT <key>
            1: values are not shared.\
        """;

    private ObjectCommand() {}

    public static Command command(Encodings encodings, ValueTypes types) {
        return Command.named("object")
                .arity(-2)
                .group("generic")
                .since("2.2.3")
                .complexity("Depends on subcommand")
                .summary("Shows how a value is stored.")
                .subcommand(asking("encoding", "2.2.3", "Returns the encoding that Redis would use for the value.")
                        .leaderless(Way.DESCRIBE)
                        .does(about((run, head) -> encoding(run, head, encodings, types))))
                .subcommand(asking("freq", "4.0.0", "Refused: access frequencies are not tracked.")
                        .leaderless(Way.DESCRIBE)
                        .does(about((_, _) -> frequency())))
                .subcommand(asking("idletime", "2.2.3", "Returns the seconds since the key was last read or written.")
                        .needsLeader(Reason.USES)
                        .does(about((run, _) -> idleTime(run))))
                .subcommand(asking("refcount", "2.2.3", "Returns 1: values are not shared.")
                        .leaderless(Way.DESCRIBE)
                        .does(about((_, _) -> Reply.ONE)))
                .subcommand(HelpText.of("OBJECT", "generic", HELP, "6.2.0", Command.Category.KEYSPACE))
                .does(run -> Reply.error(Errors.unknownSubcommand("object", run.argument(1))));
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

    private static Command.Body about(BiFunction<Execution, Head, Reply> answer) {
        return run -> {
            Head head = run.readHead(run.key(2));
            return head == null ? Reply.NULL : answer.apply(run, head);
        };
    }

    private static Reply encoding(Execution execution, Head head, Encodings encodings, ValueTypes types) {
        ValueType type = types.of(head.type());
        return Reply.bulk(type.encoding(execution.transaction(), execution.key(2), head, encodings.bounds()));
    }

    private static Reply frequency() {
        return Reply.error("ERR An LFU maxmemory policy is not selected, access frequency not tracked. Please note "
                + "that when switching between policies at runtime LRU and LFU data will take some time to adjust.");
    }

    private static Reply idleTime(Execution execution) {
        return Reply.integer(execution.transaction().keyUses().idleSeconds(execution.key(2)));
    }
}
