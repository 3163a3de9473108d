package io.quorate.core.tracking;

import io.quorate.core.command.Command;
import io.quorate.core.command.CommandTable;
import io.quorate.core.command.Refusal;
import io.quorate.core.shard.Shard;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.request.Connection;
import java.util.ArrayList;
import java.util.List;

/// Takes note of the keys that a client's requests read, on their way to the shard.
final class TrackedRequests {
    private final TrackedKeys keys;

    TrackedRequests(TrackedKeys keys) {
        this.keys = keys;
    }

    /// Passes a request of a client to the shard.
    void receive(Shard shard, Connection connection, Tracker tracker, byte[][] request) {
        if (tracker.mode() == null) {
            shard.receive(connection, request);
            return;
        }
        Tracker.Reading reading = tracker.next();
        List<byte[]> added = new ArrayList<>();
        List<byte[]> unsafe = remember(shard, connection, tracker, request, added);
        boolean isFirst = connection.unansweredCount() == 0 && !MultiState.isOpen(connection);
        long scriptsWithoutReads = connection.scriptsWithoutReads();
        shard.receive(connection, request);
        // A client may send its next request from inside the reply.
        boolean isOnlyRequest = isFirst && tracker.next().reply() == reading.reply() + 1;
        // The keys of a script count only if it reads, as in Redis. That is known only if it has run here at once.
        if (isOnlyRequest && connection.scriptsWithoutReads() > scriptsWithoutReads) {
            for (byte[] key : added) keys.forget(tracker, key);
        }
        if (!unsafe.isEmpty()) keys.readOld(tracker, reading, unsafe);
    }

    /// Remembers the keys that a request reads.
    ///
    /// @param added takes the keys that were not remembered for this client before
    /// @return keys that the client has to drop behind the reply, because nobody would tell it of a change
    private List<byte[]> remember(
            Shard shard, Connection connection, Tracker tracker, byte[][] request, List<byte[]> added) {
        byte[][] arguments = request;
        Command command = shard.commands().find(request[0]);
        boolean isUsual = true;
        if (command != null && command.is(Command.Flag.PREFIX)) {
            try {
                arguments = shard.parser().parse(request, 0).arguments();
            } catch (Refusal _) {
                return List.of(); // the request will be refused
            }
            command = shard.commands().find(arguments[0]);
            isUsual = false;
        }
        if (command == null) return List.of();
        command = CommandTable.resolve(command, arguments);
        boolean isExec = command.name().equals("exec");
        boolean isInTransaction =
                MultiState.isOpen(connection) || command.name().equals("multi");
        if (command.name().startsWith("client|") || isInTransaction && !isExec) return List.of();
        if (!tracker.takesNext()) return List.of();
        boolean reads = isExec || command.is(Command.Flag.READONLY) || command.is(Command.Flag.MAY_REPLICATE);
        if (!reads || !command.accepts(arguments.length)) return List.of();
        List<byte[]> unsafe = new ArrayList<>();
        for (byte[] key : isExec ? MultiState.of(connection).keys() : command.keysOf(arguments)) {
            if (!isUsual || !shard.readsNewest(connection, key)) unsafe.add(key);
            else if (keys.read(tracker, key)) added.add(key);
        }
        return unsafe;
    }
}
