package io.quorate.sim;

import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import io.quorate.sim.membership.MembershipStorm;
import io.quorate.sim.run.Plan;
import io.quorate.sim.run.SeedResult;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// Runs seeds of a single node.
public final class Simulation {
    private static final List<String> RARE_EVENTS = List.of(
            "a checkpoint is done",
            "a client leaves before it is answered",
            "a client leaves in the middle of MULTI",
            "a client waits for an element in vain",
            "a collection is written while a former one of its key is swept",
            "a job is delivered",
            "a large collection is read from another process than before",
            "a script moves an amount",
            "a slow script moves an amount",
            "a walk over all keys has ended",
            "a watched key changed",
            "answers are lost by right",
            "batch refused by a full disk",
            "cold read",
            "damage refused",
            "done after the process had ended",
            "down in the middle of a sweep",
            "down in the middle of a write",
            "everything is deleted",
            "flush refused by a full disk",
            "flushed less than is applied",
            "it goes down while it recovers",
            "recovery on a full disk",
            "recovery twice in a row",
            "segment refused by a full disk",
            "sync failed",
            "the clock is set back",
            "the clock jumps ahead",
            "the disk is slow",
            "the power goes as a broken watch is told",
            "the process stands still",
            "the store fails",
            "the token is looked for",
            "torn tail cut",
            "unflushed rows lost",
            "unreadable rows",
            "unsynced bytes lost",
            "unsynced bytes torn",
            "write answered as uncertain",
            "write failed",
            "write refused by a full disk",
            "BacklogFull",
            "Flushed",
            "Replayed",
            "SegmentRecycled",
            "ShardStopped");

    /// Number of seeds in which every rare event of a [Plan] happens.
    public static final int SEEDS_FOR_ALL_RARE_EVENTS = 1_000;

    /// No seed can show that batches must be chained. Recovery tells the batches that a crash leaves apart by
    /// the numbers of their segment and of their first record. Two batches that agree in both exist only if a
    /// file is replaced by one of another log.
    public static final Plan PLAN = new Plan(Rule.of(Rule.Part.NODE), RARE_EVENTS, Simulation::run)
            .tested(Rule.BATCHES_ARE_CHAINED, "RecoveryTest.aSegmentOfAnotherLogIsRefused");

    /// Rules of the failure detector, which [MembershipStorm] tests.
    private static final Set<Rule> MEMBERSHIP =
            EnumSet.of(Rule.OWN_PAUSE_IS_NOT_EVIDENCE, Rule.STALE_GOSSIP_IS_IGNORED, Rule.PROBE_BEFORE_SUSPICION);

    private Simulation() {}

    private static SeedResult run(long seed, Rules rules) {
        return MEMBERSHIP.stream().allMatch(rules::hold)
                ? new World(seed, rules).run(seed)
                : MembershipStorm.run(seed, rules);
    }
}
