package io.quorate.core.collection;

import io.quorate.core.wire.ByteSink;
import io.quorate.core.wire.ByteSource;

/// A consumer of a [ConsumerGroup].
public final class Consumer {
    /// Time of activity of a consumer that has never received an entry.
    public static final long NEVER = -1;

    private final byte[] name;
    private long seenMillis;
    private long activeMillis = NEVER;
    private long pendingCount;
    private boolean isChanged;

    Consumer(byte[] name) {
        this.name = name;
        isChanged = true;
    }

    Consumer(byte[] name, byte[] encoded) {
        this.name = name;
        var source = new ByteSource(encoded);
        seenMillis = source.getSignedVarint();
        activeMillis = source.getSignedVarint();
        pendingCount = source.getVarint();
    }

    public byte[] name() {
        return name;
    }

    /// Time of its last request, milliseconds since 1970.
    public long seenMillis() {
        return seenMillis;
    }

    /// Time of its last request that returned entries, milliseconds since 1970, or [#NEVER].
    public long activeMillis() {
        return activeMillis;
    }

    /// Number of its entries that are not acknowledged.
    public long pendingCount() {
        return pendingCount;
    }

    public void see(long millis) {
        isChanged |= seenMillis != millis;
        seenMillis = millis;
    }

    public void activate(long millis) {
        isChanged |= activeMillis != millis;
        activeMillis = millis;
    }

    void changePending(long change) {
        isChanged |= change != 0;
        pendingCount += change;
    }

    /// True once after each change.
    boolean takeChange() {
        boolean was = isChanged;
        isChanged = false;
        return was;
    }

    byte[] encoded() {
        var sink = new ByteSink(16);
        sink.putSignedVarint(seenMillis);
        sink.putSignedVarint(activeMillis);
        sink.putVarint(pendingCount);
        return sink.toByteArray();
    }
}
