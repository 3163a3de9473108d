package io.quorate.core.rpc;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;

/// The name of a request among those of one service of a node. The answer repeats it.
///
/// @param start start number of the asking process
/// @param number counts the requests of that process, from 1
public record RequestId(long start, long number) {
    /// True if the node has made this request later than the other one.
    public boolean isAfter(RequestId other) {
        return start != other.start ? start > other.start : number > other.number;
    }

    /// Appends both numbers as varints.
    public void encode(ByteSink sink) {
        sink.putVarint(start);
        sink.putVarint(number);
    }

    public static RequestId decode(ByteSource source) {
        return new RequestId(source.getVarint(), source.getVarint());
    }
}
