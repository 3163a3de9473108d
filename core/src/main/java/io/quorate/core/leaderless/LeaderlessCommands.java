package io.quorate.core.leaderless;

import io.quorate.core.command.Command;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Leaderless;
import io.quorate.core.command.Leaderless.Way;
import io.quorate.core.command.Reply;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.Conflict;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Carries out clients' commands on tables without leaders.
///
/// Belongs to one shard.
public final class LeaderlessCommands {
    /// The terms of a request: those of its table, unless the client asks for others.
    ///
    /// @param conflict the table's rule for concurrent writes
    /// @param r number of replicas that must answer a read
    /// @param w number of replicas that must have a write
    public record Terms(Conflict conflict, int r, int w) {}

    /// Stands for the command in the requests of [#expire].
    private static final Command EXPIRING = Command.named("").does(_ -> Reply.OK);

    /// Carries out one command.
    @FunctionalInterface
    interface Body {
        /// @throws Refusal before anything is written
        void run(Request request);
    }

    /// The commands that only tables without leaders have, for the command table of a node.
    public static List<Command> commands() {
        return Siblings.commands();
    }

    private final CommandTable commands;
    /// The ways in which commands are carried out where the last write wins.
    private final Map<Way, Body> ofLastWrite = new EnumMap<>(Way.class);
    /// As above, where siblings are kept.
    private final Map<Way, Body> ofSiblings = new EnumMap<>(Way.class);
    /// As above, where values merge by type.
    private final Map<Way, Body> ofMerged = new EnumMap<>(Way.class);

    private long runCount;

    /// @param commands includes those of [io.quorate.core.command.catalog.DataCommands] and [#commands()]
    /// @param readBytesMax most bytes of values that a command may read
    /// @param writeBytesMax most bytes of values that a command may write
    public LeaderlessCommands(CommandTable commands, long readBytesMax, long writeBytesMax) {
        this(commands, readBytesMax, writeBytesMax, new Witnesses(readBytesMax));
    }

    /// @param witnesses told of all elements that this node writes
    public LeaderlessCommands(CommandTable commands, long readBytesMax, long writeBytesMax, Witnesses witnesses) {
        this.commands = commands;
        var trial = new Trial(readBytesMax, writeBytesMax);
        var lastWrite = new LastWrite();
        new WholeValues(trial, lastWrite).addTo(ofLastWrite);
        new AllKeys(trial, lastWrite).addTo(ofLastWrite);
        var siblings = new Siblings();
        new WholeValues(trial, siblings).addTo(ofSiblings);
        new AllKeys(trial, siblings).addTo(ofSiblings);
        siblings.addTo(ofSiblings);
        new MergedKeys(trial).addTo(ofMerged);
        var named = new NamedElements(trial, witnesses);
        named.addTo(ofMerged);
        new Elements(trial, named).addTo(ofMerged);
        new Together(trial).addTo(ofMerged);
        new AllKeys(trial, null).addTo(ofMerged);
        for (Conflict conflict : Conflict.values()) bodies(conflict).put(Way.LATENESS, CellLateness::read);
    }

    private Map<Way, Body> bodies(Conflict conflict) {
        return switch (conflict) {
            case LWW -> ofLastWrite;
            case SIBLINGS -> ofSiblings;
            case CRDT -> ofMerged;
        };
    }

    /// Carries out a request.
    ///
    /// A command on all keys is about those of the coordinator's partition. The cursors of `SCAN` are then places,
    /// as nodes send them to each other.
    ///
    /// @param request the command's name and its arguments, without modifiers; its keys lie in the partition
    /// @param at the replica that carries it out
    /// @param then takes the reply, once: at once or in a later turn
    /// @throws IllegalArgumentException if there is no such command, or it is not about keys
    public void run(byte[][] request, Terms terms, Coordinator at, Consumer<Reply> then) {
        Command named = commands.find(request[0]);
        if (named == null) throw new IllegalArgumentException("no command " + Errors.quoted(request[0]));
        Command command = CommandTable.resolve(named, request);
        if (!command.accepts(request.length)) {
            then.accept(Reply.error(Errors.wrongArity(command.name())));
            return;
        }
        if (!command.subcommands().isEmpty() && request.length > 1) {
            then.accept(Reply.error(Errors.unknownSubcommand(command.name(), request[1])));
            return;
        }
        Body body = bodies(terms.conflict()).get(command.leaderless().way());
        if (body == null) {
            String why = refusal(command, terms.conflict())
                    .orElseThrow(() -> new IllegalArgumentException(command.name() + " is not about keys"));
            then.accept(Reply.error(why));
            return;
        }
        var begun = new Request(command, request, terms, at, at.now() + ++runCount, then);
        begun.guard(() -> body.run(begun));
    }

    /// True if a command is carried out, unless its options need a leader.
    ///
    /// @param command resolved, if it has subcommands
    public boolean carriesOut(Command command, Conflict conflict) {
        return bodies(conflict).containsKey(command.leaderless().way());
    }

    /// The error with which a command is refused, whatever its arguments.
    ///
    /// @param command resolved, if it has subcommands
    /// @return empty if the command is carried out, or if it is not about keys
    public Optional<String> refusal(Command command, Conflict conflict) {
        String name = command.name();
        if (carriesOut(command, conflict)) return Optional.empty();
        Leaderless declared = command.leaderless();
        if (declared.reason().isPresent()) {
            return Optional.of(
                    "ERR '" + name + "' " + declared.reason().get().text() + ": use a table with replication=log");
        }
        if (ofMerged.containsKey(declared.way())) {
            return Optional.of(
                    "ERR '" + name + "' is for values that merge by type, and here a key has a string that is"
                            + " set as a whole: use a table with conflict=crdt or replication=log");
        }
        return ofSiblings.containsKey(declared.way()) ? Optional.of(Siblings.needsSiblings(name)) : Optional.empty();
    }

    /// Removes elements of keys whose deadlines have passed, in some keys of a partition whose values merge by
    /// type. They are not visible any more, but take room. Tables with other rules need no such help.
    ///
    /// @param from where the last call has ended; empty at the beginning
    /// @param then takes the place for the next call; empty at the end. Not called if replicas do not answer
    public void expire(Coordinator at, int w, Optional<RowKey> from, Consumer<Optional<RowKey>> then) {
        var terms = new Terms(Conflict.CRDT, 1, w);
        AllKeys.expire(new Request(EXPIRING, new byte[0][], terms, at, 0, _ -> {}), from, then);
    }
}
