package io.quorate.core.shard.forwarding;

import io.quorate.core.identity.NodeId;
import io.quorate.core.log.Position;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.partition.PartitionLog;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.shard.session.SessionCommands;
import io.quorate.core.shard.session.SessionState;
import io.quorate.core.shard.session.UnseenWrites;
import org.jspecify.annotations.Nullable;

/// Lets eventual reads see the writes of their own connection, as long as the leader is heard.
///
/// 1. A read follows the writes that are under way to the leader.
/// 2. This shard's copy answers only if it shows the connection's last write.
/// 3. Another shard's copy gets the position of that write, and checks it. A refusal there delays the connection's
///    other requests, so the leader is asked at once while the write is recent.
public record OwnWriteReads(ShardContext shard, RemoteLeaders leaders) {
    /// Takes a routed request, and keeps it away from copies that may lack a write of its connection.
    public void admit(Request request) {
        Target target = request.target();
        if (!target.mayBeStale() || target.isCausal()) return;
        Connection connection = request.connection();
        boolean needsLeader = connection.isNode()
                ? lacks(target.number(), SessionCommands.writeNamedBy(request))
                : !request.command().keys().isEmpty() && needsLeader(connection, target.number());
        if (needsLeader) request.requireLeader();
    }

    /// True if a client's eventual read in a partition has to go to the leader.
    public boolean needsLeader(Connection connection, int partition) {
        if (!shard.rules().hold(Rule.READ_SEES_OWN_WRITES)) return false;
        SessionState state = SessionState.of(connection);
        if (state.away().hasWrites(partition)) return true;
        UnseenWrites unseen = state.unseen();
        Position write = unseen.in(partition);
        if (write == null) return false;
        PartitionLog.Standing standing = standingOf(partition, write);
        if (standing == PartitionLog.Standing.COMMITTED || standing == PartitionLog.Standing.LOST)
            unseen.forget(partition);
        return lacks(partition, write)
                && (unseen.isRecent(partition)
                        || leaders.nodeOfNearerCopy(partition).isEmpty());
    }

    /// True if this shard's copy lacks a write, which the leader can show instead.
    private boolean lacks(int partition, @Nullable Position write) {
        return write != null
                && standingOf(partition, write) == PartitionLog.Standing.BEHIND
                && leaders.isLeaderHeard(partition);
    }

    private PartitionLog.Standing standingOf(int partition, Position write) {
        return shard.partitions().logOf(partition).standingOf(write, false);
    }

    /// Adds the position of the connection's last write to a read for a nearer copy, if that may lack it.
    ///
    /// @param read a command without prefixes
    /// @return null if the read needs no position
    public byte @Nullable [][] withPosition(Request request, int partition, byte[][] read) {
        UnseenWrites unseen = SessionState.of(request.connection()).unseen();
        Position write = unseen.in(partition);
        if (write == null
                || request.command().keys().isEmpty()
                || !shard.rules().hold(Rule.READ_SEES_OWN_WRITES)) return null;
        NodeId copy = leaders.nodeOfNearerCopy(partition).orElse(null);
        if (copy == null) return null;
        unseen.asks(partition, copy);
        return SessionCommands.afterWrite(shard.partitions().origin(), partition, write, read);
    }
}
