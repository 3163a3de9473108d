package io.quorate.sim.program;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.core.command.Caller;
import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.catalog.DataCommands;
import io.quorate.core.lock.LockCommands;
import io.quorate.core.lock.LockEnv;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.RowMemory;
import io.quorate.core.store.Rows;
import io.quorate.core.store.Scan;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import io.quorate.sim.workload.Exchange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs the product's own commands on keys and locks, one at a time and each in one piece, on a [RowVersion].
///
/// No code of the request path, of partitions or of replication takes part, so the model shares none of their faults.
/// The comparison tests hold the commands themselves against Redis. Not thread-safe.
final class Engine {
    /// The place in which a command runs.
    enum Place {
        ALONE,
        MULTI,
        SCRIPT
    }

    record Outcome(Answer answer, WriteSet writes) {}

    private static final CommandLimits LIMITS = CommandLimits.of(1 << 20);

    /// So many returned elements count as one written row: they take some time, but no memory for long.
    private static final int ELEMENTS_PER_ROW = 4;

    private final CommandTable table =
            new CommandTable(DataCommands.all(LIMITS), new LockCommands(new Timeless(), Rules.ALL).commands());

    private long workCount;

    /// The cost of all runs, in written rows.
    long workCount() {
        return workCount;
    }

    /// The command or subcommand of a request; null if the engine lacks it.
    @Nullable
    Command find(List<String> words) {
        Command named = table.find(words.getFirst().getBytes(ISO_8859_1));
        if (named == null || named.subcommands().isEmpty()) return named;
        return CommandTable.resolve(named, Exchange.bytes(words));
    }

    /// @param time a hybrid time that no other run on these rows has
    Outcome run(RowVersion version, int database, long time, Place place, List<String> words) {
        Command command = find(words);
        if (command == null) throw new IllegalArgumentException("the model lacks " + words.getFirst());
        byte[][] arguments = Exchange.bytes(words);
        return run(version, database, time, arguments, alone -> {
            // A command that waits takes effect when it finds data. One that times out has found none at some moment.
            if (place == Place.ALONE && command.is(Command.Flag.BLOCKING)) return command.run(alone);
            return command.run(place == Place.SCRIPT ? alone.scriptPart(arguments) : alone.part(arguments));
        });
    }

    Outcome run(RowVersion version, int database, long time, byte[][] arguments, Command.Body body) {
        var rows = new Rows(version, 0, new RowMemory(0), Rules.ALL);
        var fetched = new Fetched(0);
        while (true) {
            var transaction = new Transaction(rows, fetched, time, Rules.ALL);
            Reply reply;
            try {
                reply = body.execute(new Execution(arguments, transaction, () -> 1, time, database));
            } catch (Refusal refusal) {
                reply = refusal.reply();
            } catch (NotResidentException missing) {
                for (RowKey row : missing.rows()) fetched.add(row, version.get(0, row));
                for (Scan scan : missing.scans()) fetched.add(scan, version.look(0, scan));
                continue;
            }
            if (reply instanceof Reply.Blocked blocked) reply = blocked.nothing();
            var outcome = new Outcome(Answer.of(reply), transaction.writeSet());
            workCount += outcome.writes().changes().size()
                    + outcome.answer().elements().size() / ELEMENTS_PER_ROW;
            return outcome;
        }
    }

    /// No lease ends, and nobody waits.
    private static final class Timeless implements LockEnv {
        @Override
        public long monotonicNanos() {
            return 0;
        }

        @Override
        public long random() {
            return 1;
        }

        @Override
        public void schedule(long delayNanos, Runnable task) {}

        @Override
        public long epochOf(int partition) {
            return 1;
        }

        @Override
        public long handedOverToken() {
            return 0;
        }

        @Override
        public int waitingCount(RowKey lock) {
            return 0;
        }

        @Override
        public boolean isWaiting(RowKey lock, Caller caller) {
            return false;
        }

        @Override
        public void wake(RowKey lock) {}
    }
}
