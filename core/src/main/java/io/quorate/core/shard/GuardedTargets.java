package io.quorate.core.shard;

import io.quorate.core.command.Command;
import io.quorate.core.command.Guards;
import io.quorate.core.command.Refusal;
import io.quorate.core.lock.LockCommands;
import io.quorate.core.once.OnceToken;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Ack;
import io.quorate.core.table.Demand;
import io.quorate.core.table.Table;
import java.util.ArrayList;
import java.util.List;

/// Refuses locks, `FENCED` and `ONCE` where their tables cannot keep the promise, and sends the others to the leader.
final class GuardedTargets {
    private final Partitions partitions;
    private final TransactionCommands transactionCommands;
    private final Rules rules;

    GuardedTargets(Partitions partitions, TransactionCommands transactionCommands, Rules rules) {
        this.partitions = partitions;
        this.transactionCommands = transactionCommands;
        this.rules = rules;
    }

    /// The target of a request, on the terms that its locks and guards need.
    ///
    /// @param target as its keys and their tables have it
    /// @throws Refusal if a table cannot keep the promise
    Target of(Connection connection, Command command, byte[][] arguments, Guards guards, Target target) {
        boolean isExec = transactionCommands.isExec(command);
        if (guards.isEmpty() && !isExec && !LockCommands.changesLock(command)) return target;
        if (isExec && !connection.isTransactionWhole()) return target; // its run says what is wrong
        List<byte[]> locks = new ArrayList<>(guards.withLock(List.of()));
        boolean changesLock = false;
        for (Queue.Entry part : TransactionCommands.partsOf(connection, command, arguments, isExec, 0)) {
            locks.addAll(part.guards().withLock(List.of()));
            if (!LockCommands.changesLock(part.command())) continue;
            locks.add(part.arguments()[1]);
            changesLock = true;
        }
        if (locks.isEmpty() && guards.once().isEmpty()) return target;
        for (byte[] lock : locks) admitLock(partitions.tableOf(lock));
        if (guards.once().isPresent()) {
            if (!(isExec ? TransactionCommands.mayWrite(connection) : command.mayWrite())) {
                throw OnceToken.uncovered("it writes nothing");
            }
            if (target.number() < 0) throw OnceToken.uncovered("it names no key");
            for (byte[] key : isExec ? TransactionCommands.keysOf(connection) : command.keysOf(arguments)) {
                admitOnce(partitions.tableOf(key));
            }
        }
        partitions.whyNoKeptRows().ifPresent(why -> {
            throw new Refusal(why);
        });
        return locks.isEmpty() ? target : atLeader(target, changesLock);
    }

    /// A token that was given out must survive a loss of power, whatever the table asks for its keys.
    private Target atLeader(Target target, boolean changesLock) {
        Demand its = target.demand();
        boolean isSynced = its.isSynced() || changesLock && rules.hold(Rule.LOCK_IS_SYNCED);
        return new Target(
                target.partition(),
                target.number(),
                new Demand(its.ack(), isSynced, true),
                target.mayWrite(),
                false,
                target.version(),
                target.tables());
    }

    private static void admitLock(Table table) {
        if (table.quorum().isPresent()) {
            throw new Refusal("ERR table '" + table.name() + "' has no leaders, and a lock needs one: give the lock a"
                    + " name in a table with replication=log");
        }
        if (table.ack() == Ack.LEADER) {
            throw new Refusal("ERR table '" + table.name() + "' has ack=leader, so a failover could give a lock to two"
                    + " holders: give the lock a name in a table with ack=majority");
        }
    }

    private static void admitOnce(Table table) {
        if (table.quorum().isPresent()) throw OnceToken.uncovered("table '" + table.name() + "' has no leaders");
        if (table.once().isOff()) throw OnceToken.uncovered("table '" + table.name() + "' has once=off");
    }
}
