package io.quorate.core.log;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;

/// A life of a follower's log. The leader's knowledge of the log ends with it.
///
/// A new life begins when the node drops the log, and when its process restarts, since a loss of power takes entries
/// that were only written.
///
/// @param start start number of the follower's process; 0 if it is unknown, because an older version does not report it
/// @param dropCount how often that process has dropped the log
public record LogLife(long start, long dropCount) implements Comparable<LogLife> {
    /// Life of a log whose follower does not report it.
    static final LogLife UNKNOWN = new LogLife(0, 0);

    boolean isKnown() {
        return start > 0;
    }

    @Override
    public int compareTo(LogLife other) {
        return start != other.start ? Long.compare(start, other.start) : Long.compare(dropCount, other.dropCount);
    }

    void encode(ByteSink sink) {
        sink.putVarint(start);
        sink.putVarint(dropCount);
    }

    /// Reads what [#encode] wrote at the end of a message; [#UNKNOWN] if nothing is left of the message.
    static LogLife decode(ByteSource source) {
        return source.remaining() == 0 ? UNKNOWN : new LogLife(source.getVarint(), source.getVarint());
    }

    @Override
    public String toString() {
        return start + "." + dropCount;
    }
}
