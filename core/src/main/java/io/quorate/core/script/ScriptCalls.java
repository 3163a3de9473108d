package io.quorate.core.script;

import io.quorate.core.acl.Account;
import io.quorate.core.acl.Denial;
import io.quorate.core.command.Command;
import io.quorate.core.command.Command.Flag;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.CutShort;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.keyspace.Keyspace;
import io.quorate.core.shard.script.LongScript;
import io.quorate.core.store.Key;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.TooLargeException;
import io.quorate.core.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Runs the commands of one script within the script's own run, as `EXEC` runs those of a transaction.
final class ScriptCalls implements Calls {
    private static final String NON_LOCAL = "ERR Script attempted to access a non local key in a cluster node";
    private static final Reply UNKNOWN = Reply.error("ERR Unknown Redis command called from script");
    private static final Reply WRONG_ARITY = Reply.error("ERR Wrong number of args calling Redis command from script");
    private static final Reply NOT_ALLOWED = Reply.error("ERR This Redis command is not allowed from script");
    private static final Reply NOT_LOCAL =
            Reply.error(NON_LOCAL + " (give the keys one {hash tag}, or use the plain port)");
    private static final Reply ALL_KEYS =
            Reply.error(NON_LOCAL + " (a command about all keys: send it alone, or use the plain port)");
    private static final Reply READ_ONLY = Reply.error("ERR Write commands are not allowed from read-only scripts.");

    /// Commands of one run that `MONITOR` and eviction learn of: they are kept until the run has succeeded.
    private static final int SHOWN_MAX = 10_000;

    /// The memory of an argument beside its bytes, estimated.
    private static final int ARGUMENT_BYTES = 32;

    /// Most calls that are repeated for a missing row: about a millisecond. A script with more becomes a long one, or n
    /// missing rows would cost n runs.
    private static final int REPEATED_CALLS_MAX = 500;

    private final Surroundings node;
    private final CommandTable commands;
    private final Execution outer;
    private final boolean isReadOnly;
    private final boolean hasFlags;

    /// The user's rights when the run began. A change does not cut a long script in two.
    private final Account account;
    /// The database that the script has selected. The caller keeps its own.
    private int database;

    private long callCount;
    private long publishedBytes;
    private int shownCount;
    private boolean hasRead;
    private boolean hasWritten;

    /// True if the next command may add data to a full table. As in Redis, a script with flags needs `allow-oom` for
    /// that, and one without may do so after its first write.
    private boolean passesQuotas;

    /// @param flags empty for a script without a first line that begins with `#!`
    ScriptCalls(Surroundings node, Execution outer, boolean isReadOnly, Optional<Set<Script.Flag>> flags) {
        hasFlags = flags.isPresent();
        passesQuotas = hasFlags && flags.get().contains(Script.Flag.ALLOW_OOM);
        this.node = node;
        this.commands = node.commands();
        this.outer = outer;
        this.isReadOnly = isReadOnly;
        this.account = node.rights().accountOf(outer.caller());
        this.database = outer.database();
        outer.effect(() -> {
            if (!hasRead) outer.caller().scriptHasNotRead();
        });
    }

    @Override
    public Reply call(byte[][] arguments) {
        Command named = commands.find(arguments[0]);
        if (named == null) return UNKNOWN;
        Command command = CommandTable.resolve(named, arguments);
        if (!command.accepts(arguments.length)) return WRONG_ARITY;
        if (!command.subcommands().isEmpty()) return UNKNOWN; // a known subcommand was resolved already
        if (command.is(Flag.NOSCRIPT) || command.is(Flag.NO_MULTI) || command.is(Flag.PREFIX)) return NOT_ALLOWED;
        Denial denial = account.denial(command, arguments, node.rights().tables());
        if (denial != null) {
            node.rights().report(outer, denial, Denial.Context.LUA);
            return Reply.error("ERR ACL failure in script: " + denial.brief());
        }
        boolean mayWrite = command.is(Flag.WRITE) || command.is(Flag.MAY_REPLICATE);
        if (isReadOnly && mayWrite) return READ_ONLY;
        Reply notHere = whyNotHere(command, arguments);
        if (notHere != null) return notHere;
        if (command.is(Flag.PUBSUB) && command.is(Flag.MAY_REPLICATE)) countMessage(arguments);
        hasWritten |= mayWrite;
        hasRead |= command.is(Flag.READONLY);
        Execution part = outer.scriptPart(arguments);
        part.select(database);
        if (passesQuotas) part.passQuotas();
        passesQuotas |= !hasFlags && command.is(Flag.WRITE);
        if (node.isShown() && shownCount++ < SHOWN_MAX) {
            outer.effect(() -> node.show(part.database(), arguments));
        }
        try {
            node.requireServed(command, arguments);
            Reply reply = run(command, part);
            database = part.database();
            if (!(reply instanceof Reply.Error) && callCount <= SHOWN_MAX) node.use(outer, command, part);
            return reply instanceof Reply.Later later && later.isComplete() ? later.reply() : reply;
        } catch (Refusal refusal) {
            return refusal.reply();
        }
    }

    /// Messages stay in memory until the script is committed, so they have the bound of the rows that it reads.
    private void countMessage(byte[][] arguments) {
        for (byte[] argument : arguments) publishedBytes += argument.length + ARGUMENT_BYTES;
        long bytesMax = outer.transaction().readBytesMax();
        if (publishedBytes > bytesMax)
            throw TooLargeException.of("may publish at most " + bytesMax + " bytes at a time");
    }

    /// Runs a command. A long run waits for the rows that the command misses; any other is dropped.
    private Reply run(Command command, Execution part) {
        Transaction transaction = outer.transaction();
        callCount++;
        while (true) {
            Transaction.Mark mark = transaction.mark();
            try {
                requireRows(command, part.arguments());
                return outer.run(command, part);
            } catch (NotResidentException missing) {
                LongScript longScript = node.longScript();
                if (callCount > REPEATED_CALLS_MAX && !longScript.isRunning(transaction)) throw new CutShort();
                if (command.isAboutAllKeys() && transaction.shouldWaitInPlace()) throw new CutShort(); // a loop of SCAN
                if (!transaction.rewind(mark) || !longScript.awaitRows(transaction, missing)) throw missing;
                part.rewind();
            }
        }
    }

    private @Nullable Reply whyNotHere(Command command, byte[][] arguments) {
        boolean isAboutAllKeys = command.keys().isEmpty() && (command.is(Flag.WRITE) || command.is(Flag.READONLY));
        if (isAboutAllKeys) {
            if (node.reachesBeyond(outer, command, arguments)) throw NotResidentException.elsewhere();
            boolean isServed = !outer.transaction().spansPartitions() || Keyspace.maySpan(command);
            return isServed && node.isWhole(outer.partition()) ? null : ALL_KEYS;
        }
        boolean areHere = true;
        try {
            for (int place : command.keyPlaces(arguments)) areHere &= node.isIn(outer.partition(), arguments[place]);
        } catch (Refusal closedTable) {
            // A transaction waits for the table, or is refused as a whole. Here the script's earlier writes would stay.
            if (node.reachesBeyond(outer, command, arguments)) throw NotResidentException.elsewhere();
            throw closedTable;
        }
        if (areHere && !command.is(Flag.MOVABLEKEYS)) return null;
        if (node.reachesBeyond(outer, command, arguments)) throw NotResidentException.elsewhere();
        return areHere ? null : NOT_LOCAL;
    }

    @Override
    public boolean hasWritten() {
        return hasWritten;
    }

    @Override
    public long random() {
        return outer.random();
    }

    @Override
    public boolean knows(byte[][] arguments) {
        return commands.find(arguments[0]) != null;
    }

    @Override
    public boolean mayCall(byte[][] arguments) {
        Command named = commands.find(arguments[0]);
        if (named == null) return false;
        Command command = CommandTable.resolve(named, arguments);
        return account.denial(command, arguments, node.rights().tables()) == null;
    }

    @Override
    public Outcome outcome() {
        return new Outcome(outer, node.longScript());
    }

    /// Checks that the rows of several keys are in memory, so that those that are missing are fetched together.
    private void requireRows(Command command, byte[][] arguments) {
        int[] places = command.keyPlaces(arguments);
        if (places.length < 2) return; // the command itself asks for a single key
        List<Key> keys = new ArrayList<>(places.length);
        for (int place : places) keys.add(Key.of(database, arguments[place]));
        if (command.readsValues()) outer.transaction().require(keys);
        else outer.transaction().requirePrefixes(keys);
    }
}
