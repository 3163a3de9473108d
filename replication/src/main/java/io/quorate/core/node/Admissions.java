package io.quorate.core.node;

import io.quorate.core.control.metadata.Change;
import io.quorate.core.control.metadata.Members;
import io.quorate.core.control.metadata.Newcomer;
import io.quorate.core.identity.NodeId;
import io.quorate.core.membership.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/// The terms on which nodes join and restart, with an alarm wherever one has to stay outside.
final class Admissions {
    /// Longer than an election of a controller, and than the time between two requests of a node.
    private static final long PATIENCE_NANOS = 15_000_000_000L;

    /// When this controller has last turned a node away, and its name.
    private OptionalLong refusedNanos = OptionalLong.empty();

    private String refusedName = "";

    /// Gives a node that restarts, or returns with an empty folder, the weight that it had. Only [Change.Weighed]
    /// changes a weight, after the checks that it needs.
    static Change keepingWeight(Change proposed, Members members) {
        return switch (proposed) {
            case Change.Started(Newcomer its) ->
                new Change.Started(weighedAs(its.process().node(), its, members));
            case Change.Reborn(Newcomer its, NodeId former) ->
                new Change.Reborn(weighedAs(former, its, members), former);
            default -> proposed;
        };
    }

    private static Newcomer weighedAs(NodeId node, Newcomer newcomer, Members members) {
        return members.find(node)
                .map(member -> newcomer.weighing(member.description().weight()))
                .orElse(newcomer);
    }

    /// False for a node that would be one more than the failure detectors can watch. A node that is rebuilt may use one
    /// place beyond [Membership#MEMBERS_MAX], until its former identity has left.
    boolean hasRoomFor(Change change, Members members, long nowNanos) {
        if (change instanceof Change.Reborn) return members.present().size() <= Membership.MEMBERS_MAX;
        if (!(change instanceof Change.Joined(Newcomer newcomer))
                || members.present().size() < Membership.MEMBERS_MAX
                || members.isPresent(newcomer.process().node())) return true;
        refusedNanos = OptionalLong.of(nowNanos);
        refusedName = newcomer.description().name();
        return false;
    }

    List<String> alarms(long nowNanos) {
        List<String> alarms = new ArrayList<>();
        if (refusedNanos.isPresent() && nowNanos - refusedNanos.getAsLong() < PATIENCE_NANOS) {
            alarms.add(refusedName + " cannot join, because a cluster has at most " + Membership.MEMBERS_MAX
                    + " nodes: stop it, or remove another one");
        }
        return alarms;
    }
}
