package io.quorate.core.log;

import io.quorate.core.identity.Lineage;
import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A leader's way into its epoch: it needs a majority's promises, and the longest log among them.
///
/// A takeover succeeds once a majority, itself included, has promised, and no log in that majority is longer than its
/// own. Any majority will do: if the node with the longest log dies, the takeover only waits for another answer.
final class Takeover {
    private Assignment assignment;
    private final NodeId self;
    private final ReplicaLog log;
    private final Peers peers;
    private final Rules rules;
    private final Comparator<Position> byLength;

    /// The other replicas that have promised, with the ends of their logs at that time.
    private final Map<NodeId, Position> promises = new TreeMap<>();

    private long pullCount;
    /// End of this log when entries were last requested. They are requested again once the log has grown, or after
    /// a tick. Null if a request is due, whatever the log holds.
    private @Nullable Position pulledFor;

    Takeover(Assignment assignment, NodeId self, ReplicaLog log, Peers peers, Rules rules) {
        this.assignment = assignment;
        this.self = self;
        this.log = log;
        this.peers = peers;
        this.rules = rules;
        byLength = rules.hold(Rule.LONGEST_LOG_IS_BY_EPOCH)
                ? Comparator.naturalOrder()
                : Comparator.comparingLong(Position::offset);
    }

    long epoch() {
        return assignment.epoch();
    }

    Assignment assignment() {
        return assignment;
    }

    void begin() {
        fence();
    }

    /// Changes the replica set: entries fetched since may name another one, whose majority must promise.
    void over(Assignment changed) {
        if (changed.equals(assignment)) return;
        assignment = changed;
        fence();
    }

    private void fence() {
        for (NodeId replica : assignment.replicas()) {
            if (!replica.equals(self) && !promises.containsKey(replica)) {
                peers.send(replica, new Message.Fence(epoch(), assignment.leader()));
            }
        }
    }

    void promised(NodeId from, Message.Promised answer) {
        boolean isOwn = answer.leader().equals(assignment.leader()) || !rules.hold(Rule.VOTE_NAMES_PROCESS);
        if (isOwn) promises.put(from, answer.end());
    }

    /// True once the reign may begin. If only a longer log is missing, requests its entries.
    ///
    /// @param isOwnPromiseSynced whether this process's own promise counts
    boolean isWon(boolean isOwnPromiseSynced) {
        if (!rules.hold(Rule.TAKEOVER_FENCES)) return true;
        int own = isOwnPromiseSynced && assignment.replicas().contains(self) ? 1 : 0;
        int needed = isRebuild() ? assignment.replicas().size() : assignment.majority();
        if (own + count(end -> byLength.compare(end, log.end()) <= 0) >= needed) return true;
        if (own + count(_ -> true) >= needed && !log.end().equals(pulledFor)) pull();
        return false;
    }

    /// True if no known log has an entry of this [Lineage]. Then any single survivor may have the best copy.
    private boolean isRebuild() {
        return Lineage.endsBetween(log.end().epoch(), epoch())
                && count(end -> !Lineage.endsBetween(end.epoch(), epoch())) == 0
                && rules.hold(Rule.REBUILD_HEARS_ALL_SURVIVORS);
    }

    /// Number of replicas in the set that have promised, and whose log ends match.
    private long count(Predicate<Position> isCounted) {
        return promises.entrySet().stream()
                .filter(promise -> assignment.replicas().contains(promise.getKey()))
                .filter(promise -> isCounted.test(promise.getValue()))
                .count();
    }

    /// Requests entries from the replicas with longer logs in turn: any of them helps, and the one with the longest
    /// may be dead. There must be one.
    private void pull() {
        var longer = promises.entrySet().stream()
                .filter(promise -> byLength.compare(promise.getValue(), log.end()) > 0)
                .sorted(Map.Entry.<NodeId, Position>comparingByValue(byLength).reversed())
                .map(Map.Entry::getKey)
                .toList();
        pulledFor = log.end();
        NodeId holder = longer.get((int) (pullCount++ % longer.size()));
        peers.send(holder, new Message.Pull(epoch(), log.end(), log.history()));
    }

    /// Resends messages that may be lost.
    void tick(boolean isOwnPromiseSynced) {
        fence();
        pulledFor = null;
        isWon(isOwnPromiseSynced);
    }

    @Override
    public String toString() {
        return "taking over " + assignment + " promises " + promises + " pulls " + pullCount + " at " + pulledFor;
    }
}
