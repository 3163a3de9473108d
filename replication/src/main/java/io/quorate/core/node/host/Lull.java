package io.quorate.core.node.host;

/// A time in which periodic work is left out, because it found nothing to do and its inputs have not changed.
public final class Lull {
    private final long nanosMax;
    private boolean hasBegun;
    private long beganNanos;

    /// @param nanosMax longest lull: work that only time makes due is late by at most this
    public Lull(long nanosMax) {
        this.nanosMax = nanosMax;
    }

    /// The work has found nothing to do.
    public void begin(long nowNanos) {
        hasBegun = true;
        beganNanos = nowNanos;
    }

    /// An input of the work has changed.
    public void end() {
        hasBegun = false;
    }

    /// True if the work may be left out.
    public boolean lasts(long nowNanos) {
        return hasBegun && nowNanos - beganNanos < nanosMax;
    }
}
