package io.quorate.core.table;

import io.quorate.core.partition.KeySpan;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;

/// A prefix whose figures the controller asks all shards for, because it is gathered or might be.
public record WatchedPrefix(int placement, String prefix, Objection objection) {
    /// The reason why the cluster does not gather a prefix by itself. The names are part of the encoding.
    public enum Objection {
        NONE,
        /// The keys have no common beginning.
        EMPTY,
        /// The keys are too large for one partition.
        LARGE,
        /// Few of their requests are joint.
        RARE,
        /// The placement has as many prefixes as it can.
        FULL
    }

    public void encode(ByteSink sink) {
        sink.putInt(placement);
        sink.putSized(KeySpan.bytes(prefix));
        sink.putText(objection.name());
    }

    public static WatchedPrefix decode(ByteSource source) {
        return new WatchedPrefix(
                source.getInt(), KeySpan.bound(source.getSized()), source.getOneOf(Objection.values()));
    }
}
