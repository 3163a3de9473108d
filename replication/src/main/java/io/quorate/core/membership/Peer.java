package io.quorate.core.membership;

import io.quorate.core.identity.NodeId;
import io.quorate.core.membership.MembershipMessage.Echo;
import io.quorate.core.membership.MembershipMessage.Stamps;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// State of one peer. It makes no decisions; [Membership] does.
final class Peer {
    private static final int ROUND_TRIPS_MAX = 40;

    /// The distance grows by at most this part of a heartbeat interval with each heartbeat.
    private static final int GROWTH_PARTS = 8;

    private final NodeId id;
    private final MembershipConfig config;
    private PhiDetector detector;
    private Sight sight = Sight.HEARD;
    private long sinceNanos;
    /// The newest known incarnation, from the peer itself or passed on. Only grows (M2).
    private Incarnation incarnation = Incarnation.UNKNOWN;
    /// When the peer was last known to be alive, by its own heartbeat or by answers of others. Invariant:
    /// `evidenceNanos >= detector.lastHeardNanos()`.
    private long evidenceNanos;
    /// True if the peer's machine has said that its process is gone, and there was no later sign of life.
    private boolean hasEnded;

    private long endedNanos;
    /// The current round of questions, or the last one; null while the peer is heard.
    private @Nullable ProbeRound round;
    /// The peer's newest heartbeat, by its own clock; empty if there was none yet.
    private Optional<Arrival> newest = Optional.empty();

    private Optional<ClockOffset> clockOffset = Optional.empty();

    /// The least recent round trip. It falls at once and rises slowly, so that no pause or queue counts as distance.
    private long distanceNanos;

    /// The heartbeat of ours, by the time of its sending, that the last measurement was about.
    private long echoedNanos;

    private final ClockHistory clockHistory = new ClockHistory();
    private final RecentDelays roundTrips = new RecentDelays(ROUND_TRIPS_MAX);
    /// The wall clock in the newest heartbeat.
    private Optional<PeerClocks.Span> wallClock = Optional.empty();

    /// @param start start number of the process that sent the heartbeat
    /// @param sentNanos time of sending, on the peer's monotonic clock
    /// @param atNanos time of arrival, on our monotonic clock
    private record Arrival(long start, long sentNanos, long atNanos) {}

    /// A peer that counts as heard now.
    Peer(NodeId id, MembershipConfig config, long nowNanos) {
        this.id = id;
        this.config = config;
        detector = new PhiDetector(config, nowNanos);
        evidenceNanos = nowNanos;
        sinceNanos = nowNanos;
    }

    NodeId id() {
        return id;
    }

    Sight sight() {
        return sight;
    }

    long sinceNanos() {
        return sinceNanos;
    }

    Incarnation incarnation() {
        return incarnation;
    }

    @Nullable
    ProbeRound round() {
        return round;
    }

    Optional<ClockOffset> clockOffset() {
        return clockOffset;
    }

    long distanceNanos() {
        return distanceNanos;
    }

    RecentDelays roundTrips() {
        return roundTrips;
    }

    ClockHistory clockHistory() {
        return clockHistory;
    }

    /// The peer's wall clock; empty if its last heartbeat arrived before a moment of our monotonic clock.
    Optional<PeerClocks.Span> wallClockSince(long nanos) {
        return newest.filter(last -> last.atNanos() - nanos >= 0).flatMap(_ -> wallClock);
    }

    double phi(long nowNanos) {
        return detector.phi(nowNanos);
    }

    /// Notes that the peer's machine has said that a process is gone.
    ///
    /// @return false if it is not the process that is known
    boolean ended(long start, long nowNanos) {
        boolean isKnown = newest.filter(last -> last.start() == start).isPresent() && incarnation.start() <= start;
        if (isKnown && !hasEnded) {
            hasEnded = true;
            endedNanos = nowNanos;
        }
        return isKnown;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    /// True if others would have heard the peer by now, if its process were still there.
    boolean hasEndedLongAgo(long nowNanos) {
        return hasEnded && nowNanos - endedNanos >= 2 * config.heartbeatIntervalNanos();
    }

    /// True if the peer's own heartbeats have been missing for too long, or will not come.
    boolean isSilent(long nowNanos) {
        return hasEnded || detector.isSuspect(nowNanos, config.threshold());
    }

    /// True if every sign of life has been missing for too long.
    boolean isLost(long nowNanos) {
        return hasEnded || detector.isSilence(nowNanos - evidenceNanos, config.threshold());
    }

    /// How long ago this node last heard the peer itself, including own pauses; empty if it never did.
    Optional<Long> heardAgoNanos(long nowNanos) {
        return newest.map(last -> nowNanos - last.atNanos());
    }

    void see(Sight newSight, long nowNanos) {
        if (newSight == Sight.HEARD) round = null;
        if (newSight == sight) return;
        sight = newSight;
        sinceNanos = nowNanos;
    }

    void probe(ProbeRound newRound) {
        round = newRound;
    }

    /// Notes that another node has heard the peer at this time.
    void witnessed(long atNanos) {
        evidenceNanos = Math.max(evidenceNanos, atNanos);
        if (atNanos > endedNanos) hasEnded = false;
    }

    /// @return whether the incarnation is newer than the known one
    boolean learn(Incarnation heard) {
        if (!heard.isAfter(incarnation)) return false;
        incarnation = heard;
        return true;
    }

    /// Takes a heartbeat.
    ///
    /// @return false if a newer one has arrived before, or its process has ended
    boolean heard(long start, Stamps stamps, long nowNanos) {
        if (start < incarnation.start()) return false;
        if (newest.isPresent()) {
            Arrival last = newest.get();
            if (start == last.start() && stamps.sentNanos() <= last.sentNanos()) return false;
            // The rhythm of an earlier process says nothing about its successor.
            if (start != last.start()) detector = new PhiDetector(config, nowNanos);
        }
        newest = Optional.of(new Arrival(start, stamps.sentNanos(), nowNanos));
        wallClock = Optional.of(new PeerClocks.Span(stamps.wallMicros() - nowNanos / 1_000, PeerClocks.Span.UNBOUNDED));
        detector.heard(nowNanos);
        evidenceNanos = nowNanos;
        hasEnded = false;
        return true;
    }

    /// The reference to the peer's last heartbeat, for our next one.
    Optional<Echo> echo(long nowNanos) {
        return newest.map(last -> new Echo(last.start(), last.sentNanos(), nowNanos - last.atNanos()));
    }

    /// Measures the offset of the peer's clock, by a heartbeat that refers to one of ours.
    ///
    /// @param echo refers to a heartbeat sent by this very process
    void measure(Stamps stamps, Echo echo, long wallMicros, long nowNanos) {
        long roundTripNanos = nowNanos - echo.sentNanos() - echo.heldNanos();
        // Drifting clocks can make a very short round trip appear negative.
        long boundedNanos = Math.max(0, roundTripNanos);
        roundTrips.add(nowNanos, boundedNanos);
        if (echo.sentNanos() != echoedNanos)
            distanceNanos = Math.min(boundedNanos, distanceNanos + config.heartbeatIntervalNanos() / GROWTH_PARTS);
        echoedNanos = echo.sentNanos();
        var newer = ClockOffset.measured(stamps.wallMicros(), wallMicros, boundedNanos, echo.heldNanos(), nowNanos);
        clockOffset =
                Optional.of(clockOffset.map(known -> known.improvedBy(newer)).orElse(newer));
        clockHistory.add(newer);
        long lowMicros = stamps.wallMicros() - nowNanos / 1_000;
        wallClock = Optional.of(new PeerClocks.Span(lowMicros, lowMicros + boundedNanos / 1_000));
    }

    /// Discounts a time in which this process was stopped (M1).
    void excuse(long nanos) {
        detector.excuse(nanos);
        evidenceNanos += nanos;
        endedNanos += nanos;
        if (round != null) round.excuse(nanos);
    }
}
