package io.quorate.core.leaderless;

import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.DatabaseCounts;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.Head;
import io.quorate.core.store.Key;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.Rows;
import io.quorate.core.store.TooLargeException;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Runs a command as a table with leaders runs it, on strings that were read before, and stores nothing. So options,
/// replies and error texts are the same on all tables.
final class Trial {
    private final Rows rows;
    private final long readBytesMax;

    /// @param readBytesMax most bytes of values that a command may read
    /// @param writeBytesMax most bytes of values that a command may write
    Trial(long readBytesMax, long writeBytesMax) {
        this.readBytesMax = readBytesMax;
        rows = Rows.remote(readBytesMax, writeBytesMax, Rules.ALL);
    }

    /// A head that the command has set.
    ///
    /// @param head such as a string and its deadline; empty if the key was deleted
    record Change(byte[] key, Optional<Head> head) {}

    /// The outcome of a run.
    ///
    /// @param transaction with the state afterwards
    record Outcome(Reply reply, Transaction transaction) {
        boolean isError() {
            return reply instanceof Reply.Error;
        }

        /// The changes in the order of keys; none if the reply is an error.
        List<Change> changes() {
            return isError() || transaction.isReadOnly() ? List.of() : changesOf(transaction.writeSet());
        }
    }

    /// Runs a request on strings.
    ///
    /// @param now hybrid time of the run
    /// @param values finds the value of a key that the request names; null if there is none. May throw a [Refusal]
    Outcome run(Request request, long now, Function<byte[], @Nullable Head> values) {
        return run(request, now, values, _ -> {});
    }

    /// Runs a request on values that consist of elements.
    ///
    /// @param values as above; null for the keys that `elements` writes
    /// @param elements writes collections before the run
    Outcome run(Request request, long now, Function<byte[], @Nullable Head> values, Consumer<Transaction> elements) {
        var known = new Fetched(0, readBytesMax);
        known.add(DatabaseCounts.ROW, OrderedStore.ABSENT); // there is one database
        Transaction transaction = begin(known, now);
        var execution = new Execution(request.arguments, transaction, () -> 1, request.seed);
        try {
            for (byte[] key : request.command.keysOf(request.arguments)) {
                Head value = values.apply(key);
                known.add(Key.of(key).head(), value == null ? OrderedStore.ABSENT : value.row());
            }
            elements.accept(transaction);
            return new Outcome(execute(request, execution), transaction);
        } catch (Refusal refused) {
            return new Outcome(refused.reply(), transaction);
        } catch (TooLargeException limit) {
            return new Outcome(request.tooLarge(limit), transaction);
        }
    }

    private static Reply execute(Request request, Execution execution) {
        try {
            return request.command.body().execute(execution);
        } catch (NotResidentException unexpected) {
            // The replica would take it for a row of its own copy, and run the step again for ever.
            throw new IllegalStateException(request.command.name() + " reads more than its keys", unexpected);
        }
    }

    /// Checks the arguments of a request without its keys.
    ///
    /// @throws Refusal if they are invalid
    Outcome checked(Request request) {
        Outcome outcome = run(request, request.at.now(), _ -> null);
        if (outcome.reply() instanceof Reply.Error(String text)) throw new Refusal(text);
        return outcome;
    }

    /// The arguments of a request, to be parsed without a run.
    Execution arguments(Request request) {
        return new Execution(request.arguments, begin(Fetched.NOTHING, request.at.now()), () -> 1, request.seed);
    }

    private Transaction begin(Fetched known, long now) {
        return new Transaction(rows, known, now, Rules.ALL);
    }

    /// @throws TooLargeException if so many bytes are more than a command may read
    void requireReadable(long bytes) {
        if (bytes > readBytesMax) throw TooLargeException.read(readBytesMax);
    }

    /// Milliseconds since 1970; 0 for none.
    static long deadlineOf(Head head) {
        return head.expires() ? head.deadlineMillis() : 0;
    }

    private static List<Change> changesOf(WriteSet writes) {
        List<Change> changes = new ArrayList<>(1);
        for (WriteSet.Change change : writes.changes()) {
            if (!(change instanceof WriteSet.Change.OfRow row) || row.key().space() != RowKey.HEAD_SPACE) continue;
            byte[] key = Key.bytesOfHead(row.key().bytes());
            boolean isDeleted = OrderedStore.isAbsent(row.newValue());
            changes.add(new Change(key, isDeleted ? Optional.empty() : Optional.of(Head.decode(row.newValue()))));
        }
        return changes;
    }
}
