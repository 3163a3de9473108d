package io.quorate.sim.cluster.quorum;

import io.quorate.core.identity.NodeId;
import io.quorate.core.merge.Cell;
import io.quorate.core.quorum.Discard;
import io.quorate.core.quorum.Edits;
import io.quorate.core.quorum.QuorumReplica;
import io.quorate.core.store.RowKey;
import java.util.List;
import java.util.SortedMap;

/// The operations of one kind of table, and what must hold of their answers.
public interface QuorumWork {

    /// A running replica.
    record At(NodeId node, QuorumReplica replica, Edits edits) {}

    /// Sends the next operation of a client.
    ///
    /// @param at the replica that coordinates it
    /// @param done called once it is answered, if ever
    void act(int client, At at, Runnable done);

    /// Checks what the replicas have noted as thrown away.
    ///
    /// @param isWhole whether no replica has left, and taken its notes along
    default void checkDiscards(SortedMap<RowKey, Cell> rows, List<Discard> noted, boolean isWhole) {}

    /// Checks the rows of a replica, all replicas being equal, after all faults and operations have ended.
    void check(SortedMap<RowKey, Cell> rows);
}
