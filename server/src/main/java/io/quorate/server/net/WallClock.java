package io.quorate.server.net;

import io.quorate.core.clocks.SteadyClock;
import io.quorate.core.rule.Rules;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoField;

/// The wall clock of a node, which a test cluster can set wrong. Any thread may call.
public final class WallClock implements SteadyClock.Wall {
    private volatile long aheadMillis;

    @Override
    public long millis() {
        return System.currentTimeMillis() + aheadMillis;
    }

    @Override
    public long micros() {
        Instant now = Instant.now();
        return now.getEpochSecond() * 1_000_000 + now.getLong(ChronoField.MICRO_OF_SECOND) + aheadMillis * 1_000;
    }

    /// Sets how far the clock is ahead, negative if it is behind.
    public void ahead(long millis) {
        aheadMillis = millis;
    }

    /// The node's time by this clock, for one thread.
    public SteadyClock steady(Duration skewMax) {
        return new SteadyClock(this, System::nanoTime, skewMax, Rules.ALL);
    }
}
