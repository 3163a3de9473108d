package io.quorate.sim.fault;

import io.quorate.core.identity.NodeId;
import io.quorate.core.log.EpochHistory;
import io.quorate.core.log.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The promises and acknowledgements that the replicas of a partition have sent, over all their processes.
public final class Statements {
    /// The statements of one node in one epoch.
    static final class InEpoch {
        /// The distinct promises: a repeated one may name another end of the log.
        final List<Message.Promised> promises = new ArrayList<>();

        long promisedNanos = Long.MAX_VALUE;
        long written;
        long synced;
    }

    private final Map<NodeId, NavigableMap<Long, InEpoch>> byNode = new TreeMap<>();

    /// The epochs in the log of each epoch's leader.
    final Map<Long, EpochHistory> leaderLogs = new TreeMap<>();

    InEpoch of(NodeId node, long epoch) {
        return of(node).computeIfAbsent(epoch, _ -> new InEpoch());
    }

    private NavigableMap<Long, InEpoch> of(NodeId node) {
        return byNode.computeIfAbsent(node, _ -> new TreeMap<>());
    }

    /// True if a node had promised to refuse an epoch before a moment.
    boolean hasFenced(NodeId node, long epoch, long nanos) {
        for (InEpoch later : of(node).tailMap(epoch, false).values()) if (later.promisedNanos < nanos) return true;
        return false;
    }
}
