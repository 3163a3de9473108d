package io.quorate.sim.cluster.log;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.sim.cluster.fault.Operator;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.cluster.node.Convergence;
import io.quorate.sim.cluster.node.NodeCluster;
import io.quorate.sim.cluster.node.NodeProcess;
import io.quorate.sim.cluster.transactions.AppendWorkload;
import io.quorate.sim.run.Chance;
import io.quorate.sim.run.Plan;
import io.quorate.sim.run.SeedResult;
import java.util.List;
import java.util.stream.Stream;

/// Runs seeds of a cluster that replicates logs.
public final class ClusterSimulation {
    private static final List<String> RARE_EVENTS = List.of(
            "a bit rots that nobody needs",
            "a clock runs at another speed",
            "a confirmation is asked for after a newer promise",
            "a controller goes while a learner catches up",
            "a controller goes while a replica set is tried",
            "a decision arrives twice",
            "a disk is full",
            "a disk is slow",
            "a folder is lost",
            "a hand-over comes to nothing",
            "a kind of message is held back",
            "a leader goes down while a learner catches up",
            "a leader goes down while a replica set is tried",
            "a leader has handed over",
            "a leader is unseated and does not hear of it",
            "a leader that holds a lease is cut off",
            "a learner returns without its copy",
            "a lease is given up",
            "a link is cut one way",
            "a node goes down again and again",
            "a node is cut off",
            "a node is cut off one way",
            "a node is cut off while a replica moves",
            "a node leaves",
            "a node that runs is replaced",
            "a node with an empty folder joins",
            "a partition is rebuilt from a copy that is behind",
            "a process is killed",
            "a process is killed while a replica moves",
            "a process stands still",
            "a process stands still while a replica moves",
            "a promise waits for a lease",
            "a read is proven by a lease",
            "a recycled log is recovered",
            "a replica is removed",
            "a replica set is established",
            "a replica-set change is interrupted",
            "a replica with an early tail is removed",
            "a rotten log is refused",
            "a snapshot is switched in",
            "a tail beyond a snapshot stays",
            "a tail is cut",
            "a tail is cut for a snapshot",
            "a tail of more than one epoch is cut",
            "a takeover is complete",
            "a wall clock jumps",
            "acknowledged before commit",
            "acknowledged write in a ledger",
            "acknowledged write lost with the power",
            "a write ends with its process",
            "an epoch is handed to a dead process",
            "done after the process had ended",
            "down in the middle of a write",
            "down soon after its start",
            "entry known to be lost",
            "entry that may have been acknowledged",
            "frame doubled",
            "frame held up by a cut",
            "frame late",
            "frame lost",
            "frame lost in a cut",
            "leader deposed with reads waiting",
            "metadata come by a snapshot",
            "leader steps down for want of a majority",
            "leader voted out steps down",
            "promise lost before its sync",
            "replica set cut",
            "set change",
            "set change unheard of",
            "split vote",
            "stale message",
            "snapshot during a takeover",
            "snapshot during load",
            "snapshot interrupted by a crash of the receiver",
            "snapshot resumed",
            "state changed after the process had ended",
            "sync failed",
            "takeover given up for a newer one",
            "takeover inside a takeover",
            "the folder of a node is lost",
            "the leader of system is cut off",
            "the network is bad",
            "the power goes while a replica moves",
            "the power goes while promises are made",
            "the power of a node goes",
            "the power of all nodes goes",
            "torn tail cut",
            "two halves with a bridge",
            "two takeovers at once",
            "unsynced bytes lost",
            "unsynced bytes torn",
            "what the log need not keep is recycled",
            "write failed",
            "write uncertain after a deposition",
            "written while a sync runs");

    /// The rules that this simulation tests: the rules of log replication, and those about damaged, dropped and
    /// outdated copies.
    private static final List<Rule> RULES = Stream.concat(
                    Rule.of(Rule.Part.LOG).stream(),
                    Stream.of(
                            Rule.SYNCED_DAMAGE_IS_REFUSED,
                            Rule.CAUGHT_UP_BEFORE_COUNTING,
                            Rule.SKIPPED_METADATA_DOUBTS_LEARNER,
                            Rule.REBUILD_DROPS_OLD_COPY))
            .toList();

    /// Storms do not show that some rules are needed, or not soon enough. Committed entries are cut only where
    /// another rule is broken, too. The commit log writes and syncs at once if a client waits, so a strong
    /// write is hardly ever written and not synced. A leader that has given up its leases is nearly always
    /// replaced at once. A leader asks a follower about all entries that it has sent, so the matched entries
    /// are nearly always all of the follower's log. The other rules matter only after many steps in one order,
    /// as in Figure 8 of the Raft paper.
    public static final Plan PLAN = new Plan(RULES, RARE_EVENTS, ClusterSimulation::run)
            .tested(
                    Rule.COMMIT_ENDS_IN_OWN_EPOCH,
                    "ReplicaTest.anEntryOfAnOlderEpochIsCommittedOnlyWithOneOfTheLeadersOwn")
            .tested(Rule.PROMISE_IS_SYNCED, "ReplicaTest.aPromiseIsAnsweredOnceItIsSynced")
            .tested(Rule.PROMISE_OUTLIVES_SEGMENT, "SnapshotStoryTest.aCheckpointAndWhatFollowsGiveTheSameReplicaBack")
            .tested(Rule.CUT_LOWERS_SYNCED, "ReplicaTest.aCutLowersWhatIsSynced")
            .tested(Rule.STRONG_REPLY_IS_SYNCED, "HeldRepliesTest.withoutTheRuleAStrongWriteIsAcknowledgedAtWritten")
            .tested(Rule.ACCEPTED_IS_MATCHED, "AppendStoryTest.anAnswerCoversOnlyWhatWasMatched")
            .tested(Rule.APPLY_ONLY_WHAT_IS_MATCHED, "AppendStoryTest.aFollowerAppliesOnlyWhatItHasMatched")
            .tested(Rule.COMMITTED_IS_NOT_CUT, "ReplicaTest.whatIsCommittedIsNeverCut")
            .tested(Rule.NEWEST_IS_ON_TOP, "ReplicatedShardTest.withoutTheRuleThatTheNewestIsOnTopAnIncrementIsLost")
            .tested(
                    Rule.LOST_FOLDER_IS_NEW_NODE,
                    "TakeoverStoryTest.aNodeThatForgotItsLogHelpsToElectALeaderWithoutCommittedEntries")
            .tested(Rule.EPOCH_IS_TAKEN_ONCE, "ReplicaTest.anEpochIsTakenOnce")
            .tested(Rule.REMOVED_KEEPS_PROMISE, "SnapshotStoryTest.removedReplicasDoNotHelpADeposedLeaderToCommit")
            .tested(Rule.COUNT_BELONGS_TO_PROCESS, "ConfirmationStoryTest.theCountOfAFormerProcessConfirmsNothing")
            .tested(Rule.ROUND_BELONGS_TO_PROCESS, "ConfirmationStoryTest.anAnswerToAFormerProcessConfirmsNothing")
            .tested(Rule.GIVEN_UP_LEASE_IS_OVER, "LeaseStoryTest.aLeaseThatWasGivenUpProvesNothing")
            .tested(Rule.VOTE_NAMES_PROCESS, "VoteStoryTest.aVoteForAProcessIsNoneForTheNextOneOnItsNode")
            .tested(Rule.PRE_VOTE_BEFORE_EPOCH, "VoteStoryTest.aNodeThatReturnsDoesNotUnseatAHealthyLeader")
            .tested(Rule.HIGHER_VOTER_GIVES_WAY, "VoteStoryTest.twoVotersThatAskEachOtherAtOnceDoNotSplitTheVote")
            .tested(Rule.LEADER_HEARS_MAJORITY, "VoteStoryTest.aDeafLeaderStepsDownAndAnotherOneIsFound")
            .tested(Rule.SNAPSHOT_CARRIES_SETS, "VoteStoryTest.aSnapshotCarriesTheReplicaSet")
            .tested(
                    Rule.SET_CHANGES_IN_OWN_EPOCH,
                    "VoteStoryTest.aLeaderChangesTheSetOnlyAfterItHasCommittedSomethingOfItsOwn");

    /// An arbitrary number, which makes this draw independent of the draws inside a run.
    private static final long CONTROLLED = 0x5bd1e995_9e3779b9L;

    /// Short, because whole nodes are slow to simulate, and [InterruptedMoves] goes on after the storm.
    private static final long CONTROLLED_STORM_NANOS_MIN = 30_000_000_000L;

    private ClusterSimulation() {}

    /// In a quarter of the seeds the real control plane of whole nodes names the leaders. In the others a
    /// [SimAuthority] does, as badly as the rules allow: a missing rule of the log shows soonest under most faults.
    private static SeedResult run(long seed, Rules rules) {
        return new Chance(seed ^ CONTROLLED).oneIn(4)
                ? new ClusterRun<NodeProcess>(seed, rules, ClusterSimulation::controlled)
                        .run(CONTROLLED_STORM_NANOS_MIN, 0)
                : new ClusterRun<ReplicaProcess>(seed, rules, Cluster::new).run();
    }

    /// Whole nodes that fail, join and leave, so that their control plane keeps moving replicas.
    private static NodeCluster controlled(ClusterRun<NodeProcess> run, Rules rules) {
        var cluster = new NodeCluster(run, rules);
        var operator = new Operator(run, cluster, rules, true);
        return cluster.with(operator)
                .with(new ControlAudit(run))
                .with(new Convergence(run))
                .with(new AppendWorkload(run))
                .with(new InterruptedMoves(run, operator))
                .with(new Convergence(run));
    }
}
