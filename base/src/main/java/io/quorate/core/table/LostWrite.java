package io.quorate.core.table;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;

/// A write that a failover cut off although it was, or may have been, acknowledged.
///
/// @param partition number of the key's partition in the commit log
/// @param epoch epoch of the leader that made the write
/// @param offset offset in the partition's log
/// @param isAcknowledged true if the write is known to have been acknowledged; otherwise it may have been
/// @param timeMillis time of the write, milliseconds since 1970, by that leader's clock
/// @param effect effect on the key
/// @param value new value of the key; only for [Effect#SET]
public record LostWrite(
        int partition,
        long epoch,
        long offset,
        boolean isAcknowledged,
        long timeMillis,
        byte[] key,
        Effect effect,
        Optional<byte[]> value) {
    /// The effect of a write on its key.
    public enum Effect {
        /// Sets a value.
        SET,
        /// Changes a collection, or parts of a long string.
        CHANGED,
        /// Deletes the key.
        DELETED
    }

    /// By partition, log position and key: equal for the copies of one write on several replicas.
    public static final Comparator<LostWrite> BY_PLACE = Comparator.comparingInt(LostWrite::partition)
            .thenComparingLong(LostWrite::epoch)
            .thenComparingLong(LostWrite::offset)
            .thenComparing(LostWrite::key, Arrays::compareUnsigned);

    /// The oldest first.
    public static final Comparator<LostWrite> BY_TIME =
            Comparator.comparingLong(LostWrite::timeMillis).thenComparing(BY_PLACE);

    private static final int ACKNOWLEDGED = 1;
    private static final int HAS_VALUE = 2;

    /// Merges two copies of this write: it is acknowledged if either copy says so.
    public LostWrite and(LostWrite other) {
        return isAcknowledged ? this : other;
    }

    /// Appends the encoded write to a sink.
    public void encode(ByteSink sink) {
        sink.putByte((isAcknowledged ? ACKNOWLEDGED : 0) | (value.isPresent() ? HAS_VALUE : 0));
        sink.putVarint(partition);
        sink.putVarint(epoch);
        sink.putVarint(offset);
        sink.putVarint(timeMillis);
        sink.putSized(key);
        sink.putText(effect.name());
        value.ifPresent(sink::putSized);
    }

    /// Decodes what [#encode] wrote.
    public static LostWrite decode(ByteSource source) {
        int flags = source.getByte();
        return new LostWrite(
                (int) source.getVarint(),
                source.getVarint(),
                source.getVarint(),
                (flags & ACKNOWLEDGED) != 0,
                source.getVarint(),
                source.getSized(),
                source.getOneOf(Effect.values()),
                (flags & HAS_VALUE) != 0 ? Optional.of(source.getSized()) : Optional.empty());
    }
}
