package io.quorate.core.log;

import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rules;
import java.util.Set;
import java.util.TreeSet;

/// The nodes that a leader does not ask to confirm its reads, because quicker ones make a majority.
///
/// That halves the messages of a client that reads one key at a time. A node is spared until the next tick at most.
final class SparedPeers {
    /// Needless answers since the last tick from which nodes are spared. Rarer rounds cost too little.
    private static final int NEEDLESS_MIN = 4;

    private final Set<NodeId> spared = new TreeSet<>();
    private final int needlessMin;
    private int needlessCount;

    SparedPeers(Rules rules) {
        needlessMin = rules.limit(NEEDLESS_MIN, 1);
    }

    /// Learns of a node's answer.
    ///
    /// @param isNeeded false if all reads that it confirms had their majority before
    void answered(NodeId node, boolean isNeeded) {
        if (isNeeded) spared.remove(node);
        else if (++needlessCount >= needlessMin) spared.add(node);
    }

    /// True if a replica need not be asked.
    boolean has(NodeId node, Assignment assignment) {
        if (!spared.contains(node)) return false;
        int askedCount = 0;
        for (NodeId replica : assignment.replicas()) if (!spared.contains(replica)) askedCount++;
        return askedCount >= assignment.majority();
    }

    boolean isEmpty() {
        return spared.isEmpty();
    }

    /// Has all nodes asked again.
    void clear() {
        spared.clear();
        needlessCount = 0;
    }
}
