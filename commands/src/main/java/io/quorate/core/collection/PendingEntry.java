package io.quorate.core.collection;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;

/// An entry that a consumer has received and not yet acknowledged.
///
/// @param consumer name of the consumer
/// @param deliveredMillis time of the last delivery, milliseconds since 1970
/// @param deliveryCount number of deliveries
public record PendingEntry(StreamId id, byte[] consumer, long deliveredMillis, long deliveryCount) {
    /// The same entry, delivered once more to the same consumer.
    public PendingEntry again(long nowMillis) {
        return new PendingEntry(id, consumer, nowMillis, deliveryCount + 1);
    }

    /// The value of the entry's row among those that are pending.
    byte[] encoded() {
        var sink = new ByteSink(consumer.length + 12);
        sink.putSized(consumer);
        sink.putSignedVarint(deliveredMillis);
        sink.putVarint(deliveryCount);
        return sink.toByteArray();
    }

    static PendingEntry of(StreamId id, byte[] encoded) {
        var source = new ByteSource(encoded);
        return new PendingEntry(id, source.getSized(), source.getSignedVarint(), source.getVarint());
    }
}
