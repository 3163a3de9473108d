package io.quorate.core.command;

import io.quorate.core.command.catalog.DataCommands;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.Key;
import io.quorate.core.store.KeyEvents;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.RowMemory;
import io.quorate.core.store.Rows;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import io.quorate.core.time.HybridTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// Runs commands one after the other on rows in memory, at a time that the test sets: the part of a shard that
/// surrounds a command, without log, waiting and clients.
public final class CommandRunner {
    /// Location of the rows when a command needs them.
    public enum Where {
        /// Applied to the store and cached in its memory.
        STORE,
        /// Applied to the store, but only on its disk: each command is dropped, its rows are fetched, and it runs
        /// again.
        DISK,
        /// Never applied: the store is empty and all rows are in the overlay.
        OVERLAY,
        /// Every second record is applied, and its rows are not in memory.
        BETWEEN
    }

    /// Most runs of one command: if rows are still missing after that many fetches, it never gets them.
    private static final int RUNS_MAX = 50;

    private final Where where;
    private final CommandTable table;
    private final MemoryStore store;
    private final Rows rows;
    private final List<WriteSet> unapplied = new ArrayList<>();
    private long lsn;
    private long nowMillis = 1_700_000_000_000L;
    private long seed;
    /// Number of runs; each run has a time of its own.
    private long runCount;
    private Optional<WriteSet> lastWrite = Optional.empty();
    /// The command that is between two of its pieces; null if there is none.
    private @Nullable Continuation underWay;
    /// Runs between two pieces of a command.
    private Runnable between = () -> {};
    private boolean isInTransaction;
    private boolean isUpgraded = true;
    private int database;
    private final KeyEvents keyEvents = new KeyEvents();

    public CommandRunner(Where where, long valueBytesMax) {
        this(where, CommandLimits.of(valueBytesMax));
    }

    public CommandRunner(Where where, CommandLimits limits) {
        this.where = where;
        this.table = new CommandTable(DataCommands.all(limits));
        this.store = new MemoryStore(where == Where.STORE || where == Where.OVERLAY);
        // No cache, or every row would be in memory.
        this.rows = new Rows(store, 0, new RowMemory(0), Rules.ALL);
    }

    public void advance(long millis) {
        nowMillis += millis;
    }

    public long nowMillis() {
        return nowMillis;
    }

    /// The events of the keys.
    public KeyEvents keyEvents() {
        return keyEvents;
    }

    /// Has later commands write only the forms of the last release.
    public void keepWayBack() {
        isUpgraded = false;
    }

    /// Sets an action to run between two pieces of a command.
    public void between(Runnable action) {
        between = action;
    }

    /// From now on runs commands as `EXEC` runs queued ones.
    public void enterTransaction() {
        isInTransaction = true;
    }

    /// Most rows that a command has requested at once so far.
    public int largestScan() {
        return store.largestScan();
    }

    /// The rows that the store has applied.
    public SortedMap<RowKey, byte[]> storedRows() {
        return store.all();
    }

    /// The write set of the last command, or of the last of its pieces that wrote; empty if nothing was written.
    public Optional<WriteSet> lastWrite() {
        return lastWrite;
    }

    public Reply run(byte[]... arguments) {
        Command named = table.find(arguments[0]);
        if (named == null) throw new IllegalArgumentException("no such command");
        Command command = CommandTable.resolve(named, arguments);
        if (!command.accepts(arguments.length)) return Reply.error(Errors.wrongArity(command.name()));
        seed++;
        lastWrite = Optional.empty();
        Reply reply = runPiece(
                execution -> {
                    execution
                            .transaction()
                            .require(keysOf(command, arguments)); // as the shard does: all keys are fetched together
                    return command.run(execution);
                },
                arguments);
        while (reply instanceof Reply.Continued(Continuation rest)) {
            underWay = rest;
            between.run();
            underWay = null;
            reply = runPiece(execution -> command.run(execution, () -> rest.run(execution)), arguments);
        }
        return reply;
    }

    private Reply runPiece(Command.Body piece, byte[][] arguments) {
        var fetched = new Fetched(rows.appliedLsn());
        for (int run = 0; run < RUNS_MAX; run++) {
            var transaction = new Transaction(rows, fetched, time(), Rules.ALL)
                    .noting(keyEvents)
                    .upgraded(() -> isUpgraded);
            var alone = new Execution(arguments, transaction, () -> 1, seed, database);
            Execution execution = isInTransaction ? alone.part(arguments) : alone;
            Reply reply;
            try {
                reply = piece.execute(execution);
            } catch (Refusal refusal) {
                reply = refusal.reply();
            } catch (NotResidentException missing) {
                for (RowKey row : missing.rows()) fetched.add(row, store.read(row));
                for (Scan scan : missing.scans()) fetched.add(scan, store.read(scan));
                continue;
            }
            if (!transaction.isReadOnly()) {
                WriteSet writeSet = transaction.writeSet();
                lastWrite = Optional.of(writeSet);
                write(writeSet);
            }
            execution.takeEffect();
            database = execution.database();
            return reply;
        }
        throw new AssertionError("still not resident after " + RUNS_MAX + " runs");
    }

    private List<Key> keysOf(Command command, byte[][] arguments) {
        List<Key> keys = new ArrayList<>();
        for (int place : command.keyPlaces(arguments)) keys.add(Key.of(database, arguments[place]));
        return keys;
    }

    private long time() {
        return HybridTime.of(nowMillis, (int) (++runCount & 0xffff));
    }

    private void write(WriteSet writeSet) {
        rows.write(++lsn, writeSet);
        if (underWay != null) underWay.wrote(writeSet);
        unapplied.add(writeSet);
        boolean applies = where != Where.OVERLAY && (where != Where.BETWEEN || lsn % 2 == 0);
        if (!applies) return;
        unapplied.forEach(store::apply);
        unapplied.clear();
        rows.applied(lsn);
    }
}
