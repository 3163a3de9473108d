package io.quorate.core.clocks;

import io.quorate.core.membership.PeerClocks;
import io.quorate.core.membership.PeerClocks.Span;
import io.quorate.core.rule.Rule;
import io.quorate.core.rule.Rules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// A node's time: its wall clock, unless that has jumped or is outvoted. Then the time runs on by the monotonic clock.
///
/// The time makes a step of more than the allowed skew only to where a majority of all nodes' clocks are. It does so at
/// once if another node is heard and no clock has stayed behind; else after [#HOLD]. A starting node has no time to run
/// on from, so it takes the latest time that a majority has reached.
///
/// All offsets are a wall time minus this node's monotonic clock, in microseconds.
public final class SteadyClock {
    /// Time for which a jump must last if some clock disputes it, or no other node can confirm it.
    public static final Duration HOLD = Duration.ofSeconds(10);

    /// Time between two calls of [#look].
    public static final long LOOK_NANOS = 100_000_000;

    /// A step that waits for the end of [#HOLD].
    private record Step(long offset, long sinceNanos) {}

    /// The machine's wall clock.
    @FunctionalInterface
    public interface Wall {
        /// Microseconds since 1970.
        long micros();

        /// Milliseconds since 1970, which may be cheaper to read.
        default long millis() {
            return micros() / 1_000;
        }
    }

    private final Wall wallClock;
    private final LongSupplier monotonicNanos;
    private final long allowed;
    private final Rules rules;

    private long offset;
    /// True once another node's clock was heard, or the node is known to be alone.
    private boolean isChecked;
    /// True once a majority has agreed with the time.
    private boolean isConfirmed;

    private @Nullable Step waiting;

    /// The wall time that was last found near the time, milliseconds; -1 if [#look] has run since.
    private long followedMillis = -1;

    /// The monotonic time before which the wall clock stays within that millisecond, unless it jumps.
    private long followedUntilNanos;

    /// @param skewMax how far two clocks may differ; smaller steps are followed at once
    public SteadyClock(Wall wallClock, LongSupplier monotonicNanos, Duration skewMax, Rules rules) {
        this.wallClock = wallClock;
        this.monotonicNanos = monotonicNanos;
        this.rules = rules;
        allowed = skewMax.toNanos() / 1_000;
        offset = ownOffset();
        isChecked = !rules.hold(Rule.START_CLOCK_IS_CHECKED);
    }

    /// The time, milliseconds since 1970.
    public long millis() {
        // One comparison a millisecond: reading both clocks for each request takes 3 % of a pipelined GET.
        if (wallClock.millis() == followedMillis) return followedMillis;
        return follow(monotonicNanos.getAsLong());
    }

    /// As [#millis()], given the monotonic time. It reads the wall clock once a millisecond.
    public long millis(long nowNanos) {
        return followedMillis >= 0 && nowNanos - followedUntilNanos < 0 ? followedMillis : follow(nowNanos);
    }

    private long follow(long nowNanos) {
        long wall = wallClock.micros();
        long steady = nowNanos / 1_000 + offset;
        if (!isNear(wall, steady) && rules.hold(Rule.JUMP_NEEDS_MAJORITY)) return steady / 1_000;
        followedMillis = wall / 1_000;
        followedUntilNanos = nowNanos + (999 - wall % 1_000) * 1_000;
        return followedMillis;
    }

    /// False from the start until another node's clock is heard: nothing that lasts may be derived from the time.
    public boolean isChecked() {
        return isChecked;
    }

    /// How far the wall clock is ahead of the time, milliseconds, negative if behind; empty while it is followed.
    public OptionalLong ignoredMillis() {
        long own = ownOffset();
        boolean isIgnored = isConfirmed && !isNear(own, offset);
        return isIgnored ? OptionalLong.of((own - offset) / 1_000) : OptionalLong.empty();
    }

    /// True if a majority has agreed with the time, and no step waits.
    public boolean isSettled() {
        return isConfirmed && waiting == null;
    }

    /// Compares the time with all clocks.
    public void look(PeerClocks peers) {
        if (peers.nodeCount() == 0) return;
        followedMillis = -1;
        long own = ownOffset();
        var votes = new Votes(own, peers);
        if (!isConfirmed && (peers.nodeCount() == 1 || !peers.heard().isEmpty())) begin(own, votes);
        else moveTo(target(own, votes), votes);
    }

    private void begin(long own, Votes votes) {
        isChecked = true;
        boolean isOwn = votes.agreeOn(own) || isNear(own, votes.reached());
        offset = isOwn ? own : votes.reached();
        // Late heartbeats make clocks seem behind, so only a certain vote confirms a time other than the node's own.
        isConfirmed = votes.agreeOn(offset) && (isOwn || votes.exclude(own));
    }

    /// The offset that the time should have.
    private long target(long own, Votes votes) {
        if (votes.agreeOn(own) || isNear(own, offset) && !votes.exclude(own)) return own;
        if (!votes.exclude(offset)) return offset;
        long nearest = offset < votes.reached() ? votes.reached() : votes.notPassed();
        return votes.agreeOn(nearest) ? nearest : offset;
    }

    private void moveTo(long target, Votes votes) {
        if (!isNear(target, offset) && !isDue(target, votes)) return;
        offset = target;
        waiting = null;
    }

    /// True if a step may be made now. Otherwise it waits.
    private boolean isDue(long target, Votes votes) {
        if (!rules.hold(Rule.AGREED_JUMP_IS_FOLLOWED)) return false;
        if (votes.haveAllLeft(offset, target) || !rules.hold(Rule.DISPUTED_JUMP_WAITS)) return true;
        long now = monotonicNanos.getAsLong();
        if (waiting == null || !isNear(waiting.offset(), target)) waiting = new Step(target, now);
        return now - waiting.sinceNanos() >= HOLD.toNanos();
    }

    private long ownOffset() {
        return wallClock.micros() - monotonicNanos.getAsLong() / 1_000;
    }

    private boolean isNear(long micros, long otherMicros) {
        return Math.abs(micros - otherMicros) <= allowed;
    }

    /// The clocks that this node hears, with its own.
    private final class Votes {
        private final List<Span> clocks;
        private final int majority;

        Votes(long own, PeerClocks peers) {
            clocks = new ArrayList<>(peers.heard());
            clocks.add(new Span(own, own));
            majority = peers.nodeCount() / 2 + 1;
        }

        /// True if the clocks of a majority may be near an offset.
        boolean agreeOn(long wanted) {
            int count = 0;
            for (Span clock : clocks) if (clock.agreesWith(wanted, allowed)) count++;
            return count >= majority;
        }

        /// True if the clocks of a majority are certainly too far from an offset, all in one direction.
        boolean exclude(long wanted) {
            return clocks.size() >= majority && (wanted + allowed < reached() || wanted - allowed > notPassed());
        }

        /// The highest offset that a majority has certainly reached; with fewer clocks, that all have.
        long reached() {
            long[] lows = clocks.stream().mapToLong(Span::lowMicros).sorted().toArray();
            return lows[Math.max(0, lows.length - majority)];
        }

        /// The lowest offset that a majority has certainly not passed. Only with the clocks of a majority.
        long notPassed() {
            return clocks.stream().mapToLong(Span::highMicros).sorted().toArray()[majority - 1];
        }

        /// True if there are several clocks, and none speaks for the former offset against the new one.
        boolean haveAllLeft(long former, long target) {
            return clocks.size() > 1
                    && clocks.stream()
                            .noneMatch(
                                    clock -> clock.agreesWith(former, allowed) && !clock.agreesWith(target, allowed));
        }
    }
}
