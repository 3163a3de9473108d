package io.quorate.core.quorum;

import io.quorate.core.identity.NodeId;
import io.quorate.core.merge.Cell;
import io.quorate.core.merge.Dotted;
import io.quorate.core.table.LeaderlessFigures;
import io.quorate.core.table.LeaderlessFigures.Event;
import io.quorate.core.time.RecentCount;
import org.jspecify.annotations.Nullable;

/// Counts what happens to concurrent writes. All replicas see it; the one that coordinated one of the writes counts it.
final class ConcurrentWrites {
    private final NodeId self;
    private final QuorumEnv env;
    private final RecentCount siblings = new RecentCount();
    private final RecentCount discards = new RecentCount();

    ConcurrentWrites(NodeId self, QuorumEnv env) {
        this.self = self;
        this.env = env;
    }

    /// A row has changed: it may have more concurrent values than before.
    void changed(@Nullable Cell before, @Nullable Cell now) {
        if (!(now instanceof Dotted cell) || cell.liveCount() < 2) return;
        boolean isMore = before instanceof Dotted old && cell.liveCount() > old.liveCount();
        if (isMore && cell.live().getFirst().stamp().writer().node().equals(self)) siblings.add(env.monotonicNanos());
    }

    /// True if a discard is counted here.
    boolean isOwn(Discard discard) {
        return discard.lost().origin().writer().node().equals(self);
    }

    void discarded(int count) {
        for (int i = 0; i < count; i++) discards.add(env.monotonicNanos());
    }

    void measured(LeaderlessFigures into) {
        into.events(Event.SIBLING, siblings, env.monotonicNanos());
        into.events(Event.DISCARD, discards, env.monotonicNanos());
    }
}
