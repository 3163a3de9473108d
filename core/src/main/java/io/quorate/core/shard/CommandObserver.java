package io.quorate.core.shard;

import io.quorate.core.command.Command;
import io.quorate.core.command.Reply;
import io.quorate.core.shard.request.Connection;

/// Receives each command that ran.
@FunctionalInterface
public interface CommandObserver {
    /// @param connection the client's connection
    /// @param nanos duration of the run
    void executed(Connection connection, Command command, byte[][] arguments, long nanos, Reply reply);

    /// Receives a command that a transaction or a script has run. The transaction or script follows.
    default void executedWithin(Command command, long nanos, boolean hasFailed) {}
}
