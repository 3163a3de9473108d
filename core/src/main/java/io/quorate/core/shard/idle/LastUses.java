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

    /// For each slot, the seconds for which a restored key had been idle at the slot's time; empty until the first
    /// such key. The time itself cannot be set back, because it also covers the keys that the set has forgotten.
    private int[] earlierSeconds = {};

    /// Uses that the table lacks. They are entered together, so that the processor's cache misses overlap.
    private final int[] recent = new int[256];

    private int recentCount;
    private long now;

    /// Keeps the compiler from removing the first loads of [#enterRecent].
    @SuppressWarnings("UnusedVariable")
    private long prefetchedSum;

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

    /// Replaces the uses of a key by one that was some seconds ago.
    void restore(int key, int idleSeconds) {
        use(key);
        enterRecent();
        if (earlierSeconds.length == 0) earlierSeconds = new int[slots.length];
        earlierSeconds[slotOf(key)] = idleSeconds;
    }

    /// The seconds for which a key is known to be unused.
    ///
    /// @param secondsMax the time since any key may have been used elsewhere
    long idleSeconds(int key, long secondsMax) {
        enterRecent();
        int slot = slotOf(key);
        long seconds = (now - (slots[slot] >>> Integer.SIZE)) / UNITS_OF_SECOND;
        if (seconds >= secondsMax) return secondsMax;
        return earlierSeconds.length > 0 && (int) slots[slot] == key ? seconds + earlierSeconds[slot] : seconds;
    }

    private void enterRecent() {
        // The second loop does so much for each key that only a few of its loads would be under way at once.
        long sum = 0;
        for (int i = 0; i < recentCount; i++) {
            int first = setOf(recent[i]);
            sum += slots[first] + slots[first + SET_SLOTS - 1];
        }
        prefetchedSum += sum;

        for (int i = 0; i < recentCount; i++) {
            int key = recent[i];
            int slot = slotOf(key);
            while (2 * slots.length <= slotCountMax && slots[slot] != 0 && (int) slots[slot] != key) {
                grow();
                slot = slotOf(key);
            }
            slots[slot] = now << Integer.SIZE | Integer.toUnsignedLong(key);
            if (earlierSeconds.length > 0) earlierSeconds[slot] = 0;
        }
        recentCount = 0;
    }

    /// The first slot of a key's set.
    private int setOf(int key) {
        return key * SPREAD >>> Integer.numberOfLeadingZeros(slots.length - 1) & -SET_SLOTS;
    }

    /// The slot of a key; else a free one of its set, or the oldest.
    private int slotOf(int key) {
        int first = setOf(key);
        int matchBits = 0;
        for (int i = 0; i < SET_SLOTS; i++) matchBits |= oneIfEqual((int) slots[first + i], key) << i;
        if (matchBits != 0) return first + Integer.numberOfTrailingZeros(matchBits);

        int oldest = first;
        for (int slot = first + 1; slot < first + SET_SLOTS; slot++) if (slots[slot] < slots[oldest]) oldest = slot;
        return oldest;
    }

    /// Compares without a branch, which the processor would mispredict in nearly every search of a set.
    private static int oneIfEqual(int one, int other) {
        return Integer.numberOfLeadingZeros(one ^ other) / Integer.SIZE;
    }

    /// Divides each set in two, which loses no use.
    private void grow() {
        long[] former = slots;
        int[] formerSeconds = earlierSeconds;
        slots = new long[2 * former.length];
        earlierSeconds = new int[2 * formerSeconds.length];
        for (int i = 0; i < former.length; i++) {
            if (former[i] == 0) continue;
            int slot = slotOf((int) former[i]);
            slots[slot] = former[i];
            if (formerSeconds.length > 0) earlierSeconds[slot] = formerSeconds[i];
        }
    }
}
