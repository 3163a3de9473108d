package io.quorate.core.shard.stamp;

import io.quorate.core.bulk.KnownTables;
import io.quorate.core.command.Refusal;
import io.quorate.core.membership.PeerClocks;
import io.quorate.core.rule.Rule;
import io.quorate.core.shard.env.ShardEnv;
import io.quorate.core.shard.partition.Target;
import io.quorate.core.shard.request.Connection;
import io.quorate.core.shard.request.PendingReply;
import io.quorate.core.shard.request.Request;
import io.quorate.core.shard.request.ShardContext;
import io.quorate.core.table.ClockBound;
import io.quorate.core.time.HybridTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Holds replies back until every clock has passed their stamp, so that each later write gets a higher one.
///
/// A clock within *e* of true time that shows stamp + 2*e* proves that no other such clock shows less than the stamp.
///
/// @see <a href="https://research.google/pubs/pub39966/">Corbett et al. 2012, section 4.1.2</a>
public final class CommitWait {
    private static final long MICROS_PER_MILLI = 1_000;
    private static final long NANOS_PER_MILLI = 1_000_000;

    /// Delay before the clock is read again. It is short, because the clock may be set meanwhile.
    private static final long LOOK_MILLIS_MAX = 50;

    private static final String TIME_IS_OFF =
            "TRYAGAIN the leader has not yet set its time by the clocks, as after a start: nothing was written";

    private final ShardContext shard;
    private final ShardEnv env;

    /// The tables that have the option.
    private final Map<String, ClockBound> bounds = new TreeMap<>();
    private long version = -1;
    private Supplier<List<PeerClocks.Span>> clocks = List::of;

    public CommitWait(ShardContext shard) {
        this.shard = shard;
        env = shard.env();
    }

    /// Sets the source of the measured wall clocks of a cluster, with that of this node.
    public void measureWith(Supplier<List<PeerClocks.Span>> measured) {
        clocks = measured;
    }

    /// The greatest bound of a request's tables.
    private ClockBound boundOf(Target target) {
        if (target.tables().isEmpty()) return ClockBound.OFF;
        if (version != shard.partitions().version()) readTables();
        ClockBound greatest = ClockBound.OFF;
        if (bounds.isEmpty()) return greatest;
        for (String table : target.tables().split(",", -1)) {
            ClockBound its = bounds.getOrDefault(table, ClockBound.OFF);
            if (its.micros() > greatest.micros()) greatest = its;
        }
        return greatest;
    }

    private void readTables() {
        List<KnownTables.Entry> tables;
        try {
            tables = shard.partitions().knownTables().tables();
        } catch (Refusal _) {
            return; // not known yet
        }
        version = shard.partitions().version();
        bounds.clear();
        for (KnownTables.Entry entry : tables)
            if (!entry.table().commitWait().isOff())
                bounds.put(entry.table().name(), entry.table().commitWait());
    }

    // ---- Clocks that contradict the bound ----

    /// The error for a write whose stamp could be out of order; null if it may be made.
    public @Nullable String refusal(Target target, long stamp) {
        ClockBound bound = boundOf(target);
        if (bound.isOff() || !shard.rules().hold(Rule.CONTRADICTED_BOUND_REFUSES)) return null;
        long apartMicros = leastDifferenceMicros(stamp);
        if (apartMicros <= bound.twice().micros()) return null;
        if (agree(bound, stamp)) return TIME_IS_OFF;
        return "MISCONF clocks are at least " + Math.ceilDiv(apartMicros, MICROS_PER_MILLI)
                + " ms apart, which contradicts commit-wait=" + bound.word()
                + ": nothing was written (see CLOCKS, and set the clocks right; or TABLE ALTER commit-wait)";
    }

    /// As above, for the write of one key.
    public @Nullable String refusal(byte[] key, long stamp) {
        if (version != shard.partitions().version()) readTables();
        return bounds.isEmpty() ? null : refusal(shard.partitions().targetOf(key), stamp);
    }

    /// The difference that the measurements prove between this node's time and any clock, or a stamp.
    private long leastDifferenceMicros(long stamp) {
        long wallMillis = env.wallMillis();
        long low = wallMillis * MICROS_PER_MILLI - env.monotonicNanos() / 1_000;
        long high = low + MICROS_PER_MILLI;
        long difference = (HybridTime.millis(stamp) - wallMillis - 1) * MICROS_PER_MILLI;
        for (PeerClocks.Span clock : clocks.get()) {
            difference = Math.max(difference, clock.lowMicros() - high);
            if (clock.highMicros() != PeerClocks.Span.UNBOUNDED)
                difference = Math.max(difference, low - clock.highMicros());
        }
        return difference;
    }

    /// True if the measured clocks and a stamp may all be within the bound, whatever this node's time is.
    private boolean agree(ClockBound bound, long stamp) {
        long latest = (HybridTime.millis(stamp) - 1) * MICROS_PER_MILLI - env.monotonicNanos() / 1_000;
        long earliest = PeerClocks.Span.UNBOUNDED;
        for (PeerClocks.Span clock : clocks.get()) {
            latest = Math.max(latest, clock.lowMicros());
            earliest = Math.min(earliest, clock.highMicros());
        }
        return earliest != PeerClocks.Span.UNBOUNDED
                && latest - earliest <= bound.twice().micros();
    }

    // ---- The wait ----

    /// Has the reply that a request gets next wait for the request's stamp, beside all else that it waits for.
    public void delayReply(Request request) {
        ClockBound bound = boundOf(request.target());
        if (!waits(bound, request.stamp())) return;
        Connection connection = request.connection();
        PendingReply pause = PendingReply.timedPause();
        shard.gate().answer(connection, pause);
        await(bound, request.stamp(), () -> {
            pause.release();
            if (!connection.isClosed()) shard.gate().deliver(connection);
        });
    }

    /// Runs a task once all clocks have passed a stamp; inside the call if they have, or if the tables do not ask.
    public void whenPassed(Target target, long stamp, Runnable then) {
        ClockBound bound = boundOf(target);
        if (waits(bound, stamp)) await(bound, stamp, then);
        else then.run();
    }

    private boolean waits(ClockBound bound, long stamp) {
        return !bound.isOff() && shard.rules().hold(Rule.REPLY_AWAITS_STAMP) && leftMillis(bound, stamp) > 0;
    }

    private long leftMillis(ClockBound bound, long stamp) {
        return HybridTime.millis(stamp) + 1 + Math.ceilDiv(bound.twice().micros(), MICROS_PER_MILLI) - env.wallMillis();
    }

    /// A stamp that is further ahead than two bounds contradicts them, and no wait is right for it. So a wait ends
    /// after that lead and the bounds, and reads go on while writes are refused.
    private void await(ClockBound bound, long stamp, Runnable then) {
        long longestNanos = 2 * bound.twice().micros() * 1_000 + 4 * NANOS_PER_MILLI;
        look(bound, stamp, env.monotonicNanos() + longestNanos, then);
    }

    private void look(ClockBound bound, long stamp, long untilNanos, Runnable then) {
        long nanos = Math.min(
                Math.min(leftMillis(bound, stamp), LOOK_MILLIS_MAX) * NANOS_PER_MILLI,
                untilNanos - env.monotonicNanos());
        if (nanos <= 0) then.run();
        else env.schedule(nanos, () -> look(bound, stamp, untilNanos, then));
    }
}
