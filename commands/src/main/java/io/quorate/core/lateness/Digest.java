package io.quorate.core.lateness;

import io.quorate.core.partition.KeyHash;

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
        long mixed = before * 0x9E3779B97F4A7C15L + number + 1;
        mixed = (mixed ^ mixed >>> 30) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
        return mixed ^ mixed >>> 31;
    }
}
