package io.quorate.core.shard.partition;

import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.TooLargeException;
import io.quorate.core.store.Transaction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Runs a step of the shard's own work on the newest state of a partition, strays included. No hold stops it.
public final class OwnRun {
    private OwnRun() {}

    /// Runs a step now, and again whenever the rows that it has missed are fetched.
    ///
    /// @param isWanted asked before each run; if not, nothing more happens
    /// @param failed runs if the rows cannot be read
    public static void of(Partition partition, BooleanSupplier isWanted, Consumer<Transaction> step, Runnable failed) {
        run(partition, new Fetches.Reader(), isWanted, step, failed);
    }

    private static void run(
            Partition partition,
            Fetches.Reader reader,
            BooleanSupplier isWanted,
            Consumer<Transaction> step,
            Runnable failed) {
        try {
            if (isWanted.getAsBoolean()) step.accept(partition.beginHolding(reader.rows()));
        } catch (NotResidentException missing) {
            partition
                    .fetches()
                    .fetch(
                            reader,
                            missing,
                            error ->
                                    run(partition, reader, isWanted, error == null ? step : _ -> failed.run(), failed));
            return;
        } catch (TooLargeException _) {
            failed.run();
        }
        reader.release();
    }
}
