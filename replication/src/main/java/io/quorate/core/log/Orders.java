package io.quorate.core.log;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The control plane's newest decision about a partition that this replica knows of.
final class Orders {
    private final ProcessId self;
    private final Rules rules;

    private long epoch;
    /// Leader of that epoch, if it is another node and this node belongs to the partition; null otherwise.
    private @Nullable NodeId leader;
    /// An epoch of this process that it may not promise yet, because a lease is in force.
    private @Nullable Assignment postponed;

    Orders(ProcessId self, Rules rules) {
        this.self = self;
        this.rules = rules;
    }

    /// The newest known epoch.
    long epoch() {
        return epoch;
    }

    /// Learns of an epoch.
    ///
    /// @return whether the assignment is news, and neither repeated nor late
    boolean take(Assignment assignment) {
        boolean isRepeated = assignment.epoch() == epoch && rules.hold(Rule.EPOCH_IS_TAKEN_ONCE);
        if (assignment.epoch() < epoch || isRepeated) return false;
        epoch = assignment.epoch();
        leader = null;
        postponed = null;
        return true;
    }

    /// True if an epoch is assigned to this very process, not to another process of its node, whose reign ended
    /// with it.
    boolean isOwn(Assignment assignment) {
        return rules.hold(Rule.REIGN_ENDS_WITH_PROCESS)
                ? assignment.leader().equals(self)
                : assignment.leader().node().equals(self.node());
    }

    /// Follows the leader of the newest epoch, which is another node, if this node is a replica or learner.
    void follow(Assignment assignment) {
        boolean isMember = assignment.replicas().contains(self.node())
                || assignment.learners().contains(self.node());
        if (isMember) leader = assignment.leader().node();
    }

    /// Follows nobody, because this node is in no set of the newest epoch.
    void leave() {
        leader = null;
    }

    /// The node to follow in the newest epoch; empty if this process leads in it, or no leader is known.
    Optional<NodeId> leader() {
        return Optional.ofNullable(leader);
    }

    /// Keeps an epoch of this process until a lease has ended.
    void postpone(Assignment assignment) {
        postponed = assignment;
    }

    /// Takes out the postponed assignment, if there is one.
    Optional<Assignment> resume() {
        Optional<Assignment> waiting = Optional.ofNullable(postponed);
        postponed = null;
        return waiting;
    }

    boolean isPostponed() {
        return postponed != null;
    }

    @Override
    public String toString() {
        return "assigned " + epoch + " of n" + leader + (postponed == null ? "" : " waits for " + postponed);
    }
}
