package io.quorate.core.quorum;

import io.quorate.core.identity.NodeId;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// The replicas of a partition without a leader. While the set changes, the current and the next one are in force.
///
/// @param version grows with every change; a replica refuses requests with a version older than its own
/// @param current the replicas of the current set
/// @param next the replicas of the next set; empty while nothing changes
/// @param absent replicas that leave, or have left, without being copied: see [HandOver]
public record Seats(long version, List<NodeId> current, List<NodeId> next, List<NodeId> absent) {
    public Seats {
        if (current.isEmpty()) throw new IllegalArgumentException("no replicas in version " + version);
        current = List.copyOf(current);
        next = List.copyOf(next);
        absent = List.copyOf(absent);
    }

    /// Replica sets without absent replicas.
    public Seats(long version, List<NodeId> current, List<NodeId> next) {
        this(version, current, next, List.of());
    }

    /// True for an absent replica that is in no set any more.
    boolean mustHandOver(NodeId node) {
        return absent.contains(node) && !current.contains(node);
    }

    /// True if so many replicas of each set in force are among the nodes that answered; all of a set that has fewer.
    public boolean isMet(Set<NodeId> answered, int count) {
        return isMet(current, answered, count) && (next.isEmpty() || isMet(next, answered, count));
    }

    private static boolean isMet(List<NodeId> set, Set<NodeId> answered, int wanted) {
        int count = 0;
        for (NodeId node : set) if (answered.contains(node)) count++;
        return count >= Math.min(wanted, set.size());
    }

    /// The replicas of all sets in force.
    public SortedSet<NodeId> all() {
        SortedSet<NodeId> all = new TreeSet<>(current);
        all.addAll(next);
        return all;
    }

    /// True if a replica of the next set has to take the rows of the current set before that set can go: each new
    /// one and, if the next set is smaller, every one. So for each leaving replica that has a write, another one
    /// takes it.
    public boolean mustFill(NodeId node) {
        return next.contains(node) && (!current.contains(node) || next.size() < current.size());
    }

    /// True for a replica of the next set that has still to receive the rows.
    public boolean isNewcomer(NodeId node) {
        return next.contains(node) && !current.contains(node);
    }
}
