package io.quorate.core.lateness;

import io.quorate.core.partition.KeyHash;
import io.quorate.core.wire.Digests;

/// The digest of a row: 64 bits from its key, its arrival and its content. Jobs keep digests, so the rule is fixed.
public final class Digest {
    private Digest() {}

    /// The digest of some bytes.
    public static long of(byte[] bytes) {
        return KeyHash.of(bytes);
    }

    /// The digest of earlier parts and some bytes behind them.
    public static long of(long before, byte[] bytes) {
        return of(before, of(bytes));
    }

    /// The digest of earlier parts and a number behind them, mixed as in SplitMix64 (Steele, Lea and Flood 2014).
    public static long of(long before, long number) {
        return Digests.mixed(before * 0x9E3779B97F4A7C15L + number + 1);
    }
}
