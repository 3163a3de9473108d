package io.quorate.sim.cluster.quorum;

import io.quorate.core.merge.Cell;
import io.quorate.core.quorum.Discard;
import io.quorate.core.quorum.Edits;
import io.quorate.core.quorum.QuorumConfig;
import io.quorate.core.quorum.QuorumReplica;
import io.quorate.core.rule.Rules;
import io.quorate.core.store.RowKey;
import io.quorate.core.table.Table;
import io.quorate.sim.cluster.harness.SimProcess;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/// A process with the real replica of one partition without a leader.
public interface QuorumProcess extends SimProcess {
    /// The same for all processes of a run.
    ///
    /// @param readers number of replicas that a read needs
    /// @param writers number of replicas that a write needs
    /// @param table the table whose keys the partition has
    record Settings(int readers, int writers, Table table, QuorumConfig config, Rules rules) {}

    /// The replica; empty while this node is in no replica set.
    Optional<QuorumReplica> replica();

    /// True if the store below the copy has no fault.
    boolean isStoreSound();

    /// Version of the replica sets that this process knows.
    long version();

    /// The replica has completed a client's operation.
    default void succeeded() {}

    /// Makes the changes of clients; only where there is a replica.
    Edits edits();

    /// The rows of the copy, some time ago.
    SortedMap<RowKey, Cell> rows();

    /// The values that its copy has thrown away.
    List<Discard> discards();
}
