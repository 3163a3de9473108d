package io.quorate.core.shard.order;

import io.quorate.core.command.Command;
import io.quorate.core.command.Refusal;
import io.quorate.core.control.metadata.PartitionId;
import io.quorate.core.shard.multi.MultiState;
import io.quorate.core.shard.partition.Partitions;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Invocation;
import io.quorate.core.shard.request.Request;
import io.quorate.core.table.Ack;

/// A request, as far as its place in the order depends on it.
///
/// @param partition negative unless the request runs in one partition
/// @param isOrdered whether `pipeline-order=connection` covers the request
record Step(Kind kind, int partition, boolean isOrdered, boolean mayWrite) {
    enum Kind {
        /// Uses only the keys that it names.
        KEYS,

        /// Has a script, which may use any key; or may use the parts of a salted key that it is not routed to.
        SCRIPT,

        /// Publishes a message, alone or in a transaction.
        MESSAGE
    }

    static Step of(Request request, Partitions partitions) {
        Command command = request.command();
        boolean mayWrite = MultiState.mayWrite(request);
        if (!request.hasTarget()) return new Step(Kind.KEYS, -1, command.isAboutAllKeys(), mayWrite);
        Kind kind = kindOf(command);
        if (request.isExec()) {
            for (Invocation part : MultiState.partsOf(request)) kind = wider(kind, kindOf(part.command()));
        }
        if (partitions.hasSalt() && goesToAnchor(request, partitions)) kind = Kind.SCRIPT;
        return of(kind, request.target(), mayWrite);
    }

    /// True for a `MULTI`, or a command such as `EXISTS`, with a salted key. The key's other requests go to its parts.
    private static boolean goesToAnchor(Request request, Partitions partitions) {
        if (!request.isExec() && !request.command().docs().group().equals("generic")) return false;
        try {
            return MultiState.keysOf(request).stream()
                    .anyMatch(key -> partitions.tableOf(key).spread().isSalted());
        } catch (Refusal _) {
            return false; // the table is closed, so the request does nothing
        }
    }

    static Step of(Kind kind, Target target, boolean mayWrite) {
        boolean hasKeys = target.number() >= 0 || target.spans();
        return new Step(kind, target.number(), !hasKeys || isOrdered(target), mayWrite);
    }

    /// True if all that a request reads is linearizable. Other tables promise no order that an observer could see.
    static boolean isOrdered(Target target) {
        return target.demand().isLinearizable()
                && target.demand().ack() != Ack.LEADER
                && !target.mayBeStale()
                && (target.spans() || !PartitionId.of(target.number()).isLeaderless());
    }

    static Kind kindOf(Command command) {
        if (command.runsScript()) return Kind.SCRIPT;
        return command.is(Command.Flag.PUBSUB) && command.is(Command.Flag.MAY_REPLICATE) ? Kind.MESSAGE : Kind.KEYS;
    }

    /// The kind of a transaction with commands of both kinds.
    static Kind wider(Kind one, Kind other) {
        return one == Kind.KEYS || other == Kind.SCRIPT ? other : one;
    }
}
