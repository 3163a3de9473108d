package io.quorate.core.shard.idle;

/// The times at which keys were last used, in bounded memory. A key is known by its hash.
///
/// The table is a set-associative cache, in which a full set forgets its oldest use. So a key that is missing was not
/// used since the oldest time of its set.
final class LastUses {
    private static final int SET_SLOTS = 8;
    private static final long UNIT_NANOS = 100_000_000;
    private static final int UNITS_OF_SECOND = 10;
    private static final int SPREAD = 0x9E3779B9;

    private final long startNanos;
    private final int slotCountMax;

    /// `| units since the start u32 | key u32 |`; 0 marks a free slot.
    private long[] slots = new long[2 * SET_SLOTS];

    /// Uses that the table lacks. They are entered together, so that the processor's cache misses overlap.
    private final int[] recent = new int[256];

    private int recentCount;
    private long now;

    LastUses(long startNanos, int slotCountMax) {
        this.startNanos = startNanos;
        this.slotCountMax = slotCountMax;
    }

    /// Sets the time of the next uses and questions, unless it has passed.
    void advance(long nanos) {
        long units = (nanos - startNanos) / UNIT_NANOS;
        if (units <= now) return;
        enterRecent();
        now = units;
    }

    void use(int key) {
        recent[recentCount++] = key;
        if (recentCount == recent.length) enterRecent();
    }

    /// The seconds for which a key is known to be unused.
    long idleSeconds(int key) {
        enterRecent();
        return (now - (slots[slotOf(key)] >>> Integer.SIZE)) / UNITS_OF_SECOND;
    }

    private void enterRecent() {
        for (int i = 0; i < recentCount; i++) {
            int key = recent[i];
            int slot = slotOf(key);
            while (2 * slots.length <= slotCountMax && slots[slot] != 0 && (int) slots[slot] != key) {
                grow();
                slot = slotOf(key);
            }
            slots[slot] = now << Integer.SIZE | Integer.toUnsignedLong(key);
        }
        recentCount = 0;
    }

    /// The slot of a key; else a free one of its set, or the oldest.
    private int slotOf(int key) {
        int first = key * SPREAD >>> Integer.numberOfLeadingZeros(slots.length - 1) & -SET_SLOTS;
        int oldest = first;
        for (int slot = first; slot < first + SET_SLOTS; slot++) {
            if ((int) slots[slot] == key) return slot;
            if (slots[slot] < slots[oldest]) oldest = slot;
        }
        return oldest;
    }

    /// Divides each set in two, which loses no use.
    private void grow() {
        long[] former = slots;
        slots = new long[2 * former.length];
        for (long use : former) if (use != 0) slots[slotOf((int) use)] = use;
    }
}
