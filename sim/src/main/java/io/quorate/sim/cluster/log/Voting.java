package io.quorate.sim.cluster.log;

import io.quorate.core.identity.NodeId;
import io.quorate.core.log.ElectionConfig;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.List;
import java.util.random.RandomGenerator;

/// A node's part in the partition that elects its own leader.
///
/// @param partition the partition's number
/// @param founders the first voters
/// @param everybody all nodes that follow, voters or not
/// @param givesWay false if voters do not give way to each other, as in older versions; otherwise hardly a vote splits
record Voting(
        int partition,
        List<NodeId> founders,
        List<NodeId> everybody,
        ElectionConfig config,
        RandomGenerator random,
        boolean givesWay) {
    /// The rules of the election. A rule of the election that the run has dropped stays dropped.
    Rules rules(Rules ofRun) {
        boolean hasAll = ofRun.hold(Rule.PRE_VOTE_BEFORE_EPOCH) && ofRun.hold(Rule.LEADER_HEARS_MAJORITY);
        return hasAll && !givesWay ? Rules.without(Rule.HIGHER_VOTER_GIVES_WAY) : ofRun;
    }
}
