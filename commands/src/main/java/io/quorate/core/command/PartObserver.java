package io.quorate.core.command;

/// Receives the commands that transactions and scripts have run, for statistics.
public interface PartObserver {
    /// An observer without interest.
    PartObserver NONE = new PartObserver() {
        @Override
        public long nowNanos() {
            return 0;
        }

        @Override
        public void executed(Command command, long nanos, boolean hasFailed) {}
    };

    /// A clock for the run times.
    long nowNanos();

    /// Learns that a script begins.
    ///
    /// @param isFunction whether it is a function of a library
    /// @param name the function's name, or the script's hash
    default void scriptBegins(boolean isFunction, String name) {}

    /// @param nanos duration of the command's run
    /// @param hasFailed whether the reply is an error
    void executed(Command command, long nanos, boolean hasFailed);
}
