package io.quorate.client;

import java.time.Instant;

/// The time of a transaction in a change feed. Stamps grow, also when a cluster's time is rewound.
///
/// @param value milliseconds since 1970 above a counter of 16 bits, and below the number of rewinds
public record Stamp(long value) implements Comparable<Stamp> {
    private static final int COUNTER_BITS = 16;
    private static final long MILLIS_MASK = (1L << 43) - 1;

    static Stamp of(Reply reply) {
        String[] parts = reply.text().split("-", 2);
        return new Stamp(Long.parseLong(parts[0]) << COUNTER_BITS | Long.parseLong(parts[1]));
    }

    public Instant time() {
        return Instant.ofEpochMilli(value >>> COUNTER_BITS & MILLIS_MASK);
    }

    @Override
    public int compareTo(Stamp other) {
        return Long.compare(value, other.value);
    }

    /// The form in which `CHANGES` has it.
    @Override
    public String toString() {
        return (value >>> COUNTER_BITS) + "-" + (value & (1 << COUNTER_BITS) - 1);
    }
}
