package io.quorate.core.store;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
/// A row's value, and the record that wrote it.

final class Version {
    /// A row that no known record has written and that is not on disk.
    static Version neverWritten(RowKey key) {
        return new Version(key, OrderedStore.ABSENT, 0);
    }

    final RowKey key;
    /// Sequence number of the record that wrote the value; 0 if it was read from the store, where everything is
    /// durable.
    final long lsn;

    /// Null until the value is copied out of [#records].
    private byte @Nullable [] value;
    private final @Nullable Records records;
    private final int place;

    /// @param value [OrderedStore#ABSENT] for a deleted row
    Version(RowKey key, byte[] value, long lsn) {
        this.key = key;
        this.value = value;
        this.lsn = lsn;
        records = null;
        place = 0;
    }

    /// The version that an encoded change writes. Its value is copied only if it is read: a range read passes many
    /// versions that newer ones hide.
    Version(RowKey key, Records records, int place, long lsn) {
        this.key = key;
        this.lsn = lsn;
        this.records = records;
        this.place = place;
        value = records.isDeletion(place) ? OrderedStore.ABSENT : null;
    }

    /// The value, or [OrderedStore#ABSENT] (by identity).
    byte[] value() {
        if (value == null) value = Objects.requireNonNull(records).newValue(place);
        return value;
    }

    boolean isAbsent() {
        return value != null && OrderedStore.isAbsent(value);
    }
}
