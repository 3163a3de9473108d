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
import io.quorate.core.command.Levels;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.table.ReadLevel;
import java.util.List;
import java.util.Optional;

/// `AT`, `WITHRECEIPT`, `CONSISTENCY`, `RECEIPT`: choose the consistency level of commands, and answer
/// receipts.
final class LevelCommands {
    /// The word for the level of each key's table.
    private static final String OF_THE_TABLE = "table";

    private static final Command RECEIPT = named("receipt")
            .arity(1)
            .flags(NOSCRIPT, FAST, NO_MULTI)
            .summary("Tells what the last command about keys really got: table, level, version, how stale it can be"
                    + " at most, and who had what it wrote. Nil if it was refused, or its outcome is uncertain."
                    + " The field session is the connection's token (see SESSION).")
            .does(_ -> Reply.NULL); // refused inside MULTI, and otherwise answered by the reply gate

    /// True for `RECEIPT`, which asks for the receipt of the command before it.
    @SuppressWarnings("ReferenceEquality") // a command is declared once
    static boolean isReceipt(Command command) {
        return command == RECEIPT;
    }

    static List<Command> commands() {
        return List.of(
                named("at")
                        .arity(-3)
                        .flags(NOSCRIPT, MOVABLEKEYS, PREFIX)
                        .keys(KeyRange.one(3, KeyRange.Use.RW, KeyRange.Use.ACCESS, KeyRange.Use.VARIABLE_FLAGS))
                        .complexity("That of the command")
                        .summary("Runs a command at a consistency level of its own.")
                        .syntax("<linearizable | causal | eventual | one | quorum | all> command [arg [arg ...]]")
                        .does(_ -> Reply.error(Errors.wrongArity("at"))),
                named("withreceipt")
                        .arity(-2)
                        .flags(NOSCRIPT, MOVABLEKEYS, PREFIX)
                        .keys(KeyRange.one(2, KeyRange.Use.RW, KeyRange.Use.ACCESS, KeyRange.Use.VARIABLE_FLAGS))
                        .complexity("That of the command")
                        .summary("Runs a command and answers its reply together with its receipt (see RECEIPT);"
                                + " an error is answered alone.")
                        .syntax("command [arg [arg ...]]")
                        .does(_ -> Reply.error(Errors.wrongArity("withreceipt"))),
                named("consistency")
                        .arity(-1)
                        .flags(NOSCRIPT, FAST, NO_MULTI)
                        .summary("Sets the consistency level of the connection, or answers it; table stands for that"
                                + " of each key's table.")
                        .syntax("[linearizable | causal | eventual | table]")
                        .does(LevelCommands::consistency),
                RECEIPT);
    }

    private static Command.Declaration named(String name) {
        return Command.named(name)
                .group("levels")
                .categories(Command.Category.CONNECTION)
                .since("0.1.0");
    }

    private static Reply consistency(Execution execution) {
        Connection connection = (Connection) execution.caller();
        if (connection.queue != null) throw new Refusal("ERR CONSISTENCY inside MULTI is not allowed");
        if (execution.count() == 1) {
            return Reply.bulk(connection.level.map(Levels::word).orElse(OF_THE_TABLE));
        }
        if (execution.count() > 2) throw new Refusal(Errors.wrongArity("consistency"));
        boolean isOfTheTable = execution.says(1, "TABLE");
        Optional<ReadLevel> level = isOfTheTable ? Optional.empty() : Optional.of(Levels.parse(execution.argument(1)));
        execution.effect(() -> connection.level = level);
        return Reply.OK;
    }
}
