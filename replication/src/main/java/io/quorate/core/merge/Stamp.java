package io.quorate.core.merge;

import io.quorate.core.identity.NodeId;
import io.quorate.core.identity.ProcessId;
import io.quorate.core.time.HybridTime;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;

/// The time and the writer of one write. No two writes have the same stamp.
///
/// Ordered by time, then by writer.
///
/// @param time a [HybridTime], above 0
/// @param writer the process that issued the stamp
public record Stamp(long time, ProcessId writer) implements Comparable<Stamp> {
    /// Least size of an encoded stamp.
    static final int BYTES_MIN = Long.BYTES + NodeId.BYTES + 1;

    public Stamp {
        if (time <= 0) throw new IllegalArgumentException("time " + time + " of a stamp by " + writer);
    }

    /// Appends the encoded stamp to a sink.
    public void encode(ByteSink sink) {
        sink.putLong(time);
        writer.encode(sink);
    }

    /// Reads what [#encode] wrote.
    ///
    /// @throws MalformedException if the bytes are not a stamp
    public static Stamp decode(ByteSource source) {
        return new Stamp(decodeTime(source), ProcessId.decode(source));
    }

    /// Reads the time of a stamp.
    static long decodeTime(ByteSource source) {
        long time = source.getLong();
        if (time <= 0) throw new MalformedException("time " + time + " of a stamp");
        return time;
    }

    @Override
    public int compareTo(Stamp other) {
        return time != other.time ? Long.compare(time, other.time) : order(writer, other.writer);
    }

    /// Orders writers by node, then by start.
    static int order(ProcessId writer, ProcessId other) {
        int nodes = writer.node().compareTo(other.node());
        return nodes != 0 ? nodes : Long.compare(writer.start(), other.start());
    }

    /// The time as `<milliseconds>-<counter>`.
    @Override
    public String toString() {
        return HybridTime.toString(time);
    }
}
