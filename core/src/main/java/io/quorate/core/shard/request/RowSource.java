package io.quorate.core.shard.request;

import io.quorate.core.command.Continuation;
import io.quorate.core.command.Prebuilt;
import io.quorate.core.store.Fetched;
import io.quorate.core.store.NotResidentException;
import io.quorate.core.store.Transaction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The rows of a request that does not run on the newest state of one partition.
public interface RowSource {
    /// Begins a run.
    Transaction begin();

    /// The rows that were fetched so far.
    Fetched fetched();

    /// A number that changes whenever a run that has begun must start again.
    long version();

    /// The rest of a command that builds a value over several partitions; null if its first piece is still to be done.
    default @Nullable Continuation rest() {
        return null;
    }

    /// The large values of a `MULTI` or a script; null if it builds them whole.
    default @Nullable Prebuilt prebuilt() {
        return null;
    }

    /// Fetches the rows that a run has missed.
    ///
    /// @param then receives null when the request can run again, or an error to answer; never from inside the call
    void fetch(NotResidentException missing, Consumer<@Nullable String> then);
}
