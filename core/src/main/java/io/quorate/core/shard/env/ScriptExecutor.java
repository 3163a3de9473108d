package io.quorate.core.shard.env;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Runs work beside the shard's thread, for requests that take longer than a turn of that thread.
///
/// The work and the shard's thread never use the shard's state at the same time. The work asks for a turn before it
/// uses that state, and the shard's thread waits until the turn is over. In between, both go on.
@FunctionalInterface
public interface ScriptExecutor {
    /// Work that was started.
    interface Work {
        /// Has the work end soon: it gets a `CutShort` when it asks for a turn, or earlier.
        void cutShort();

        /// Waits without a turn for something that the shard's thread completes. Called by the work itself, in a turn.
        ///
        /// @param begin begins it, and takes the task to run when it is complete
        /// @return true in a new turn; false at once, with nothing begun, if this kind of work cannot wait
        default boolean await(Consumer<Runnable> begin) {
            return false;
        }
    }

    /// Starts some work, after this call has returned.
    ///
    /// @param work begins in a turn, ends in one, and throws nothing
    /// @param mayGoOn called on the shard's thread before each turn; if false, the work is cut short
    /// @param then runs on the shard's thread, once, when the work has ended
    Work start(Runnable work, BooleanSupplier mayGoOn, Runnable then);
}
