package io.quorate.core.shard.multi;

import io.quorate.core.store.Key;
import io.quorate.core.store.RowKey;
import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;
import io.quorate.core.wire.MalformedException;
import java.util.ArrayList;
import java.util.List;

/// An unbroken watch of one key, on its way to the key's next leader.
///
/// @param token names the `WATCH` that has begun it
/// @param existed whether the key existed when the watch began
public record CarriedWatch(RowKey head, long token, boolean existed) {
    /// The memory of a watch beside its key, roughly.
    private static final int OVERHEAD_BYTES = 512;

    long memoryBytes() {
        return (long) OVERHEAD_BYTES + head.bytes().length;
    }

    public static void encode(List<CarriedWatch> watches, ByteSink sink) {
        sink.putVarint(watches.size());
        for (CarriedWatch watch : watches) {
            sink.putSized(watch.head.bytes());
            sink.putLong(watch.token);
            sink.putByte(watch.existed ? 1 : 0);
        }
    }

    /// @throws MalformedException if the bytes are no list of watches
    public static List<CarriedWatch> decode(ByteSource source) {
        List<CarriedWatch> watches = new ArrayList<>();
        for (int left = source.getCount(Key.HEAD_PREFIX + Long.BYTES); left > 0; left--) {
            byte[] head = source.getSized();
            if (head.length < Key.HEAD_PREFIX) throw new MalformedException("a head of " + head.length + " bytes");
            watches.add(new CarriedWatch(new RowKey(head), source.getLong(), source.getByte() != 0));
        }
        return watches;
    }
}
