package io.quorate.core.shard.hold;

/// The modes of multiple-granularity locking (Gray et al. 1976). The intention modes are for the whole partition.
enum LockMode {
    /// Some rows are held for reading.
    INTENDS_SHARED,
    /// Some rows are held for writing.
    INTENDS_EXCLUSIVE,
    SHARED,
    EXCLUSIVE;

    static final int COUNT = 4;

    /// True if this mode may be granted beside others.
    ///
    /// @param counts the number of grants of each mode
    boolean fits(int[] counts) {
        if (EXCLUSIVE.isIn(counts)) return false;
        return switch (this) {
            case INTENDS_SHARED -> true;
            case INTENDS_EXCLUSIVE -> !SHARED.isIn(counts);
            case SHARED -> !INTENDS_EXCLUSIVE.isIn(counts);
            case EXCLUSIVE -> !SHARED.isIn(counts) && !INTENDS_SHARED.isIn(counts) && !INTENDS_EXCLUSIVE.isIn(counts);
        };
    }

    boolean isIn(int[] counts) {
        return counts[index()] > 0;
    }

    int index() {
        return switch (this) {
            case INTENDS_SHARED -> 0;
            case INTENDS_EXCLUSIVE -> 1;
            case SHARED -> 2;
            case EXCLUSIVE -> 3;
        };
    }
}
