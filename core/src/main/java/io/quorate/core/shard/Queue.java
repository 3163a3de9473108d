package io.quorate.core.shard;

import io.quorate.core.command.Command;
import io.quorate.core.command.Databases;
import io.quorate.core.command.Guards;
import java.util.ArrayList;
import java.util.List;

/// The commands between `MULTI` and `EXEC`.
final class Queue {
    /// Most bytes that the commands of one transaction may take: about one request of the largest size.
    static final long BYTES_MAX = 96L << 20;
    /// Memory that a queued command takes besides its arguments: its entry and the array of its arguments.
    private static final int COMMAND_BYTES = 64;
    /// Memory that an argument takes besides its bytes: a reference, an array's header, its rounding.
    private static final int ARGUMENT_BYTES = 24;

    /// A queued command.
    ///
    /// @param database the database of its keys
    /// @param guards its fence, if it has one
    record Entry(Command command, byte[][] arguments, int database, Guards guards) {}

    private final List<Entry> entries = new ArrayList<>();
    /// Database of the next command.
    private int database;

    private long bytes;
    private boolean aborted;

    Queue(int database) {
        this.database = database;
    }

    /// Database of the next command, and of those behind `EXEC`.
    int database() {
        return database;
    }

    List<Entry> entries() {
        return entries;
    }

    int size() {
        return entries.size();
    }

    /// @param itsDatabase the database of the command
    /// @return false if there is no room for the command
    boolean add(Command command, byte[][] arguments, int itsDatabase, Guards guards) {
        bytes += COMMAND_BYTES;
        for (byte[] argument : guards.on(arguments)) bytes += ARGUMENT_BYTES + argument.length;
        if (bytes > BYTES_MAX) return false;
        entries.add(new Entry(command, arguments, itsDatabase, guards));
        database = Databases.behind(command, arguments, itsDatabase);
        return true;
    }

    /// True if a command was refused instead of queued, so that `EXEC` runs none.
    boolean isAborted() {
        return aborted;
    }

    void abort() {
        aborted = true;
        entries.clear();
    }
}
