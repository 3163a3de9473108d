package io.quorate.core.shard;

import io.quorate.core.command.Command;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.request.Client;
import io.quorate.core.shard.request.Invocation;
import io.quorate.core.shard.request.Request;

/// Shows the requests of clients to `MONITOR` and the audit log, in the order of Redis: a script before its commands,
/// the commands of a transaction before their `EXEC`, any other request once it has begun.
final class MonitorFeed {
    private MonitorFeed() {}

    /// Shows what comes before a request that begins now.
    static void before(Request request) {
        Client client = request.connection().client();
        Command command = request.command();
        client.audit(command, request.arguments()); // now, since the command may remove its own user
        if (command.is(Command.Flag.SKIP_MONITOR))
            show(client, command, request.arguments(), request.options().database());
        if (!request.isExec() || MultiState.of(request.connection()).isWatchBroken()) return;
        for (Invocation part : MultiState.partsOf(request)) {
            client.audit(part.command(), part.arguments());
            show(client, part.command(), part.arguments(), part.options().database());
        }
    }

    /// Shows a request that has begun. A `SELECT` is shown with the database that it has selected.
    ///
    /// @param arguments as the client has sent them
    static void after(Request request, byte[][] arguments) {
        if (request.command().is(Command.Flag.SKIP_MONITOR)) return;
        show(
                request.connection().client(),
                request.command(),
                arguments,
                request.connection().database());
    }

    /// Commands for operators may contain passwords, and are not shown.
    private static void show(Client client, Command command, byte[][] arguments, int database) {
        if (!command.is(Command.Flag.ADMIN)) client.show(database, arguments);
    }
}
