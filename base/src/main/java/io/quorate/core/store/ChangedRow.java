package io.quorate.core.store;

/// A change to one row, as parts of arrays that are not copied and not to be changed.
///
/// @param valueBytes [OrderedStore#ABSENT] (by identity) if the row is deleted
public record ChangedRow(
        byte[] keyBytes, int keyFrom, int keyLength, byte[] valueBytes, int valueFrom, int valueLength) {
    public static ChangedRow of(WriteSet.Change.OfRow change) {
        byte[] key = change.key().bytes();
        return new ChangedRow(key, 0, key.length, change.newValue(), 0, change.newValue().length);
    }

    public boolean isDeleted() {
        return OrderedStore.isAbsent(valueBytes);
    }
}
