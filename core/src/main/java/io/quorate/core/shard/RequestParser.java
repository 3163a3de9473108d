package io.quorate.core.shard;

import io.quorate.core.command.Command;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Databases;
import io.quorate.core.command.Errors;
import io.quorate.core.command.Refusal;
import io.quorate.core.shard.auth.Authorizer;
import io.quorate.core.shard.env.InternalErrors;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.request.Address;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Invocation;
import io.quorate.core.shard.request.Prefix;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.RequestOptions;
import io.quorate.core.shard.request.Ticket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The stage *parse*: takes the words of a request apart. Later stages strip no arguments.
///
///     [ticket] [database] [prefix ...] command [argument ...]
///
/// Only other nodes send a ticket or a database.
public final class RequestParser {
    private final CommandTable commands;
    private final InternalErrors errors;
    /// All prefixes, the outermost first.
    private final List<Prefix> prefixes = new ArrayList<>();

    RequestParser(List<Command> declared, InternalErrors errors) {
        this.errors = errors;
        commands = new CommandTable(declared);
        for (Command command : declared) if (command.body() instanceof Prefix prefix) prefixes.add(prefix);
    }

    CommandTable commands() {
        return commands;
    }

    /// Parses a request of a connection.
    ///
    /// @throws Refusal if its prefixes are invalid, or have no meaning where they stand
    Request parse(Connection connection, byte[][] received, Address address) {
        Ticket ticket = connection.isNode() ? Ticket.of(received) : null;
        byte[][] rest = ticket == null ? received : Ticket.without(received);
        int database = connection.isNode() ? Databases.of(rest) : connection.database();
        byte[][] words = connection.isNode() ? Databases.without(rest) : rest;
        Command first = commands.find(words[0]);
        if (first == null || !first.is(Command.Flag.PREFIX)) {
            return new Request(
                    connection, resolve(first, words), words, RequestOptions.NONE.in(database), ticket, address);
        }
        // The refusal of a prefix may show the cluster's state, as that of `ONCE ~~` does.
        Authorizer.checkLoggedIn(connection);
        Invocation its = errors.guard(first, () -> parse(words, database));
        checkPlace(connection, its, words[0]);
        return new Request(connection, its.command(), its.arguments(), its.options(), ticket, address);
    }

    /// Parses a command with its prefixes. An unknown name gives a command that is not [listed][Command#isListed].
    ///
    /// @throws Refusal if a prefix is given twice or is invalid
    public Invocation parse(byte[][] request, int database) {
        List<RequestOptions.Given> given = new ArrayList<>(2);
        var options = new RequestOptions(database, given);
        int place = 0;
        Command command = commands.find(request[0]);
        while (command != null && command.body() instanceof Prefix prefix) {
            if (!command.accepts(request.length - place)) throw new Refusal(Errors.wrongArity(command.name()));

            byte[][] words = Arrays.copyOfRange(request, place, place + wordCount(command));
            words[0] = command.name().toUpperCase(Locale.ROOT).getBytes(StandardCharsets.US_ASCII);
            var next = new RequestOptions.Given(command, prefix, words, prefix.parse(words));
            if (options.has(prefix::equals)) {
                throw new Refusal("ERR " + Errors.quoted(request[place]) + " is given twice");
            }
            given.add(next);
            place += words.length;
            command = commands.find(request[place]);
        }
        if (given.size() > 1) given.sort(Comparator.comparingInt(each -> prefixes.indexOf(each.prefix())));
        byte[][] arguments = Arrays.copyOfRange(request, place, request.length);
        return new Invocation(resolve(command, arguments), arguments, options);
    }

    private static Command resolve(@Nullable Command named, byte[][] arguments) {
        return named == null ? UnknownCommand.COMMAND : CommandTable.resolve(named, arguments);
    }

    /// All of the least arguments of a prefix but the name of the next command.
    private static int wordCount(Command prefix) {
        return -prefix.arity() - 1;
    }

    private static void checkPlace(Connection connection, Invocation invocation, byte[] first) {
        Command command = invocation.command();
        if (!command.isListed() || Request.isExec(command)) return;
        if (MultiState.isOpen(connection) && invocation.options().has(prefix -> !prefix.mayBeQueued())) {
            throw new Refusal("ERR " + upper(first) + " inside MULTI is not allowed: a transaction is carried out as a"
                    + " whole (put it before EXEC)");
        }
        for (RequestOptions.Given given : invocation.options().prefixes())
            given.prefix().admit(command);
        if (command.readsRange()) {
            for (RequestOptions.Given given : invocation.options().prefixes()) {
                if (given.prefix().maySplit()) continue;
                throw new Refusal("ERR RANGE may read many partitions, so " + upper(given.words()[0])
                        + " has no meaning for it: it takes AT and AFTER");
            }
        } else if (command.keys().isEmpty() && !connection.isNode()) { // a node passes its client's level on
            throw new Refusal(
                    "ERR '" + command.name() + "' names no key, so " + upper(first) + " has no meaning for it");
        }
    }

    private static String upper(byte[] word) {
        return Errors.quoted(word).toUpperCase(Locale.ROOT);
    }

    /// True if `EXEC` stands behind the prefixes of a request, even if their values are invalid.
    boolean isExec(byte[][] received) {
        byte[][] words = Databases.without(received);
        for (int place = 0; place < words.length; ) {
            Command command = commands.find(words[place]);
            if (command == null) return false;
            if (!command.is(Command.Flag.PREFIX)) return Request.isExec(command);
            place += wordCount(command);
        }
        return false;
    }

    /// The prefixes that act on a request, the outermost first. For `EXEC` these include those of its commands.
    List<Prefix> prefixesOf(Request request) {
        boolean isBare = request.options().prefixes().isEmpty();
        if (request.isExec() ? !MultiState.of(request.connection()).isWhole() : isBare) return List.of();
        List<Prefix> acting = new ArrayList<>(2);
        for (Prefix prefix : prefixes) {
            boolean isQueued = request.isExec()
                    && prefix.mayBeQueued()
                    && MultiState.partsOf(request).stream()
                            .anyMatch(part -> part.options().has(prefix::equals));
            if (isQueued || request.options().has(prefix::equals)) acting.add(prefix);
        }
        return acting;
    }
}
