package io.quorate.tools.plan;

import io.quorate.core.table.Ack;
import io.quorate.core.table.ReadLevel;
import io.quorate.core.table.Replication;
import io.quorate.core.table.Table;

/// The numbers of replicas on which the promises of a table rest.
///
/// @param writers living replicas that a write needs
/// @param readers living copies that a read needs
/// @param holders least replicas that have an acknowledged write
/// @param readsAtLeader whether a read needs a leader
record Needs(int writers, int readers, int holders, boolean hasLeader, boolean readsAtLeader) {
    /// @param size the number of replicas that a partition has
    static Needs of(Table table, int size) {
        if (table.replication() instanceof Replication.Quorum quorum) {
            int writers = Math.min(size, table.replicas(quorum.w()));
            return new Needs(writers, Math.min(size, table.replicas(quorum.r())), writers, false, false);
        }
        int majority = size / 2 + 1;
        int writers = table.ack() == Ack.ALL ? size : majority;
        boolean isLinearizable = table.read() == ReadLevel.LINEARIZABLE;
        return new Needs(
                writers, isLinearizable ? majority : 1, table.ack() == Ack.LEADER ? 1 : writers, true, isLinearizable);
    }

    /// True if a failover may lose the last writes.
    boolean losesWithLeader() {
        return hasLeader && holders == 1;
    }
}
