package io.quorate.core.quorum;

import io.quorate.core.rule.Rule;

/// Lets all replicas forget what is removed, once everyone has it.
///
/// The first replica of the set leads a round with a time T. First all replicas promise to stamp every later write
/// above T. Then this node compares its rows with those of each other replica, twice: after the first time it has
/// everything that is stamped at or below T, after the second time everyone has. All sync. From then on no replica
/// sends rows that lack a removal stamped at or below T, and rows that were sent before are refused. A replica that
/// does not answer, or is absent, holds this up.
final class Forgetting {
    private final Site site;
    private final Ranges ranges;
    private long lastNanos;
    private boolean isUnderWay;

    Forgetting(Site site, Ranges ranges) {
        this.site = site;
        this.ranges = ranges;
        lastNanos = site.env.monotonicNanos();
    }

    void tick() {
        if (!site.env.isClockChecked()) return; // the time of a round binds all replicas for good
        long now = site.env.monotonicNanos();
        boolean isDue = now - lastNanos >= site.config.forgetTime().toNanos();
        Seats seats = site.seats();
        boolean isFirst =
                seats.current().getFirst().equals(site.node()) && seats.next().isEmpty();
        if (!seats.absent().isEmpty() && site.rules.hold(Rule.TOMBSTONES_WAIT_FOR_ABSENT)) return;
        if (isUnderWay || !isDue || !isFirst || !site.rows.leaves().isAnyPrunable()) return;
        lastNanos = now;
        isUnderWay = true;
        begin(seats);
    }

    private void begin(Seats seats) {
        var round = new Round(site, ranges, seats.current(), site.stamps.now(), _ -> end());
        Runnable forget = () -> round.forget(this::end);
        if (site.rules.hold(Rule.REMOVAL_WAITS_FOR_ALL)) round.promise(() -> round.share(forget));
        else forget.run();
    }

    private void end() {
        isUnderWay = false;
    }
}
