package io.quorate.core.txn;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;

/// Names one unbroken hold. No other hold of the partition ever has the same name.
///
/// @param number counts the grants of a reign, from 1
public record Grant(long epoch, long number) {
    /// Stands for a hold that is still to be taken.
    public static final Grant NONE = new Grant(0, 0);

    void encode(ByteSink sink) {
        sink.putVarint(epoch);
        sink.putVarint(number);
    }

    static Grant decode(ByteSource source) {
        return new Grant(source.getVarint(), source.getVarint());
    }
}
