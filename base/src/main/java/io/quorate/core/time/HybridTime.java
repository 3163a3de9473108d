package io.quorate.core.time;

/// A hybrid logical time packed into a `long`:
///
///     | 0 u1 | era u4 | milliseconds since 1970 u43 | counter u16 |
///
/// The **era** counts how often an operator has rewound the time. So times still only grow when the milliseconds go
/// back.
/// Era and milliseconds together are **era milliseconds**: in era 0 they are plain milliseconds since 1970.
///
/// Packed times compare as signed numbers. Printed as `<milliseconds>-<counter>`, the form of a Redis stream id.
public final class HybridTime {
    /// The time before all others.
    public static final long ZERO = 0;

    /// The last era.
    public static final int ERA_MAX = 15;

    private static final int COUNTER_BITS = 16;
    private static final int MILLIS_BITS = 43;
    private static final long MILLIS_MASK = (1L << MILLIS_BITS) - 1;

    /// The latest reading of a clock that counts, in the year 2248. Leaves the counter room within the era.
    private static final long READING_MILLIS_MAX = MILLIS_MASK - Integer.MAX_VALUE;

    private HybridTime() {}

    /// @param millis era milliseconds, 0 to 2^47 - 1
    /// @param counter 0 to 65,535
    public static long of(long millis, int counter) {
        return millis << COUNTER_BITS | counter;
    }

    /// @return milliseconds since 1970
    public static long millis(long time) {
        return eraMillis(time) & MILLIS_MASK;
    }

    /// The first time of a clock's reading in an era.
    ///
    /// @param millis milliseconds since 1970
    public static long inEra(int era, long millis) {
        return of((long) era << MILLIS_BITS | Math.clamp(millis, 0, READING_MILLIS_MAX), 0);
    }

    /// @return 0 to [#ERA_MAX]
    public static int era(long time) {
        return (int) (eraMillis(time) >>> MILLIS_BITS);
    }

    /// The time without its counter: a number that grows by one each millisecond, and also when time is rewound.
    public static long eraMillis(long time) {
        return time >>> COUNTER_BITS;
    }

    /// @return 0 to 65,535
    public static int counter(long time) {
        return (int) (time & ((1 << COUNTER_BITS) - 1));
    }

    /// The time in its printed form.
    public static String toString(long time) {
        return millis(time) + "-" + counter(time);
    }
}
