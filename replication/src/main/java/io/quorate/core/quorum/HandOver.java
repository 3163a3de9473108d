package io.quorate.core.quorum;

import io.quorate.core.identity.NodeId;
import io.quorate.core.rule.Rule;
import java.util.List;

/// Gives the rows of an absent replica to the replicas that have taken its place.
///
/// The replica has left its set while its node was dead, and may have writes that no other has. No tombstone was
/// collected since, so its rows bring nothing back that was deleted. They are shared with the current set, as
/// in a [Round] that binds nobody. The replica sets get a new version for that, so a next set is filled anew.
final class HandOver {
    /// Pause after a failed attempt.
    private static final long RETRY_NANOS = 1_000_000_000;

    private final Site site;
    private final Ranges ranges;
    private boolean isUnderWay;
    private long dueNanos;

    /// The version of the replica sets that have the rows; 0 if none has.
    private long doneVersion;

    HandOver(Site site, Ranges ranges) {
        this.site = site;
        this.ranges = ranges;
        dueNanos = site.env.monotonicNanos();
    }

    boolean isDone(long version) {
        return doneVersion == version;
    }

    /// Begins an attempt if one is due. Only to be called while this replica has no write under way, and takes none.
    void tick() {
        Seats seats = site.seats();
        if (isUnderWay || isDone(seats.version())) return;
        if (site.env.monotonicNanos() - dueNanos < 0 || !site.env.isClockChecked()) return;
        if (!site.rules.hold(Rule.ABSENT_REPLICA_HANDS_OVER)) {
            doneVersion = seats.version();
            return;
        }
        List<NodeId> reached =
                seats.current().stream().filter(site.env::isReachable).toList();
        if (reached.isEmpty()) return;
        isUnderWay = true;
        site.rows.count();
        var round = new Round(site, ranges, reached, 0, _ -> end(0));
        round.promise(() -> round.share(() -> end(seats.version())));
    }

    private void end(long version) {
        isUnderWay = false;
        doneVersion = version;
        dueNanos = site.env.monotonicNanos() + RETRY_NANOS;
    }
}
