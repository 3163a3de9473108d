package io.quorate.bench.costs;

import io.quorate.core.command.Command;
import io.quorate.core.command.CommandLimits;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Continuation;
import io.quorate.core.command.Execution;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.catalog.DataCommands;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.OrderedStore;
import io.quorate.core.store.RowKey;
import io.quorate.core.store.RowMemory;
import io.quorate.core.store.Rows;
import io.quorate.core.store.Scan;
import io.quorate.core.store.TooLargeException;
import io.quorate.core.store.Transaction;
import io.quorate.core.store.WriteSet;
import io.quorate.core.time.HybridTime;
import io.quorate.storage.RocksConfig;
import io.quorate.storage.RocksStore;
import io.quorate.storage.UnusableStoreException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;

/// Runs commands one after the other on rows in RocksDB, like a shard without the log and the clients, and counts rows.
///
/// Each write is applied before the next command.
final class CountedCommands implements AutoCloseable {
    private static final long VALUE_BYTES_MAX = 64 << 20;
    private static final long BEGAN_MILLIS = 1_700_000_000_000L;

    /// The cost of a command.
    ///
    /// @param nanos duration without the time for applying the writes, for which a shard does not wait
    record Cost(long rowsRead, long rowsWritten, long nanos, Reply reply) {}

    private final BlockingQueue<Runnable> answers = new LinkedBlockingQueue<>();
    private final CommandTable table = new CommandTable(DataCommands.all(CommandLimits.of(VALUE_BYTES_MAX)));
    private final RocksStore rocks;
    private final CountingStore store;
    private final Rows rows;
    private long lsn;
    private long runs;
    private long rowsWritten;
    private long applyingNanos;

    /// @param memory has the caches; a row that is read from one does not count
    CountedCommands(Path folder, RowMemory memory) throws UnusableStoreException {
        rocks = RocksStore.open(folder, RocksConfig.DEFAULT, answers::add);
        store = new CountingStore(rocks);
        rows = new Rows(store, 0, memory, Rules.ALL);
    }

    /// @param words the command's name first
    Cost run(List<String> words) throws InterruptedException {
        byte[][] arguments = words.stream()
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new);
        Command named = table.find(arguments[0]);
        if (named == null) throw new IllegalArgumentException("no command " + words.getFirst());
        long readBefore = store.rowsRead();
        long writtenBefore = rowsWritten;
        long applyingBefore = applyingNanos;
        long began = System.nanoTime();
        runs++;
        Reply reply = piece(CommandTable.resolve(named, arguments).body(), arguments);
        while (reply instanceof Reply.Continued(Continuation rest)) reply = piece(rest::run, arguments);
        long nanos = System.nanoTime() - began - (applyingNanos - applyingBefore);
        return new Cost(store.rowsRead() - readBefore, rowsWritten - writtenBefore, nanos, reply);
    }

    /// Number of tombstones and overwritten versions that all commands have stepped over.
    long deadRows() {
        return store.deadRows();
    }

    /// Number of scans that all commands have taken in the store.
    long seeks() {
        return store.seeks();
    }

    private Reply piece(Command.Body body, byte[][] arguments) throws InterruptedException {
        var fetched = new Fetched(rows.appliedLsn());
        while (true) {
            var transaction = new Transaction(rows, fetched, HybridTime.of(BEGAN_MILLIS + runs, 0), Rules.ALL)
                    .upgraded(() -> true);
            var execution = new Execution(arguments, transaction, () -> 1, runs);
            try {
                Reply reply = body.execute(execution);
                if (!transaction.isReadOnly()) write(transaction.writeSet());
                execution.takeEffect();
                return reply;
            } catch (Refusal refusal) {
                return refusal.reply();
            } catch (TooLargeException tooLarge) {
                return Reply.error("ERR " + tooLarge.getMessage());
            } catch (NotResidentException missing) {
                fetch(missing, fetched);
            }
        }
    }

    private void fetch(NotResidentException missing, Fetched fetched) throws InterruptedException {
        int[] open = {missing.rows().size() + missing.scans().size()};
        for (RowKey row : missing.rows()) {
            store.fetch(0, row, found -> {
                fetched.add(row, value(found));
                open[0]--;
            });
        }
        for (Scan scan : missing.scans()) {
            store.fetch(0, scan, found -> {
                fetched.add(scan, value(found));
                open[0]--;
            });
        }
        await(() -> open[0] == 0);
    }

    private static <T> T value(OrderedStore.Fetched<T> fetched) {
        return switch (fetched) {
            case OrderedStore.Fetched.Value<T>(T value) -> value;
            case OrderedStore.Fetched.Unreadable<T>(String why) -> throw new IllegalStateException(why);
        };
    }

    private void write(WriteSet writeSet) throws InterruptedException {
        rows.write(++lsn, writeSet);
        rowsWritten += writeSet.changes().size();
        long began = System.nanoTime();
        var mark = new OrderedStore.Applied(lsn, rows.keyCount(), rows.expiringCount(), writeSet.time());
        boolean[] isApplied = {false};
        store.apply(new TreeMap<>(Map.of(0, new OrderedStore.Batch(List.of(writeSet), mark))), outcome -> {
            if (!(outcome instanceof OrderedStore.Outcome.Done)) throw new IllegalStateException(outcome.toString());
            isApplied[0] = true;
        });
        await(() -> isApplied[0]);
        rows.applied(lsn);
        applyingNanos += System.nanoTime() - began;
    }

    private void await(BooleanSupplier holds) throws InterruptedException {
        while (!holds.getAsBoolean()) answers.take().run();
    }

    @Override
    public void close() {
        rocks.close();
    }
}
