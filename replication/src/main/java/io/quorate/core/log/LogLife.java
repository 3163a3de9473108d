package io.quorate.core.log;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;

/// A life of a follower's log. The leader's knowledge of the log ends with it.
///
/// A new life begins when the node drops the log, and when its process restarts, since a loss of power takes entries
/// that were only written.
///
/// @param start start number of the follower's process
/// @param dropCount how often that process has dropped the log
public record LogLife(long start, long dropCount) implements Comparable<LogLife> {
    /// Precedes every life: start numbers begin at 1.
    static final LogLife NONE = new LogLife(0, 0);

    @Override
    public int compareTo(LogLife other) {
        return start != other.start ? Long.compare(start, other.start) : Long.compare(dropCount, other.dropCount);
    }

    void encode(ByteSink sink) {
        sink.putVarint(start);
        sink.putVarint(dropCount);
    }

    static LogLife decode(ByteSource source) {
        return new LogLife(source.getVarint(), source.getVarint());
    }

    @Override
    public String toString() {
        return start + "." + dropCount;
    }
}
