package io.quorate.core.store;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;

/// The idle time or the frequency that `RESTORE` gives a key.
///
/// @param key as [KeyUses] knows it
/// @param place the key's head row, without the name
/// @param amount the idle time in seconds, or the number of uses
public record GivenUse(int key, RowKey place, boolean isFrequency, int amount) {
    /// @param amount at least 0; an idle time counts up to 68 years
    public static GivenUse of(Key key, boolean isFrequency, long amount) {
        RowKey place = Key.headsFrom(key.database(), Key.placeOf(key.head()));
        return new GivenUse(key.head().hashCode(), place, isFrequency, Math.clamp(amount, 0, Integer.MAX_VALUE));
    }

    public int idleSeconds() {
        return isFrequency ? 0 : amount;
    }

    public void encode(ByteSink sink) {
        sink.putInt(key);
        sink.putBytes(place.bytes());
        sink.putByte(isFrequency ? 1 : 0);
        sink.putInt(amount);
    }

    public static GivenUse decode(ByteSource source) {
        return new GivenUse(
                source.getInt(), new RowKey(source.getBytes(Key.HEAD_PREFIX)), source.getByte() != 0, source.getInt());
    }
}
