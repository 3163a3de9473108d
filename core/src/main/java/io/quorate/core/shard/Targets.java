package io.quorate.core.shard;

import io.quorate.core.command.Command;
import io.quorate.core.command.Refusal;
import io.quorate.core.command.Reply;
import io.quorate.core.command.RequestOptions;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import org.jspecify.annotations.Nullable;

/// Finds the partition that carries a request out, and tells whether this node may do so now.
final class Targets {
    private static final Reply ANOTHER_REIGN =
            Reply.error("TRYAGAIN another reign has begun since this was asked: nothing was done");
    private static final Reply MOVED = Reply.error("TRYAGAIN the keys have moved to another table: nothing was done");

    private final Partitions partitions;
    private final TransactionCommands transactionCommands;
    private final InternalErrors internalErrors;
    private final Rules rules;
    private final GuardedTargets guarded;

    Targets(
            Partitions partitions,
            TransactionCommands transactionCommands,
            InternalErrors internalErrors,
            Rules rules) {
        this.partitions = partitions;
        this.transactionCommands = transactionCommands;
        this.internalErrors = internalErrors;
        this.rules = rules;
        guarded = new GuardedTargets(partitions, transactionCommands, rules);
    }

    /// Finds the target of a request.
    ///
    /// @param partition the partition that another node names if its request names no key
    /// @throws Refusal as [Partitions#targetOf]
    Target find(Connection connection, Command command, byte[][] arguments, RequestOptions terms, int partition) {
        if (BulkTargets.hasToken(command)) {
            return internalErrors.guard(command, () -> BulkTargets.find(partitions, command, arguments, terms));
        }
        boolean isNamed = connection.kind() == Connection.Kind.REMOTE
                && command.keys().isEmpty()
                && !transactionCommands.isOwn(command);
        if (isNamed && Watermarks.isPart(command)) {
            return Watermarks.targetOfPart(partitions.targetIn(partition, command), command);
        }
        return internalErrors.guard(
                command,
                () -> isNamed
                        ? partitions.targetIn(partition, command)
                        : ofKeys(connection, command, arguments, terms));
    }

    private Target ofKeys(Connection connection, Command command, byte[][] arguments, RequestOptions terms) {
        Target plain = partitions.targetOf(connection, command, arguments, terms);
        Target target = guarded.of(connection, command, arguments, terms.guards(), plain);
        return plain.isCausal() && !target.isCausal() ? target.causal() : target;
    }

    /// The log of a partition that another node names.
    PartitionLog logOf(int partition, Command command) {
        return partitions.targetIn(partition, command).partition().log();
    }

    /// The refusal of a request that another node has sent for another partition, because it knows other tables; else
    /// null. That node would mistake the positions of the two partitions in its client's session.
    static @Nullable Reply misdirected(Target target, int partition) {
        return partition >= 0 && target.number() >= 0 && partition != target.number() ? MOVED : null;
    }

    /// Finds the target of a request again if tables were created, dropped or altered while the request waited.
    ///
    /// @return the reason why the request cannot be carried out any more; null if it can
    @Nullable
    Reply findAgain(Connection connection, Request request) {
        if (request.target.version() == partitions.version()) return null;
        try {
            Target now = find(connection, request.command, request.arguments, request.terms, request.target.number());
            if (now.number() != request.target.number()) return MOVED;
            request.target = now;
            return null;
        } catch (Refusal refusal) {
            return refusal.reply();
        }
    }

    /// This node's copy of the request's partition if that has no leader; else null.
    @Nullable
    LeaderlessPartition leaderless(Request request) {
        boolean isLeaderless = request.target.partition().log() instanceof LeaderlessLog;
        return isLeaderless ? partitions.leaderless(request.target.number()) : null;
    }

    /// The reason why this node cannot carry out a request now; null if it can.
    @Nullable
    Reply refusal(Request request) {
        PartitionLog log = request.target.partition().log();
        Reply refusal = log.refusal();
        boolean isAnyReign = request.epoch == 0 || request.target.number() < 0;
        if (refusal != null || isAnyReign || request.epoch == log.epoch()) return refusal;
        return rules.hold(Rule.FORWARDED_FOR_ONE_REIGN) ? ANOTHER_REIGN : null;
    }
}
