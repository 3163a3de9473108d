package io.quorate.core.shard;

import io.quorate.core.command.Command;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Databases;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.RequestOptions;
import io.quorate.core.store.Key;
import java.util.Iterator;

/// Has the store read the keys of queued requests while a request before them waits for the disk. Otherwise each
/// request of a pipeline would wait for its own read, one after the other.
///
/// Only a hint: each request later reads its rows as usual, and finds them in the store's memory.
final class LookAhead {
    /// Most queued requests of a connection that are looked at, and most keys of each.
    static final int REQUESTS_MAX = 64;

    private static final int KEYS_MAX = 16;

    private final CommandTable commands;
    private final Targets targets;

    LookAhead(CommandTable commands, Targets targets) {
        this.commands = commands;
        this.targets = targets;
    }

    /// Looks at the queued requests of a connection that were not looked at yet.
    ///
    /// @param waiting the request that waits for rows
    void behind(Connection connection, Request waiting) {
        if (connection.isInTransaction()) return;
        Iterator<Connection.Incoming> queued = connection.incoming.iterator();
        for (int i = 0; i < REQUESTS_MAX && queued.hasNext(); i++) {
            Connection.Incoming next = queued.next();
            if (i < connection.lookedAheadCount) continue;
            connection.lookedAheadCount++;
            boolean isRemote = connection.kind() == Connection.Kind.REMOTE;
            byte[][] sent = next.arguments();
            int database = isRemote ? Databases.of(sent) : waiting.terms.database();
            look(connection, isRemote ? Databases.without(sent) : sent, database, next.partition());
        }
    }

    private void look(Connection connection, byte[][] arguments, int database, int partition) {
        Command named = commands.find(arguments[0]);
        Command command = named == null ? null : CommandTable.resolve(named, arguments);
        if (command == null || command.keys().isEmpty() || !command.accepts(arguments.length)) return;
        try {
            Partition its = targets.find(connection, command, arguments, RequestOptions.USUAL.in(database), partition)
                    .partition();
            if (!its.log().isServing()) return;
            command.keysOf(arguments).stream()
                    .limit(KEYS_MAX)
                    .forEach(key -> its.rows().expect(Key.of(database, key).head()));
        } catch (Refusal refused) {
            // The request is refused in its turn.
        }
    }
}
