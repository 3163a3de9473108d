package io.quorate.core.script;

import io.quorate.core.command.Command;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Execution;
import io.quorate.core.shard.auth.Authorizer;
import io.quorate.core.shard.script.LongScript;

/// What scripts need from their node.
public interface Surroundings {
    /// All commands.
    CommandTable commands();

    /// The rights of users.
    Authorizer rights();

    /// True if a script that runs in a partition may use a key.
    boolean isIn(int partition, byte[] key);

    /// True if a command of a script has keys in other partitions, and its request may become a transaction over them.
    default boolean reachesBeyond(Execution script, Command command, byte[][] arguments) {
        return false;
    }

    /// True if a partition has all keys, so that commands about all keys may run in it.
    boolean isWhole(int partition);

    /// Refuses a command about all keys that would leave out keys which the node keeps and cannot serve.
    default void requireServed(Command command, byte[][] arguments) {}

    /// The script that runs for longer than a turn of the shard's thread, if there is one.
    LongScript longScript();

    /// Counts a script's command as a use of its keys, for eviction, once the script's run takes effect.
    default void use(Execution script, Command command, Execution call) {}

    /// True if somebody looks at the commands of scripts, which are then given to [#show].
    boolean isShown();

    /// Takes a command that a script has called, for `MONITOR`.
    ///
    /// @param arguments not to be changed
    void show(int database, byte[][] arguments);
}
