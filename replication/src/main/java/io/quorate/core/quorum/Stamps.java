package io.quorate.core.quorum;

import io.quorate.core.identity.ProcessId;
import io.quorate.core.merge.Stamp;
import io.quorate.core.time.HybridClock;
import io.quorate.core.time.HybridTime;
import java.util.function.LongSupplier;

/// Issues the stamps of a copy, none of them twice.
///
/// The clock follows the stamps of others, but not those that are further ahead than clocks may differ: one wrong clock
/// must not take all others with it. A write above such a stamp gets a lifted one, which leaves the clock alone. Lifted
/// stamps have odd times and the others even ones, so that the clock never reaches a lifted stamp again.
public final class Stamps {
    /// Bits of a writer that hold the start number of its process.
    private static final int START_BITS = 40;

    private final ProcessId self;
    private final LongSupplier wallMillis;
    private final long skewMillisMax;
    private final HybridClock clock = new HybridClock();
    /// The highest lifted time.
    private long lifted;

    /// @param self a writer of this copy's own, see [#writer]
    /// @param wallMillis milliseconds since 1970
    /// @param skewMillisMax how far a clock may be ahead before this one stops following it
    public Stamps(ProcessId self, LongSupplier wallMillis, long skewMillisMax) {
        this.self = self;
        this.wallMillis = wallMillis;
        this.skewMillisMax = skewMillisMax;
    }

    /// The writer of a copy. A writer's copy must hold all that it has written, because a cell notes only its last
    /// stamp of each. So an empty copy gets a new writer, and each start of the node does, too: it may have lost
    /// its last writes.
    ///
    /// @param copyNumber number of copies of the partition that the process has had before
    public static ProcessId writer(ProcessId process, int copyNumber) {
        return new ProcessId(process.node(), process.start() + ((long) copyNumber << START_BITS));
    }

    /// The number that was given to [#writer].
    long copyNumber() {
        return self.start() >>> START_BITS;
    }

    /// A stamp above all that this process has issued and followed.
    public Stamp next() {
        long time = clock.next(wallMillis.getAsLong());
        if ((time & 1) != 0) time = clock.next(wallMillis.getAsLong());
        return new Stamp(time, self);
    }

    /// A stamp above a time, however far ahead that is.
    public Stamp above(long time) {
        Stamp next = next();
        if (next.time() > time) return next;
        if (follow(time)) return next();
        lifted = Math.max(Math.max(lifted, clock.latest()), time) + 1 | 1;
        return new Stamp(lifted, self);
    }

    /// Lets all later stamps be above a time, unless it is too far ahead.
    ///
    /// @return false if it is
    boolean follow(long time) {
        long limit = HybridTime.inEra(HybridTime.era(clock.latest()), wallMillis.getAsLong() + skewMillisMax);
        boolean isCredible = HybridTime.eraMillis(time) <= HybridTime.eraMillis(limit);
        if (isCredible) clock.witness(time);
        return isCredible;
    }

    /// Lets all later stamps be above a time that this node has promised before.
    void keepAbove(long floor) {
        clock.witness(floor);
    }

    /// The time now, without a new stamp.
    long now() {
        return clock.now(wallMillis.getAsLong());
    }

    /// The highest time issued or followed, without lifted ones.
    long latest() {
        return clock.latest();
    }
}
