package io.quorate.sim.cluster.commands;

import io.quorate.core.rule.Rule;
import io.quorate.sim.cluster.harness.ClusterRun;
import io.quorate.sim.run.Plan;
import java.util.List;

/// Runs seeds of a cluster whose nodes run the real commands.
public final class CommandSimulation {
    private static final List<String> RARE_EVENTS = List.of(
            "a client gives up waiting",
            "a client is sent elsewhere",
            "a collection is written while a former one of its key is swept",
            "a doubled request is dropped",
            "a forwarded request finds no leader",
            "a forwarded request is asked again",
            "a forwarded request's leader is deposed",
            "a forwarded write stays without an answer",
            "a large collection is read from another process than before",
            "a leader is unseated and does not hear of it",
            "a node is cut off",
            "a node with a slow clock leads after a snapshot",
            "a process is killed",
            "a process stands still",
            "a recycled log is recovered",
            "a replica is removed",
            "a hash hides fields past their deadlines",
            "a job is delivered",
            "a script moves an amount",
            "a slow script moves an amount",
            "a snapshot is switched in",
            "a process that owes answers is given up",
            "a request is forwarded",
            "a tail is cut",
            "a takeover is complete",
            "a transaction is forwarded",
            "a value is read from a client's own cache",
            "a wall clock jumps",
            "a watched key changed",
            "a collection is swept as a range",
            "a list has gaps",
            "an element is delivered to a waiting client",
            "batch refused by a full disk",
            "cold read",
            "down in the middle of a sweep",
            "frame lost",
            "nobody writes while a snapshot comes",
            "snapshot during a takeover",
            "snapshot during load",
            "snapshot interrupted by a crash of the receiver",
            "snapshot resumed",
            "keys watched elsewhere are watched no more",
            "sessions of a dead process are forgotten",
            "the power of a node goes",
            "the power of all nodes goes",
            "the store fails",
            "two takeovers at once",
            "unflushed rows lost",
            "write answered as uncertain",
            "BacklogFull");

    /// The rules that this simulation tests: the rules of the shard above a replica, of held replies, and of forwarded
    /// requests.
    private static final List<Rule> RULES = List.of(
            Rule.NEWEST_IS_ON_TOP,
            Rule.APPLY_AFTER_COMMIT,
            Rule.REPLAY_ENDS_AT_COMMIT,
            Rule.REPLY_AFTER_ACK,
            Rule.REPLY_SAW_HELD,
            Rule.CONFIRMATION_STARTS_AFTER_READ,
            Rule.CONFIRMATION_KNOWS_PROMISES,
            Rule.SERVE_AFTER_OPENING,
            Rule.READ_WAITS_FOR_WHAT_IT_SAW,
            Rule.TIME_ABOVE_LOG,
            Rule.FETCH_YIELDS_TO_WRITE,
            Rule.REPLIES_IN_ORDER,
            Rule.WRITE_BREAKS_WATCH,
            Rule.TRANSACTION_IS_ONE_RECORD,
            Rule.REPLAY_FROM_APPLIED,
            Rule.GENERATION_IS_NEW,
            Rule.LIVING_IS_NOT_SWEPT,
            Rule.CACHE_FOLLOWS_WRITES,
            Rule.OVERWRITE_COUNTS_ONCE,
            Rule.FORWARDED_ONCE,
            Rule.UNCERTAIN_IS_NOT_REPEATED,
            Rule.FORWARDED_FOR_ONE_REIGN,
            Rule.WAITER_REPLY_IS_STORED,
            Rule.WAIT_ENDS_AT_LEADER,
            Rule.WAIT_STAYS_FORWARDED,
            Rule.WAITER_IS_PRESENT,
            Rule.WRITE_WAKES_WAITS,
            Rule.LOST_CHANGE_DROPS_ALL,
            Rule.EARLY_DROP_IS_REPEATED);

    public static final Plan PLAN = new Plan(RULES, RARE_EVENTS, ClusterRun.runner(CommandCluster::new));

    private CommandSimulation() {}
}
