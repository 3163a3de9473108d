package io.quorate.core.route;

import io.quorate.core.shard.forwarding.Route;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// The requests of one client that one process carries out: it keeps their order and the client's watched keys.
public final class Session {
    private final long id;
    private final Link link;
    private final ClientRoute route;
    private final ArrayDeque<Pending> unanswered = new ArrayDeque<>();
    /// Refused requests, which were not carried out. Each was sent before all unanswered ones.
    private final List<Pending> refused = new ArrayList<>();
    private boolean isUncertain;
    /// Partitions with a write that was sent after a refused request and carried out.
    private final Set<Integer> overtaken = new TreeSet<>();
    private long lastNumber;

    Session(long id, Link link, ClientRoute route) {
        this.id = id;
        this.link = link;
        this.route = route;
    }

    long id() {
        return id;
    }

    Link link() {
        return link;
    }

    ClientRoute route() {
        return route;
    }

    /// Unanswered requests, oldest first.
    ArrayDeque<Pending> unanswered() {
        return unanswered;
    }

    List<Pending> refused() {
        return refused;
    }

    /// True if the session takes no more requests: refused ones are sent again in another session, and none may
    /// overtake them.
    boolean isBroken() {
        return !refused.isEmpty();
    }

    /// True if a refused request would now be carried out of order: a later write to its partition was carried out, or
    /// any write may have been.
    boolean isOvertaken(Pending pending) {
        return isUncertain || overtaken.contains(pending.asked.partition());
    }

    /// Records the answer to a request that was not refused.
    void answered(Pending pending, boolean isUncertainNow) {
        isUncertain |= isUncertainNow;
        // A watch that began again would miss the changes since a read behind it.
        boolean isWatchRefused = isBroken() && refused.stream().anyMatch(each -> each.is(Route.Watch.BEGINS));
        if (isWatchRefused || pending.asked.mayWrite() && isBroken()) overtaken.add(pending.asked.partition());
    }

    boolean awaits(int partition) {
        return unanswered.stream().anyMatch(pending -> pending.asked.partition() == partition)
                || refused.stream().anyMatch(pending -> pending.asked.partition() == partition);
    }

    void send(Pending pending, long epoch, long nowNanos) {
        pending.number = ++lastNumber;
        pending.sentEpoch = epoch;
        pending.sentNanos = nowNanos;
        pending.overNanos = 0;
        unanswered.add(pending);
        Route.Asked asked = pending.asked;
        link.send(
                new Ask(
                        id,
                        pending.number,
                        asked.partition(),
                        epoch,
                        asked.requests(),
                        asked.user(),
                        pending.spanVersion,
                        asked.scripts(),
                        route.touchesKeys()),
                pending);
    }
}
