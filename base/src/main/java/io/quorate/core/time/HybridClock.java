package io.quorate.core.time;

/// Issues hybrid times that only grow, whatever the wall clock does.
///
/// @see <a href="https://cse.buffalo.edu/tech-reports/2014-04.pdf">Kulkarni et al. 2014, section 3</a>
public final class HybridClock {
    /// Highest time issued or witnessed.
    private long latest = HybridTime.ZERO;

    /// The time of a new event: above every time issued or witnessed before, and not below the wall clock.
    ///
    /// @param wallMillis the wall clock's reading, milliseconds since 1970
    public long next(long wallMillis) {
        latest = Math.max(peek(wallMillis), latest + 1);
        return latest;
    }

    /// The current time, without an event: not below any time issued or witnessed before.
    ///
    /// @param wallMillis the wall clock's reading, milliseconds since 1970
    public long now(long wallMillis) {
        latest = peek(wallMillis);
        return latest;
    }

    /// As [#now], but later times may be lower: the reading of the wall clock is not kept.
    public long peek(long wallMillis) {
        return Math.max(HybridTime.inEra(HybridTime.era(latest), wallMillis), latest);
    }

    /// Takes note of a time from elsewhere, such as a log or a message: all later events are after it.
    public void witness(long time) {
        latest = Math.max(latest, time);
    }

    /// The highest time issued or witnessed.
    public long latest() {
        return latest;
    }
}
