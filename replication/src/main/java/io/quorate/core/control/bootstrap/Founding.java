package io.quorate.core.control.bootstrap;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Member;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.control.metadata.Metadata;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.control.metadata.RefusedException;
import io.quorate.core.control.metadata.ReplicaSet;
import io.quorate.core.control.metadata.Ring;
import io.quorate.core.control.placement.Voters;
import io.quorate.core.identity.NodeId;
import io.quorate.core.partition.Partitioning;
import io.quorate.core.rule.Rules;
import io.quorate.core.table.Division;
import io.quorate.core.table.Table;
import java.util.Collections;
import java.util.List;

/// Builds the first change of a cluster.
public final class Founding {
    private Founding() {}

    /// The change that forms a cluster, with its partitions placed by the ring.
    ///
    /// @param clusterId random number, drawn by the node that forms the cluster
    /// @param founders the first nodes, at least one, in the order in which they take seats on the ring
    /// @param table options of the table `default`
    /// @throws IllegalArgumentException if there are no founders, or two with the same name or identity
    public static Change.Formed formed(
            long clusterId, Partitioning partitioning, List<Newcomer> founders, Table table) {
        Members members = members(founders);
        Ring ring = new Ring(members.takingPart(), partitioning);
        List<ReplicaSet> sets = ring.replicaSets(table.placement().with(Division.HASH), 1);
        return new Change.Formed(clusterId, partitioning.count(), founders, table, List.of(), sets);
    }

    /// The change that forms a cluster from the data of one node. That node holds all partitions until the others
    /// have copies.
    ///
    /// @param owner the founder that holds the data
    /// @param others its tables besides `default`
    public static Change.Formed formed(
            long clusterId,
            Partitioning partitioning,
            List<Newcomer> founders,
            Table table,
            NodeId owner,
            List<Table> others) {
        List<ReplicaSet> sets = Collections.nCopies(partitioning.count(), ReplicaSet.of(List.of(owner)));
        return new Change.Formed(clusterId, partitioning.count(), founders, table, others, sets);
    }

    /// The metadata of a cluster right after its formation.
    public static Metadata metadata(Change.Formed formed) {
        return switch (Metadata.EMPTY.apply(formed, Rules.ALL)) {
            case Metadata.Outcome.Changed(Metadata first) -> first;
            case Metadata.Outcome.Refused(String reason) -> throw new IllegalArgumentException(reason);
        };
    }

    /// True if a founder may give the cluster its first users. If the founder with the data has users, no other may:
    /// their settings may name a user that was removed before that founder's backup.
    public static boolean takesUsersOf(Change.Formed formed, NodeId founder) {
        return formed.founders().stream()
                .filter(each -> each.description().bringsUsers())
                .map(each -> each.process().node())
                .filter(node -> formed.replicas().stream().allMatch(ReplicaSet.of(List.of(node))::equals))
                .allMatch(founder::equals);
    }

    /// True if the cluster's first users are certainly those of a founder's settings, and not those of its data.
    public static boolean takesUsersOfSettings(Change.Formed formed) {
        return formed.bringsUsers() && formed.replicas().stream().anyMatch(set -> set.size() > 1);
    }

    /// The voters on the log of `system`, until that log names others.
    public static List<NodeId> voters(Change.Formed formed) {
        return Voters.first(members(formed.founders()));
    }

    private static Members members(List<Newcomer> founders) {
        Members members = Members.NONE;
        try {
            for (Newcomer founder : founders) members = members.joined(founder, Member.State.MEMBER, Rules.ALL);
        } catch (RefusedException refused) {
            throw new IllegalArgumentException(refused.reason());
        }
        return members;
    }
}
