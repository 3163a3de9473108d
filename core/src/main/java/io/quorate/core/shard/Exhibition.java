package io.quorate.core.shard;

import io.quorate.core.command.Command;

/// Shows the requests of clients to `MONITOR` and the audit log, in the order of Redis: a script before its commands,
/// the commands of a transaction before their `EXEC`, any other request once it has begun.
final class Exhibition {
    private final TransactionCommands transactionCommands;

    Exhibition(TransactionCommands transactionCommands) {
        this.transactionCommands = transactionCommands;
    }

    /// Shows what comes before a request that begins now.
    void before(Connection connection, Command command, byte[][] arguments, int database) {
        connection.client().audit(command, arguments); // now, since the command may remove its own user
        if (command.is(Command.Flag.SKIP_MONITOR)) show(connection, command, arguments, database);
        if (transactionCommands.isExec(command)) showQueued(connection);
    }

    /// Shows a request that has begun. A `SELECT` is shown with the database that it has selected.
    void after(Connection connection, Command command, byte[][] arguments) {
        if (!command.is(Command.Flag.SKIP_MONITOR)) show(connection, command, arguments, connection.database());
    }

    private static void showQueued(Connection connection) {
        Queue queue = connection.queue;
        if (queue == null || queue.isAborted() || connection.isWatchBroken) return;
        for (Queue.Entry entry : queue.entries()) {
            connection.client().audit(entry.command(), entry.arguments());
            show(connection, entry.command(), entry.arguments(), entry.database());
        }
    }

    /// Commands for operators may contain passwords, and are not shown.
    private static void show(Connection connection, Command command, byte[][] arguments, int database) {
        if (!command.is(Command.Flag.ADMIN)) connection.client().show(database, arguments);
    }
}
